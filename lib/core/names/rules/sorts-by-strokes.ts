import { usesChineseScript } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"

/** Whether the office's screens speak of strokes. Elsewhere nearly all names are sorted by the alphabet. */
export const sortsByStrokes = (): boolean => usesChineseScript(officeLocale())

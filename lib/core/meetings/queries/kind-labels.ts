import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { type KindLabels, MEETING_KINDS } from "../schema/kinds"

/** The names of the meeting kinds: the office's own name, else the usual one in this language. */
export async function kindLabels(locale: Locale): Promise<KindLabels> {
  const t = wordsFor(locale, "meetings")
  const { kindNames } = await officeSettingsOf()
  return Object.fromEntries(MEETING_KINDS.map((kind) => [kind, kindNames[kind] ?? t(`kinds.${kind}`)]))
}

import type { Locale } from "@/lib/kernel/locale"

/** The layout of a room whose capacity an import has guessed. Its name stands beside the capacity wherever that is shown. */
export const ASSUMED_LAYOUT: Record<Locale, string> = { "zh-CN": "暂估容量", en: "Assumed capacity" }

export const isAssumedLayout = (layout: string): boolean => Object.values(ASSUMED_LAYOUT).includes(layout)

/** The layout of a room that was imported with a capacity alone. */
export const USUAL_LAYOUT: Record<Locale, string> = { "zh-CN": "常用", en: "Standard" }

export const isUnnamedLayout = (layout: string): boolean =>
  isAssumedLayout(layout) || Object.values(USUAL_LAYOUT).includes(layout)

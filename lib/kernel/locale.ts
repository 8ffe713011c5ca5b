/**
 * The supported languages: their own name, the locale used to format dates, and the words of whole days. To add a language, add one
 * line here and a folder in messages/. The first one is the default.
 */
export const LANGUAGES = {
  "zh-CN": { name: "中文", dates: "zh-CN", monthFirstDates: "zh-CN", until: "至", allDay: "全天" },
  en: { name: "English", dates: "en-GB", monthFirstDates: "en-US", until: " to ", allDay: ", all day" },
} as const satisfies Record<
  string,
  { name: string; dates: string; monthFirstDates: string; until: string; allDay: string }
>

export type Locale = keyof typeof LANGUAGES
export const LOCALES = Object.keys(LANGUAGES) as readonly Locale[]
export const DEFAULT_LOCALE: Locale = "zh-CN"
/** "zh-CN" → "zh". */
export const languageOf = (locale: Locale): string => locale.split("-")[0] ?? locale

export const isLocale = (text: unknown): text is Locale => LOCALES.includes(text as Locale)

/** The language somebody chose, as stored; the first one where nobody chose, or chose one that is gone. */
export const localeOf = (chosen: unknown): Locale => (isLocale(chosen) ? chosen : DEFAULT_LOCALE)

/** Whether a language or locale is set in Chinese fonts, with full-width marks and spaces. */
export const usesChineseScript = (language: string): boolean => /^zh\b/.test(language)

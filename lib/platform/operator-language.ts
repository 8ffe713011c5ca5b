/** Whether the command was given `--language en`. The choice is in the environment, so that child processes inherit it. */
export const isEnglishOnly = (): boolean => process.env.HUIWU_COMMAND_LANGUAGE === "en"

/** Text for an operator: both languages, or English alone. Never call it while a module loads. */
export const bilingual = (zh: string, en: string, separator = "\n"): string =>
  isEnglishOnly() ? en : zh + separator + en

/** For the English half of a text: a path, number or cause that is otherwise printed only in the Chinese half. */
export const englishDetail = (detail: string): string => (isEnglishOnly() ? detail : "")

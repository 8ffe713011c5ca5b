/** The manual is written in this language. Readers of any other are told so. */
export const MANUAL_LANGUAGE = "zh-CN"

/** The pages of the clerk's manual, one for each job: `docs/manual/<name>.md`. */
export const MANUAL_PAGES = [
  "today",
  "small-meeting",
  "next-meeting",
  "meeting-page",
  "directory",
  "standing-links",
  "rooms",
  "start",
  "people",
  "schedule",
  "seats",
  "notices",
  "late-change",
  "check-in",
  "votes",
  "polls",
  "minutes",
  "materials",
  "printing",
  "handbook",
  "coverage",
  "lodging",
  "tasks",
  "buses",
  "meals",
  "costs",
  "visits",
  "duty",
  "cars",
  "car-register",
  "car-allowances",
  "deputy-record",
  "veterans",
  "rounds",
  "suggestions",
  "year",
  "archive",
  "undo",
  "settings",
  "webhooks",
  "tokens",
  "neighbours",
  "screens",
] as const
export type ManualPage = (typeof MANUAL_PAGES)[number]

/** The page of this name. Only what it returns may become part of a file's path. */
export const manualPageNamed = (name: string): ManualPage | undefined => MANUAL_PAGES.find((page) => page === name)

import { z } from "zod"

const text = z.string().max(100).catch("")
const flag = z
  .string()
  .catch("")
  .transform((value) => value === "1")

/** The view of the list of people, as stored in the page's URL. Invalid values are ignored. */
export const rosterView = z.object({
  /** Searches name, initials, unit, post, group, and the last digits of the phone. */
  search: text,
  category: text,
  /** Group id, "-" = without a group. */
  groupId: text,
  need: text,
  /** "column:value" of an added column. */
  only: z.string().max(200).catch(""),
  /** The ids of the shown columns, parted by commas; "" = those in use. */
  columns: z.string().max(3000).catch(""),
  /** A column; "" = list order. */
  sort: text,
  desc: flag,
  /** Show a heading for each group. */
  grouped: flag,
  page: z.coerce.number().int().min(1).catch(1),
})
export type RosterView = z.output<typeof rosterView>

export const WHOLE_LIST = rosterView.parse({})

/** The view as a URL query, without default values. */
export const viewQuery = (view: RosterView): string =>
  new URLSearchParams(
    Object.entries(view).flatMap(([key, value]) =>
      value === WHOLE_LIST[key as keyof RosterView] ? [] : [[key, value === true ? "1" : String(value)]],
    ),
  ).toString()

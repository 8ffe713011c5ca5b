import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import { groupedBy } from "@/lib/kernel/grouped"
import type { RosterPerson } from "../schema"
import type { AddedColumn } from "../schema/columns"
import type { RosterView } from "../schema/roster-view"
import { fieldsShown } from "./field-label"
import {
  columnsInUse,
  filterRoster,
  PERSONAL_COLUMNS,
  ROSTER_COLUMNS,
  type RosterColumn,
  sortRoster,
  usualColumns,
} from "./roster-view"

const PAGE_SIZE = 100

export type RosterPage<Row> = {
  /** The number of all people, and of each category. */
  total: number
  categories: Readonly<Record<string, number>>
  /** The number of people in this view, on all pages. */
  found: number
  /** Starts at 1. */
  page: number
  pages: number
  rows: Row[]
  /** The columns with a value for anybody, also outside this view. */
  columns: readonly RosterColumn[]
  /** Group id → number of people in this view; empty when the view has no headings. */
  groupSizes: Readonly<Record<string, number>>
}

/** A substitute has no number, and follows the person they stand for. A guest follows their host. */
function placeSubstitutes<P extends RosterPerson>(people: readonly P[]): P[] {
  const ids = new Set(people.map(({ id }) => id))
  const followers = groupedBy(people, ({ standsForId, guestOfId, listNumber }) => {
    const leader = guestOfId ?? (listNumber === 0 ? standsForId : null)
    return leader && ids.has(leader) ? leader : ""
  })
  const listAfter = (id: string): P[] =>
    (followers.get(id) ?? []).flatMap((person) => [person, ...listAfter(person.id)])
  return listAfter("")
}

/** The people of a view, sorted. */
export function inView<P extends RosterPerson>(people: readonly P[], view: RosterView): P[] {
  const found = sortRoster(filterRoster(people, view), view.sort, view.desc)
  const sorted = ["", "listNumber", "category", "groupName"].includes(view.sort) ? placeSubstitutes(found) : found
  return view.grouped ? sorted.sort((a, b) => a.groupPosition - b.groupPosition) : sorted
}

const tally = (keys: readonly string[]): Record<string, number> => {
  const sizes: Record<string, number> = {}
  for (const key of keys) sizes[key] = (sizes[key] ?? 0) + 1
  return sizes
}

/** One page of the list. A page number past the end gives the last page. */
export function rosterPage<P extends RosterPerson>(people: readonly P[], view: RosterView): RosterPage<P> {
  const found = inView(people, view)
  const pages = Math.max(1, Math.ceil(found.length / PAGE_SIZE))
  const page = Math.min(view.page, pages)
  return {
    total: people.length,
    categories: tally(people.map(({ category }) => category)),
    found: found.length,
    page,
    pages,
    rows: found.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE),
    columns: columnsInUse(people),
    groupSizes: view.grouped ? tally(found.map(({ groupId }) => groupId)) : {},
  }
}

/** These are hidden at first where a list has answers, so that the answers fit on the screen. So is the phone beside an email. */
const BEHIND_ANSWERS: readonly string[] = ["listNumber", "post", "rank"]

/** All columns that a reader can have, and those that a view shows. `added` ones stand before the phone. */
export function columnsOfView(
  {
    rows,
    added = [],
    maySeePersonal,
  }: { rows: readonly RosterPerson[]; added?: readonly AddedColumn[]; maySeePersonal: boolean },
  view: Pick<RosterView, "columns">,
  assembly: Assembly,
): { offered: string[]; shown: string[] } {
  const own = fieldsShown(ROSTER_COLUMNS, assembly, columnsInUse(rows)).filter(
    (id) => maySeePersonal || !PERSONAL_COLUMNS.includes(id),
  )
  const offered = [
    ...own.filter((id) => !PERSONAL_COLUMNS.includes(id)),
    ...added.map(({ id }) => id),
    ...own.filter((id) => PERSONAL_COLUMNS.includes(id)),
  ]
  const isOrdinary = !ASSEMBLIES[assembly].followsCongressRules
  const inUse = added.filter(({ isInUse }) => isInUse)
  const hasAnswers = isOrdinary && inUse.filter(({ editor }) => editor).length > 1
  const filled = usualColumns(rows, isOrdinary)
  const behindAnswers = filled.includes("email") ? [...BEHIND_ANSWERS, "phone"] : BEHIND_ANSWERS
  const usual = [...filled.filter((id) => !hasAnswers || !behindAnswers.includes(id)), ...inUse.map(({ id }) => id)]
  const wanted = view.columns === "" ? usual : ["name", ...view.columns.split(",")]
  return { offered, shown: offered.filter((id) => wanted.includes(id)) }
}

import { groupedBy } from "@/lib/kernel/grouped"
import type { RosterPerson } from "../schema"
import type { RosterView } from "../schema/roster-view"
import { columnsInUse, filterRoster, type RosterColumn, sortRoster } from "./roster-view"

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

/** A substitute has no number, and follows the person they stand for. */
function placeSubstitutes<P extends RosterPerson>(people: readonly P[]): P[] {
  const ids = new Set(people.map(({ id }) => id))
  const followers = groupedBy(people, ({ standsForId, listNumber }) =>
    standsForId && listNumber === 0 && ids.has(standsForId) ? standsForId : "",
  )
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

import type { ReactNode } from "react"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { ListGrid } from "./grid"
import { type ListColumn, type ListRow, readRow } from "./rows"
import { type LongListProps, OwnList, type Paged, ServerList } from "./tools"
import type { ListView } from "./use-list-view"

type Props = Pick<LongListProps, "label" | "foot" | "filters" | "forChosen" | "exportTo" | "hint"> & {
  columns: readonly (string | ListColumn)[]
  rows: readonly ListRow[]
  /** Shown in place of a list without rows. */
  empty?: ReactNode
  /** The order and the whole of its rows are its meaning, as in a timetable or a calculation: it gets no tools. */
  fixed?: boolean
  /** For a list too long to send: `rows` are one page of the `found` rows, and the server reads `sort`, `page` and the query. */
  paged?: Paged
  /** The view with which a list opens whose rows are all sent, for a page that takes `q` or `page` from its address. */
  opensAt?: Partial<ListView>
  /** It has its tools also with few rows, because the page has no other way to its export. */
  alwaysTools?: boolean
}

/** So many rows are taken in at a glance. */
const FEW = 10

/**
 * The one list of records. With more than a few rows it can be filtered while typing, sorted, paged and exported, and its view stands
 * in the address. Pages on the server and components in the browser use it alike.
 */
export function List({ columns: given, rows, empty, fixed, paged, opensAt, alwaysTools, ...rest }: Props) {
  const columns = given.map((column) => (typeof column === "string" ? { title: column } : column))
  if (paged) return <ServerList {...rest} {...paged} empty={empty} columns={columns} rows={rows.map(readRow)} />
  if (rows.length === 0 && empty && !rest.filters) return <div className="px-4 py-4 text-ink-2">{empty}</div>
  if (fixed || (rows.length <= FEW && !alwaysTools && !rest.forChosen && !rest.filters))
    return <ListGrid label={rest.label} columns={columns} rows={rows} foot={rest.foot} />
  const name = fingerprint(rest.label).slice(0, 4)
  return <OwnList {...rest} name={name} opensAt={opensAt} empty={empty} columns={columns} rows={rows.map(readRow)} />
}

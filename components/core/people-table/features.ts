import { createColumnHelper, rowSortingFeature, type Table, tableFeatures } from "@tanstack/react-table"
import { ROSTER_COLUMNS, ROSTER_ORDER, type RosterColumn } from "@/lib/core/people/rules/roster-view"
import type { RosterRow } from "@/lib/core/people/schema"
import type { AddedColumn } from "@/lib/core/people/schema/columns"

/** The server filters, sorts and pages the whole list. The table contains one page. */
export const features = tableFeatures({ rowSortingFeature })

export type PeopleModel = Table<typeof features, RosterRow>

const helper = createColumnHelper<typeof features, RosterRow>()

/** A field of a person, or an added column. */
export type TableColumn = RosterColumn | AddedColumn
export const idOf = (column: TableColumn): string => (typeof column === "string" ? column : column.id)

/** The columns with these ids. */
export const columnsNamed = (ids: readonly string[], added: readonly AddedColumn[]): TableColumn[] =>
  ids.flatMap((id) => ROSTER_COLUMNS.find((own) => own === id) ?? added.find((column) => column.id === id) ?? [])

/** The grid renders the cells. The table sorts only columns with a value. */
export const modelColumns = (added: readonly AddedColumn[]) =>
  helper.columns(
    [...ROSTER_COLUMNS, ...added].map((column) =>
      helper.accessor((row) => row.id, {
        id: idOf(column),
        enableSorting: typeof column !== "string" || column in ROSTER_ORDER,
        sortDescFirst: false,
      }),
    ),
  )

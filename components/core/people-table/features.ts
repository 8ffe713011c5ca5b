import { createColumnHelper, rowSortingFeature, type Table, tableFeatures } from "@tanstack/react-table"
import { ROSTER_COLUMNS, ROSTER_ORDER } from "@/lib/core/people/rules/roster-view"
import type { RosterRow } from "@/lib/core/people/schema"

/** The server filters, sorts and pages the whole list. The table contains one page. */
export const features = tableFeatures({ rowSortingFeature })

export type PeopleModel = Table<typeof features, RosterRow>

const helper = createColumnHelper<typeof features, RosterRow>()

/** The grid renders the cells. The table sorts only columns with a value. */
export const columns = helper.columns(
  ROSTER_COLUMNS.map((id) =>
    helper.accessor((row) => row.id, { id, enableSorting: id in ROSTER_ORDER, sortDescFirst: false }),
  ),
)

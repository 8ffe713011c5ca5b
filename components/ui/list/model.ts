"use client"

import {
  columnFilteringFeature,
  createColumnHelper,
  createFilteredRowModel,
  createPaginatedRowModel,
  createSortedRowModel,
  globalFilteringFeature,
  rowPaginationFeature,
  rowSortingFeature,
  tableFeatures,
  useTable,
} from "@tanstack/react-table"
import { useMemo } from "react"
import { compareValues, type ListColumn, type ReadRow, rowMatches } from "./rows"
import type { ListView } from "./use-list-view"

const PAGE_SIZE = 50

const features = tableFeatures({
  columnFilteringFeature,
  globalFilteringFeature,
  rowSortingFeature,
  rowPaginationFeature,
  filteredRowModel: createFilteredRowModel(),
  sortedRowModel: createSortedRowModel(),
  paginatedRowModel: createPaginatedRowModel(),
})
const helper = createColumnHelper<typeof features, ReadRow>()

/** `found`: all rows that pass the filter, in their order. `shown`: those of the page. */
export type ListModel = { found: readonly ReadRow[]; shown: readonly ReadRow[]; page: number; pages: number }

/** Filters, sorts and pages rows that are all in the browser. A page beyond the last one is the last. */
export function useListModel(columns: readonly ListColumn[], rows: readonly ReadRow[], view: ListView): ListModel {
  const definitions = useMemo(
    () =>
      helper.columns(
        columns.map(({ id }, at) =>
          helper.accessor(({ values }) => (values[at] === "" ? undefined : values[at]), {
            id: id ?? String(at),
            sortUndefined: "last",
            sortFn: (a, b) => compareValues(a.original.values[at] ?? "", b.original.values[at] ?? ""),
          }),
        ),
      ),
    [columns],
  )
  const id = view.sort.replace(/^-/, "")
  const isKnown = definitions.some((column) => column.id === id)
  const pagesOf = (count: number): number => Math.max(1, Math.ceil(count / PAGE_SIZE))
  const page = Math.min(view.page, pagesOf(rows.filter((row) => rowMatches(row, view.q)).length))
  const state = useMemo(
    () => ({
      globalFilter: view.q,
      sorting: isKnown ? [{ id, desc: view.sort !== id }] : [],
      pagination: { pageIndex: page - 1, pageSize: PAGE_SIZE },
    }),
    [view.q, view.sort, id, isKnown, page],
  )
  const table = useTable({
    features,
    columns: definitions,
    data: rows,
    state,
    autoResetPageIndex: false,
    getRowId: ({ key }) => key,
    getColumnCanGlobalFilter: (column) => column.id === definitions[0]?.id,
    globalFilterFn: (row, _, query: string) => rowMatches(row.original, query),
  })
  const found = table.getSortedRowModel().rows.map(({ original }) => original)
  return { found, shown: table.getRowModel().rows.map(({ original }) => original), page, pages: pagesOf(found.length) }
}

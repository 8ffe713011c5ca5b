"use client"

import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { Link } from "@/components/ui/link"
import { sortsByStrokes } from "@/lib/core/names/rules/sorts-by-strokes"
import { fieldLabel, labelOutsideCongress } from "@/lib/core/people/rules/field-label"
import type { RosterColumn } from "@/lib/core/people/rules/roster-view"
import type { PeopleModel } from "./features"
import type { useChosen } from "./use-chosen"

export const TIGHT = { paddingLeft: 8, paddingRight: 8 }

/** The URL of the list in another order; "" = list order. */
export type SortHref = (column: RosterColumn | "", desc: boolean) => string

type Props = {
  table: PeopleModel
  columns: readonly RosterColumn[]
  mayEdit: boolean
  chosen: ReturnType<typeof useChosen>
  sortHref: SortHref
}

/** Column headings. Clicking sorts the whole list ascending, then descending, then in list order. */
export function GridHead({ table, columns, mayEdit, chosen, sortHref }: Props) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const headOf = (id: RosterColumn): string => labelOutsideCongress(id, assembly, t) ?? t(`short.${id}`)
  return (
    <thead>
      <tr>
        {mayEdit ? (
          <th scope="col" style={{ width: 36 }}>
            <input
              type="checkbox"
              aria-label={t("table.selectAll")}
              checked={chosen.all}
              disabled={chosen.busy}
              onChange={chosen.toggleAll}
              className="h-4 w-4 accent-seal"
            />
          </th>
        ) : null}
        {columns.map((id) => {
          const column = table.getColumn(id)
          const sorted = column?.getIsSorted()
          const next = column?.getNextSortingOrder()
          return (
            <th
              key={id}
              scope="col"
              style={TIGHT}
              aria-sort={sorted ? (sorted === "desc" ? "descending" : "ascending") : undefined}
            >
              {column?.getCanSort() && id !== "needs" ? (
                <Link
                  href={sortHref(next ? id : "", next === "desc")}
                  replace
                  scroll={false}
                  title={t("table.sortBy", { column: fieldLabel(id, assembly, t) })}
                  className="font-medium text-ink-2 no-underline hover:text-ink"
                >
                  {headOf(id)}
                  {id === "name" && sorted && sortsByStrokes() ? (
                    <span className="text-[12px]">{t("table.strokes")}</span>
                  ) : null}
                  <span aria-hidden="true" className="inline-block w-4 text-center">
                    {sorted ? (sorted === "desc" ? "↓" : "↑") : ""}
                  </span>
                </Link>
              ) : (
                headOf(id)
              )}
            </th>
          )
        })}
      </tr>
    </thead>
  )
}

"use client"

import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { Link } from "@/components/ui/link"
import { sortsByStrokes } from "@/lib/core/names/rules/sorts-by-strokes"
import { fieldLabel, labelOutsideCongress } from "@/lib/core/people/rules/field-label"
import { idOf, type PeopleModel, type TableColumn } from "./features"
import type { useChosen } from "./use-chosen"

export const TIGHT = { paddingLeft: 8, paddingRight: 8 }

/** A question can be a long heading. */
const WRAPPED = { ...TIGHT, whiteSpace: "normal", minWidth: 100, maxWidth: 190 } as const

/** The URL of the list in another order; "" = list order. */
export type SortHref = (column: string, desc: boolean) => string

type Props = {
  table: PeopleModel
  columns: readonly TableColumn[]
  mayEdit: boolean
  chosen: ReturnType<typeof useChosen>
  sortHref: SortHref
}

/** Column headings. Clicking sorts the whole list ascending, then descending, then in list order. */
export function GridHead({ table, columns, mayEdit, chosen, sortHref }: Props) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const headOf = (own: TableColumn): string =>
    typeof own === "string" ? (labelOutsideCongress(own, assembly, t) ?? t(`short.${own}`)) : own.label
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
        {columns.map((own) => {
          const id = idOf(own)
          const column = table.getColumn(id)
          const sorted = column?.getIsSorted()
          const next = column?.getNextSortingOrder()
          return (
            <th
              key={id}
              scope="col"
              style={typeof own === "string" ? TIGHT : WRAPPED}
              aria-sort={sorted ? (sorted === "desc" ? "descending" : "ascending") : undefined}
            >
              {column?.getCanSort() && id !== "needs" ? (
                <Link
                  href={sortHref(next ? id : "", next === "desc")}
                  replace
                  scroll={false}
                  title={t("table.sortBy", {
                    column: typeof own === "string" ? fieldLabel(own, assembly, t) : own.label,
                  })}
                  className="font-medium text-ink-2 no-underline hover:text-ink"
                >
                  {headOf(own)}
                  {id === "name" && sorted && sortsByStrokes() ? (
                    <span className="text-[12px]">{t("table.strokes")}</span>
                  ) : null}
                  <span aria-hidden="true" className="inline-block w-4 text-center">
                    {sorted ? (sorted === "desc" ? "↓" : "↑") : ""}
                  </span>
                </Link>
              ) : (
                headOf(own)
              )}
            </th>
          )
        })}
      </tr>
    </thead>
  )
}

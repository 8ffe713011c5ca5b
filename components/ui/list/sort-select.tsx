"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { SelectField } from "../field"
import type { ListColumn } from "./rows"

type Props = {
  columns: readonly ListColumn[]
  /** By column; undefined where it cannot be sorted. */
  sortIds: readonly (string | undefined)[]
  sort: string
  onSort: (sort: string) => void
}

/** Sorts a list on a phone, where it has no headings to press. */
export function SortSelect({ columns, sortIds, sort, onSort }: Props): ReactNode {
  const t = useTranslations("shell.list")
  const sortable = columns.map(({ title }, at) => ({ title, id: sortIds[at] })).filter(({ id }) => id !== undefined)
  if (sortable.length === 0) return null
  return (
    <SelectField
      label={t("sort")}
      hideLabel
      className="w-32 sm:hidden"
      value={sort}
      onChange={({ target }) => onSort(target.value)}
    >
      <option value="">{t("ownOrder")}</option>
      {sortable.flatMap(({ id, title }) => [
        <option key={id} value={id} label={t("ascending", { column: title })} />,
        <option key={`-${id}`} value={`-${id}`} label={t("descending", { column: title })} />,
      ])}
    </SelectField>
  )
}

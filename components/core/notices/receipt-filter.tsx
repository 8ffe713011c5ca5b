"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { useFilterForm } from "@/components/ui/use-filter-form"
import {
  RECEIPT_LISTS,
  type ReceiptList,
  type ReceiptView,
  receiptQuery,
  receiptView,
} from "@/lib/core/notices/schema/receipt-view"
import type { NamedGroup } from "./types"

/** Which recipients are shown, as a form that also works without scripts. */
export function ReceiptFilter({
  base,
  view,
  counts,
  found,
  groups,
}: {
  base: string
  view: ReceiptView
  counts: Readonly<Record<ReceiptList, number>>
  found: number
  groups: readonly NamedGroup[]
}) {
  const t = useTranslations("notices")
  const addressOf = (part: object) => `${base}${receiptQuery(receiptView.parse({ ...view, page: 1, ...part }))}`
  const filter = useFilterForm(addressOf({}), addressOf)
  return (
    <form
      ref={filter.form}
      action={base}
      className="no-print flex flex-wrap items-end gap-3 border-line-2 border-b px-4 py-3"
      onSubmit={(event) => {
        event.preventDefault()
        filter.apply()
      }}
      onChange={filter.applySoon}
    >
      {view.notice === "" ? null : <input type="hidden" name="notice" value={view.notice} />}
      <SelectField hideLabel label={t("list.filter")} name="list" defaultValue={view.list}>
        {RECEIPT_LISTS.map((list) => (
          <option key={list} value={list}>
            {t(`list.${list}`, { count: counts[list] })}
          </option>
        ))}
      </SelectField>
      {groups.length > 1 ? (
        // Chosen in the overview of the delegations too.
        <SelectField key={view.group} hideLabel label={t("list.group")} name="group" defaultValue={view.group}>
          <option value="">{t("list.everyGroup")}</option>
          {groups.map(({ id, name }) => (
            <option key={id} value={id ?? "-"}>
              {name || t("noGroup")}
            </option>
          ))}
        </SelectField>
      ) : null}
      <TextField
        className="w-full sm:w-56"
        hideLabel
        label={t("list.search")}
        type="search"
        name="search"
        autoComplete="off"
        placeholder={t("list.search")}
        defaultValue={view.search}
      />
      <noscript>
        <Button type="submit">{t("list.show")}</Button>
      </noscript>
      <span role="status" aria-busy={filter.busy} className="self-center text-[14px] text-ink-2 sm:ml-auto">
        {t("list.found", { count: found })}
      </span>
    </form>
  )
}

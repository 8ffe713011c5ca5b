"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { Button } from "@/components/ui/button"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { More } from "@/components/ui/more"
import { categoryLabel, offeredCategories } from "@/lib/core/people/rules/categories"
import { fieldsShown } from "@/lib/core/people/rules/field-label"
import { NEED_FILTERS } from "@/lib/core/people/rules/roster-view"
import type { GroupRow } from "@/lib/core/people/schema"
import type { RosterView } from "@/lib/core/people/schema/roster-view"
import type { useView } from "./use-view"

type Props = {
  base: string
  view: RosterView
  address: ReturnType<typeof useView>
  groups: readonly GroupRow[]
  /** The number of people in this view. */
  found: number
  /** The fields in which somebody in the event has a value. */
  inUse: readonly string[]
  /** The categories that somebody has. */
  categories: readonly string[]
  personal: boolean
  /** Tools for the whole list. */
  children?: ReactNode
}

/** The filter of the list, as a form that also works without scripts. */
export function FilterBar({ base, view, address, groups, found, inUse, categories, personal, children }: Props) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const hasPresidium = fieldsShown(["presidiumDuty"], assembly, inUse).length > 0
  const needs = NEED_FILTERS.filter((need) => personal || (need !== "needs" && need !== "noPhone")).filter(
    (need) => hasPresidium || need !== "presidium",
  )
  const filtered = view.search !== "" || view.category !== "" || view.groupId !== "" || view.need !== ""
  const clear = () => {
    for (const control of address.form.current?.elements ?? [])
      if (control instanceof HTMLSelectElement || control.getAttribute("type") === "search")
        (control as HTMLSelectElement | HTMLInputElement).value = ""
    address.apply()
  }
  return (
    <form
      ref={address.form}
      action={base}
      className="flex flex-wrap items-end gap-3 border-line border-b px-4 py-3"
      onSubmit={(event) => {
        event.preventDefault()
        address.apply()
      }}
      onChange={address.applySoon}
    >
      <TextField
        className="w-full sm:w-80"
        label={t("filter.search")}
        hideLabel
        type="search"
        name="search"
        autoComplete="off"
        placeholder={t("filter.search")}
        defaultValue={view.search}
      />
      <More label={t("filter.label", { count: [view.category, view.groupId, view.need].filter(Boolean).length })}>
        <div className="grid gap-2 px-3 py-2">
          <Choice name="category" label={t("filter.category")} value={view.category} any={t("filter.allCategories")}>
            {offeredCategories(assembly, categories).map((category) => (
              <option key={category} value={category}>
                {categoryLabel(category, assembly, t)}
              </option>
            ))}
          </Choice>
          <Choice
            name="groupId"
            label={t("filter.group", { assembly })}
            value={view.groupId}
            any={t("filter.allGroups", { assembly })}
          >
            {groups.map((group) => (
              <option key={group.id} value={group.id}>
                {group.name}
              </option>
            ))}
            <option value="-">{t("filter.noGroup")}</option>
          </Choice>
          <Choice name="need" label={t("filter.needs")} value={view.need} any={t("filter.anyNeeds")}>
            {needs.map((need) => (
              <option key={need} value={need}>
                {need === "needs" ? t("filter.withNeeds") : t(`filter.${need}`)}
              </option>
            ))}
          </Choice>
          <CheckField
            label={t("filter.grouped", { assembly })}
            name="grouped"
            value="1"
            defaultChecked={view.grouped}
          />
        </div>
      </More>
      <input type="hidden" name="only" value={view.only} />
      <input type="hidden" name="columns" value={view.columns} />
      <input type="hidden" name="sort" value={view.sort} />
      <input type="hidden" name="desc" value={view.desc ? "1" : ""} />
      <noscript>
        <Button type="submit">{t("filter.show")}</Button>
      </noscript>
      <span className="flex flex-wrap items-center gap-3 text-[14px] text-ink-2 sm:ml-auto">
        {children}
        <span role="status" aria-busy={address.busy}>
          {t("table.shown", { shown: found })}
        </span>
        {filtered ? (
          <Button size="sm" tone="quiet" onClick={clear}>
            {t("filter.clear")}
          </Button>
        ) : null}
      </span>
    </form>
  )
}

function Choice({
  name,
  label,
  value,
  any,
  children,
}: {
  name: string
  label: string
  value: string
  any: string
  children: ReactNode
}) {
  return (
    <SelectField label={label} hideLabel name={name} defaultValue={value}>
      <option value="">{any}</option>
      {children}
    </SelectField>
  )
}

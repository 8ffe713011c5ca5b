"use client"

import { usePathname, useRouter, useSearchParams } from "next/navigation"
import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { SelectField } from "@/components/ui/field"
import { STROKE_RULES } from "@/lib/core/events/schema"
import { sortsByStrokes } from "@/lib/core/names/rules/sorts-by-strokes"
import type { GroupRow } from "@/lib/core/people/schema"

/** Selects the people shown, and another order for comparison. Both are stored in the URL. */
export function OrderChoices({
  groups,
  group,
  present,
  compare,
}: {
  groups: readonly Pick<GroupRow, "id" | "name">[]
  group: string
  present: (typeof STROKE_RULES)[number]
  compare: string
}) {
  const t = useTranslations("names.page")
  const assembly = useAssembly()
  const router = useRouter()
  const path = usePathname()
  const query = useSearchParams()
  const choose = (name: "group" | "compare", value: string) => {
    const next = new URLSearchParams(query.toString())
    next.delete("page")
    if (value === "") next.delete(name)
    else next.set(name, value)
    router.replace(`${path}?${next.toString()}`, { scroll: false })
  }
  return (
    <>
      <SelectField label={t("show")} hideLabel value={group} onChange={(event) => choose("group", event.target.value)}>
        <option value="">{t("deputies", { assembly })}</option>
        <option value="all">{t("everybody")}</option>
        {groups.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
        <option value="-">{t("without", { assembly })}</option>
      </SelectField>
      {sortsByStrokes() && (
        <SelectField
          label={t("compareWith")}
          hideLabel
          value={compare}
          onChange={(event) => choose("compare", event.target.value)}
        >
          <option value="">{compare === "" ? t("compare") : t("endCompare")}</option>
          {STROKE_RULES.filter((rule) => rule !== present).map((rule) => (
            <option key={rule} value={rule}>
              {t("other", { rule: t(`rules.${rule}`) })}
            </option>
          ))}
        </SelectField>
      )}
    </>
  )
}

"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"

/** Leads to the list of another intake. */
export function IntakeChoice({
  intakes,
  chosen,
}: {
  intakes: readonly { id: string; name: string }[]
  chosen: string
}) {
  const t = useTranslations("suggestions")
  const router = useRouter()
  return (
    <SelectField
      key={chosen}
      className="max-w-80"
      label={t("fields.intake")}
      defaultValue={chosen}
      onChange={({ target }) => router.push(`/suggestions?intake=${target.value}`)}
    >
      {namedOptions(intakes)}
    </SelectField>
  )
}

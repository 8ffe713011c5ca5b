import { useTranslations } from "next-intl"
import { z } from "zod"
import { TextField } from "@/components/ui/field"
import { PageFilters } from "@/components/ui/list/filters"

/** The year that an address asks for, or else that of `today`. */
export const yearIn = (asked: unknown, today: string): string =>
  z
    .string()
    .regex(/^(19|20)\d\d$/)
    .catch(today.slice(0, 4))
    .parse(asked)

export function YearForm({ year }: { year: string }) {
  const t = useTranslations("directory")
  return (
    <PageFilters>
      <TextField
        required
        className="w-28"
        name="year"
        type="number"
        min={1900}
        max={2099}
        label={t("year")}
        defaultValue={year}
      />
    </PageFilters>
  )
}

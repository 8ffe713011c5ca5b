"use client"

import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { SelectField } from "@/components/ui/field"
import { messageOfData } from "@/lib/kernel/sentence"
import { useRegions } from "./use-regions"

type Props = { country: string; value: string; onChange: (zone: string) => void; hint?: string }

/** A choice of all IANA time zones, with those of the country first. */
export function ZoneField({ country, value, onChange, hint }: Props): ReactElement {
  const t = useTranslations("events")
  const regions = useRegions()
  const local = regions?.getCountry(country)?.timezones ?? []
  // The table counts zones such as Europe/Amsterdam as deprecated, because they are links to a neighbour's.
  const cities = Object.keys(regions?.getAllTimezones({ deprecated: true }) ?? {}).filter((zone) =>
    /^(Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Europe|Indian|Pacific)\//.test(zone),
  )
  return (
    <SelectField
      name="zone"
      label={t("field.zone")}
      hint={hint}
      value={value}
      onChange={({ target }) => onChange(target.value)}
    >
      {[...new Set([...local, ...cities.sort(), "UTC", value])].map((zone) => (
        <option key={zone} value={zone}>
          {t.has(`zone.${zone}`) ? messageOfData(t, `zone.${zone}`) : zone.replaceAll("_", " ")}
        </option>
      ))}
    </SelectField>
  )
}

"use client"

import { useLocale, useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { SelectField } from "@/components/ui/field"
import { LANGUAGES, LOCALES, type Locale, localeOf } from "@/lib/kernel/locale"
import { isInChina, type OfficeProfile, ORGANISATION_KINDS, type OrganisationKind } from "@/lib/kernel/office-profile"
import { type Regions, useRegions } from "./use-regions"
import { ZoneField } from "./zone-field"

function listCountries(regions: Regions, locale: Locale): { code: string; name: string }[] {
  const names = new Intl.DisplayNames([locale], { type: "region" })
  return Object.keys(regions.getAllCountries())
    .map((code) => ({ code, name: names.of(code) ?? code }))
    .sort((a, b) => a.name.localeCompare(b.name, locale))
}

type Props = { value: OfficeProfile; onChange: (profile: OfficeProfile) => void }

/** The organisation's language, country, time zone and kind, for the first start and for the settings. */
export function ProfileFields({ value, onChange }: Props): ReactElement {
  const t = useTranslations("office.profile")
  const locale = useLocale()
  const regions = useRegions()
  const countries = regions ? listCountries(regions, locale) : [{ code: value.country, name: value.country }]
  const chooseCountry = (country: string): void => {
    const zones: readonly string[] = regions?.getCountry(country)?.timezones ?? []
    const zone = zones.includes(value.zone) ? value.zone : (zones[0] ?? value.zone)
    const leavesChina = value.organisation === "congress" && !isInChina({ country })
    onChange({ ...value, country, zone, organisation: leavesChina ? "other" : value.organisation })
  }
  return (
    <>
      <SelectField
        label={t("language")}
        hint={t("languageHint")}
        value={value.language}
        onChange={({ target }) => onChange({ ...value, language: localeOf(target.value) })}
      >
        {LOCALES.map((language) => (
          <option key={language} value={language}>
            {LANGUAGES[language].name}
          </option>
        ))}
      </SelectField>
      <SelectField
        label={t("organisation")}
        value={value.organisation}
        onChange={({ target }) => onChange({ ...value, organisation: target.value as OrganisationKind })}
      >
        {ORGANISATION_KINDS.map((kind) => (
          <option key={kind} value={kind}>
            {t(`organisations.${kind}`)}
          </option>
        ))}
      </SelectField>
      <SelectField
        label={t("country")}
        hint={t("countryHint")}
        value={value.country}
        onChange={({ target }) => chooseCountry(target.value)}
      >
        {countries.map(({ code, name }) => (
          <option key={code} value={code}>
            {name}
          </option>
        ))}
      </SelectField>
      <ZoneField country={value.country} value={value.zone} onChange={(zone) => onChange({ ...value, zone })} />
    </>
  )
}

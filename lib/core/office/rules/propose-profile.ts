import { DEFAULT_LOCALE, type Locale } from "@/lib/kernel/locale"
import { DEFAULT_PROFILE, isInChina, type OfficeProfile } from "@/lib/kernel/office-profile"

/** `tag`: the browser's language, such as en-GB. `countries`: those that use its time zone, the main one first. */
type Browser = { readonly tag: string; readonly zone: string; readonly countries: readonly string[] }

/** The answers that the first start proposes. The time zone tells the country better than the language does. */
export function proposeProfile(language: Locale, { tag, zone, countries }: Browser): OfficeProfile {
  const ofTag = /-([A-Z]{2})\b/.exec(tag)?.[1]
  const ofLanguage = new Intl.Locale(language).maximize().region ?? DEFAULT_PROFILE.country
  const country = countries.find((code) => code === ofTag) ?? countries[0] ?? ofTag ?? ofLanguage
  if (!isInChina({ country })) return { language, country, zone, organisation: "other" }
  const organisation = language === DEFAULT_LOCALE ? "congress" : "other"
  return { language, country, zone: countries.includes(country) ? zone : DEFAULT_PROFILE.zone, organisation }
}

import { isLocale, LOCALES, type Locale, languageOf } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"

export const LOCALE_COOKIE = "huiwu-locale"

export type RequestHeaders = Pick<Headers, "get">

/** The first language of Accept-Language that the product has. Browsers list them in order of preference. */
export function acceptedLocale(headers: RequestHeaders): Locale | undefined {
  const ranges = (headers.get("accept-language") ?? "").toLowerCase().split(",")
  const languages = ranges.map((range) => range.trim().split(/[-;]/)[0])
  return languages.flatMap((language) => LOCALES.filter((locale) => languageOf(locale) === language))[0]
}

/** A program that fetches an export must not get other headings because its HTTP library sends Accept-Language. */
const isFromBrowser = (headers: RequestHeaders): boolean =>
  headers.get("referer") !== null || (headers.get("accept") ?? "").includes("text/html")

const readCookie = (headers: RequestHeaders): string | undefined =>
  new RegExp(`(?:^|; *)${LOCALE_COOKIE}=([\\w-]+)`).exec(headers.get("cookie") ?? "")?.[1]

/** The language of a response: the visitor's choice, then the browser's, then the organisation's. */
export function requestLocale(headers: RequestHeaders, chosen: string | undefined = readCookie(headers)): Locale {
  if (isLocale(chosen)) return chosen
  return (isFromBrowser(headers) ? acceptedLocale(headers) : undefined) ?? officeLocale()
}

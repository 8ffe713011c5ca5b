import { AsyncLocalStorage } from "node:async_hooks"
import { cookies, headers } from "next/headers"
import { getRequestConfig } from "next-intl/server"
import type { Locale } from "@/lib/kernel/locale"
import { officeZone } from "@/lib/kernel/office-profile"
import { LOCALE_COOKIE, requestLocale } from "./locale-cookie"
import { messagesOf } from "./messages"

/** Carries the language that is stored with a link from its home to the pages below it. The office's pages never get it. */
export const LINK_LOCALE_COOKIE = "huiwu-link-locale"

const linkLocale = new AsyncLocalStorage<{ value: Locale | undefined }>()

/** Runs `work` for a link whose stored language has just been read. */
export const withLinkLocale = <T>(value: Locale | undefined, work: () => T): T => linkLocale.run({ value }, work)

/** The language chosen in this browser, then the one stored with the link, then the browser's, then the organisation's. */
export async function currentLocale(): Promise<Locale> {
  const jar = await cookies()
  const chosen = jar.get(LOCALE_COOKIE) ?? linkLocale.getStore() ?? jar.get(LINK_LOCALE_COOKIE)
  return requestLocale(await headers(), chosen?.value)
}

export default getRequestConfig(async () => {
  const locale = await currentLocale()
  return { locale, messages: messagesOf(locale), timeZone: officeZone() }
})

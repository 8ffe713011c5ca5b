import { cookies, headers } from "next/headers"
import { getRequestConfig } from "next-intl/server"
import type { Locale } from "@/lib/kernel/locale"
import { officeZone } from "@/lib/kernel/office-profile"
import { LOCALE_COOKIE, requestLocale } from "./locale-cookie"
import { messagesOf } from "./messages"

export async function currentLocale(): Promise<Locale> {
  return requestLocale(await headers(), (await cookies()).get(LOCALE_COOKIE)?.value)
}

export default getRequestConfig(async () => {
  const locale = await currentLocale()
  return { locale, messages: messagesOf(locale), timeZone: officeZone() }
})

// Stands in for `next-intl/server` in the tests of stores (vitest.config.ts), with the product's own words.
import type { Namespace } from "next-intl"
import { LOCALE_COOKIE, requestLocale } from "@/lib/platform/locale-cookie"
import { messagesOf, wordsFor } from "@/lib/platform/messages"
import { jar, sent } from "./headers"

export const getLocale = async () => requestLocale(sent, jar.get(LOCALE_COOKIE))
export const getMessages = async () => messagesOf(await getLocale())
export const getTranslations = async (asked: Namespace | { namespace: Namespace }) =>
  wordsFor(await getLocale(), typeof asked === "object" ? asked.namespace : asked)
export const getRequestConfig = (config: unknown) => config

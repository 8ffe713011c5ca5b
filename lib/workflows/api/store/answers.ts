import { STATUS_CODES } from "node:http"
import { DEFAULT_LOCALE, LOCALES, type Locale, languageOf } from "@/lib/kernel/locale"
import type { Refusal } from "@/lib/kernel/outcome"
import { refusalWords } from "@/lib/platform/refusal-words"
import { statusOf } from "../rules/status"
import type { Fault } from "../schema/common"

/** An answer as it is sent, and kept for an Idempotency-Key. */
export type Answer = {
  readonly status: number
  readonly body: string
  readonly headers?: Readonly<Record<string, string>>
}

/** The first language of Accept-Language that we speak. */
function localeAsked(request: Request): Locale {
  const languages = (request.headers.get("accept-language") ?? "")
    .toLowerCase()
    .split(",")
    .map((range) => range.trim().split(/[-;]/)[0])
  return (
    languages.flatMap((language) => LOCALES.filter((locale) => languageOf(locale) === language))[0] ?? DEFAULT_LOCALE
  )
}

type More = { readonly status?: number; readonly errors?: Fault[]; readonly headers?: Answer["headers"] }

/** A refusal as a problem after RFC 9457. */
export function problemOf(
  request: Request,
  refusal: Refusal,
  { status = statusOf(refusal.code), errors, headers }: More = {},
): Answer {
  const locale = localeAsked(request)
  const { code, ...data } = refusal
  const detail = refusalWords(refusal, locale)
  const named = Array.isArray(data.fields) ? data.fields.map((field) => ({ field, detail })) : undefined
  const problem = {
    type: `urn:huiwu:problem:${code}`,
    title: STATUS_CODES[status],
    status,
    detail,
    code,
    data,
    errors: errors ?? named,
  }
  return { status, body: JSON.stringify(problem), headers }
}

export function responseOf({ status, body, headers }: Answer, more: Answer["headers"] = {}): Response {
  const type: Answer["headers"] =
    body === "" ? {} : { "Content-Type": status < 400 ? "application/json" : "application/problem+json" }
  return new Response(body || null, {
    status,
    headers: { ...type, "Cache-Control": "no-store, no-transform", ...headers, ...more },
  })
}

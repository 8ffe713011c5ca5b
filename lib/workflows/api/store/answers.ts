import { STATUS_CODES } from "node:http"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Refusal } from "@/lib/kernel/outcome"
import { acceptedLocale } from "@/lib/platform/locale-cookie"
import { refusalWords } from "@/lib/platform/refusal-words"
import { statusOf } from "../rules/status"
import type { Fault } from "../schema/common"

/** An answer as it is sent, and kept for an Idempotency-Key. */
export type Answer = {
  readonly status: number
  readonly body: string
  readonly headers?: Readonly<Record<string, string>>
}

type More = { readonly status?: number; readonly errors?: Fault[]; readonly headers?: Answer["headers"] }

/** A refusal as a problem after RFC 9457. */
export function problemOf(
  request: Request,
  refusal: Refusal,
  { status = statusOf(refusal.code), errors, headers }: More = {},
): Answer {
  const locale = acceptedLocale(request.headers) ?? officeLocale()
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

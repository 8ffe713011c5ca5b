import type { Outcome } from "@/lib/kernel/outcome"
import { product } from "@/tests/support/product"

export type Answer = { status: number; outcome: Outcome<Record<string, unknown>> | null }

/**
 * Calls a server action over HTTP as the page at `at` does: one argument of plain values in React's encoding, the answer's
 * value picked out of the stream (row 0 names the row it is in).
 */
export async function callAction(at: string, id: string, cookie: string, argument: object): Promise<Answer> {
  const origin = product().baseUrl
  const response = await fetch(origin + at, {
    method: "POST",
    headers: {
      Accept: "text/x-component",
      "Content-Type": "text/plain;charset=UTF-8",
      "Next-Action": id,
      cookie,
      origin,
    },
    body: JSON.stringify([argument]),
    redirect: "manual",
  })
  const text = await response.text()
  const row = /^0:.*?"a":"\$@(\w+)"/m.exec(text)?.[1]
  const value = row === undefined ? undefined : new RegExp(`^${row}:(\\{.*\\})$`, "m").exec(text)?.[1]
  return { status: response.status, outcome: value === undefined ? null : JSON.parse(value) }
}

// How the people of the office reach the product: by the real actions, the forms of a phone, and the API.

import { POST as takeForm } from "@/app/p/[link]/forms/[form]/route"
import { linkToken } from "@/lib/core/accounts/rules/link-token"
import type { UserActor } from "@/lib/kernel/actor"
import type { Edited, Editing } from "@/lib/kernel/editing"
import type { Outcome } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { derivedKey } from "@/lib/platform/secret"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import type { Json } from "@/tests/support/api/breaches"
import { call } from "@/tests/support/api/client"
import { jar } from "@/tests/support/framework/headers"
import { accepted } from "../../publishing/flow"

type Action<T> = (input: never, editing?: Editing) => Promise<Outcome<T> & Edited>

/** Sends a form as this user, and agrees to the consequences if it asks. */
export async function send<T>({ id }: UserActor, action: Action<T>, input: object): Promise<Outcome<T>> {
  jar.set(SESSION_COOKIE, await makeSessionToken({ userId: id, sessionId: id, since: nowSeconds() }))
  const first = await action(input as never, { revision: null, own: [] })
  if (!first.question || !("consequences" in first.question)) return first
  return action(input as never, { revision: null, own: [], agreed: first.question.consequences.digest })
}

export const press = async <T>(user: UserActor, action: Action<T>, input: object): Promise<T> =>
  accepted(await send(user, action, input))

/** Posts a form of somebody's own page. */
export async function fromPhone(participationId: string, form: string, fields: Record<string, string>): Promise<void> {
  const { id } = await db().personalLink.findFirstOrThrow({ where: { participationId, revokedAt: null } })
  const link = linkToken(id, derivedKey("personal-link"))
  const request = new Request(`http://localhost/p/${link}/forms/${form}`, {
    method: "POST",
    body: new URLSearchParams(fields),
  })
  const next = (await takeForm(request, { params: Promise.resolve({ link, form }) })).headers.get("location")
  if (!next?.includes("said=")) throw new Error(`The phone's form ${form} has led to ${next}.`)
}

export async function byApi(token: string, line: string, body?: object): Promise<Json> {
  const answer = await call(token, line, body)
  if (answer.status >= 400) throw new Error(`${line}: ${JSON.stringify(answer.body)}`)
  return answer.body
}

// Calls actions and route handlers in this process.

import { db } from "@/lib/platform/db"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { discoverActions, type FoundAction } from "../actions/discover"
import { jar } from "../framework/headers"
import { discoverRoutes } from "../routes/discover"
import { isObject } from "./compare"

/** Each is loaded when it is first called: loading all takes longer than most tests. */
const actions = new Map<string, FoundAction | undefined>()

export async function actAs(loginName: string): Promise<void> {
  const { id: userId } = await db().user.findUniqueOrThrow({ where: { loginName } })
  const { id: sessionId } = await db().session.create({ data: { userId } })
  jar.set(SESSION_COOKIE, await makeSessionToken({ userId, sessionId, since: nowSeconds() }))
}

/** Calls a server action by its name without "Action", and returns its value. Throws when it is refused. */
export async function act(name: string, input: object): Promise<Record<string, unknown>> {
  const wanted = `${name}Action`
  if (!actions.has(wanted))
    actions.set(
      wanted,
      (await discoverActions(wanted)).find((found) => found.name === wanted),
    )
  const action = actions.get(wanted)
  const outcome = await action?.run(input).catch((error: unknown) => {
    if (isObject(error) && String(error.digest).startsWith("NEXT_REDIRECT")) return { ok: true }
    throw error
  })
  if (!isObject(outcome) || !outcome.ok) throw new Error(`${name}Action: ${JSON.stringify(outcome)}`)
  return isObject(outcome.value) ? outcome.value : {}
}

/** The answer of the route handler for an address. */
async function send(address: string, request: RequestInit): Promise<Response> {
  const url = new URL(address, "http://localhost")
  const match = (path: string) => {
    const pattern = path.replace(/\[\.\.\.(\w+)\]/, "(?<$1>.+)").replace(/\[(\w+)\]/g, "(?<$1>[^/]+)")
    return new RegExp(`^${pattern}$`).exec(url.pathname)
  }
  const routes = await discoverRoutes((path) => match(path) !== null)
  const fixedFirst = routes.toSorted((a, b) => a.path.split("[").length - b.path.split("[").length)
  for (const { method, path, run } of fixedFirst) {
    const found = match(path)
    if (method === request.method && found)
      return run(new Request(url, request), { params: Promise.resolve({ ...found.groups }) })
  }
  return new Response(null, { status: 404 })
}

export const get = (address: string, headers: Record<string, string> = {}): Promise<Response> =>
  send(address, { method: "GET", headers })

export const post = (address: string, headers: Record<string, string>, value: object): Promise<Response> =>
  send(address, {
    method: "POST",
    headers: { ...headers, "content-type": "application/json" },
    body: JSON.stringify(value),
  })

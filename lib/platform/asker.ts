import { AsyncLocalStorage } from "node:async_hooks"
import { subscribe } from "node:diagnostics_channel"
import type { IncomingMessage, ServerResponse } from "node:http"
import { requestTurns } from "./request-turns"

/** Who sent the request that is being answered. */
type Asker = {
  /** Visitors without an account count together. */
  user: string
  /** As lib/platform/client-address.ts found it. */
  readonly address: string
  /** Aborted when the connection closes before the answer is sent. */
  readonly gone?: AbortSignal
  /** Waits for the turn of this request among those of its user. Undefined once it has been answered. */
  turn?: (user: string) => Promise<void>
}

// The bundles of pages, route handlers and instrumentation have modules of their own, but one global object.
const shared = globalThis as typeof globalThis & { huiwuAsker?: AsyncLocalStorage<Asker> }
shared.huiwuAsker ??= new AsyncLocalStorage<Asker>()
const askers = shared.huiwuAsker

/** Undefined outside requests: command line, tests, what the server does by itself. */
export const asker = (): Readonly<Asker> | undefined => askers.getStore()

/** Does `work` for somebody whose request another process is answering. */
export const asking = <T>(from: Asker, work: () => T): T => askers.run(from, work)

/** Tells who sent this request, once that is known, and waits for that user's earlier requests. */
export async function askedBy(user: string): Promise<void> {
  const from = askers.getStore()
  if (!from) return
  from.user = user
  await from.turn?.(user)
}

/** From now on every request has its asker. Call once, before the first request and after `nameSenders`. */
export function noteAskers(): void {
  const takeTurn = requestTurns()
  subscribe("http.server.request.start", (message) => {
    const { request, response } = message as { request: IncomingMessage; response: ServerResponse }
    const left = new AbortController()
    const answered = new Promise<void>((resolve) => response.once("close", resolve))
    let taken: Promise<void> | undefined
    const turn = (user: string): Promise<void> => {
      taken ??= takeTurn(user, answered)
      return taken
    }
    const from: Asker = { user: "", address: String(request.headers["x-forwarded-for"] ?? ""), gone: left.signal, turn }
    // These promises carry the askers of earlier requests: kept, they would hold every request ever answered in memory.
    void answered.then(() => {
      from.turn = undefined
      if (!response.writableFinished) left.abort()
    })
    askers.enterWith(from)
  })
}

import { AsyncLocalStorage } from "node:async_hooks"
import type { RequestListener } from "node:http"
import { giveRightOfWay } from "./give-way"
import { requestTurns } from "./request-turns"

/** Who sent the request that is being answered. */
type Asker = {
  /** Visitors without an account count together. */
  user: string
  /** As lib/platform/client-address.ts found it. */
  readonly address: string
  /** The address that was asked for, without its parameters. */
  readonly path?: string
  /** Aborted when the connection closes before the answer is sent. */
  readonly gone?: AbortSignal
  /** Waits for the turn of this request among those of its user. Undefined once it has been answered. */
  turn?: (user: string) => Promise<void>
}

// The bundles of pages, route handlers and instrumentation have modules of their own, but one global object.
const shared = globalThis as typeof globalThis & { huiwuAsker?: AsyncLocalStorage<Asker>; huiwuUnanswered?: Set<Asker> }
shared.huiwuAsker ??= new AsyncLocalStorage<Asker>()
shared.huiwuUnanswered ??= new Set()
const askers = shared.huiwuAsker
const unanswered = shared.huiwuUnanswered

/** What a page asks for by itself under this path takes turns apart from what its user does. */
const BACKGROUND = "/api/background/"

/** Undefined outside requests: command line, tests, what the server does by itself. */
export const asker = (): Readonly<Asker> | undefined => askers.getStore()

/** Whether this process is still answering a request of this user for this path. */
export const isWaitingFor = (user: string, path: string): boolean =>
  [...unanswered].some((from) => from.user === user && from.path === path)

/** Does `work` for somebody whose request another process is answering. */
export const asking = <T>(from: Asker, work: () => T): T => askers.run(from, work)

/** Tells who sent this request, once that is known, and waits for that user's earlier requests. */
export async function askedBy(user: string): Promise<void> {
  const from = askers.getStore()
  if (!from) return
  from.user = user
  await from.turn?.(user)
}

/** The hook that gives every request its asker. */
export function noteAskers(): RequestListener {
  const takeTurn = requestTurns()
  return (request, response) => {
    const left = new AbortController()
    const answered = new Promise<void>((resolve) => response.once("close", resolve))
    const [path = ""] = (request.url ?? "").split("?")
    if (!path.startsWith(BACKGROUND)) void giveRightOfWay(answered)
    let taken: Promise<void> | undefined
    const turn = (user: string): Promise<void> => {
      taken ??= takeTurn(path.startsWith(BACKGROUND) ? `${user} background` : user, answered)
      return taken
    }
    const address = String(request.headers["x-forwarded-for"] ?? "")
    const from: Asker = { user: "", address, path, gone: left.signal, turn }
    unanswered.add(from)
    // These promises carry the askers of earlier requests: kept, they would hold every request ever answered in memory.
    void answered.then(() => {
      from.turn = undefined
      unanswered.delete(from)
      if (!response.writableFinished) left.abort()
    })
    askers.enterWith(from)
  }
}

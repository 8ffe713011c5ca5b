import { subscribe } from "node:diagnostics_channel"
import type { IncomingMessage, ServerResponse } from "node:http"
import { noteAskers } from "./asker"
import { sendAwayAs503 } from "./away-page"
import { guardBodies } from "./body-guard"
import { nameSenders } from "./client-address"
import { redactConsole } from "./log"
import { countAnswers } from "./metrics"

const shared = globalThis as typeof globalThis & { huiwuHasServerHooks?: boolean }

/**
 * Runs our hooks for every request, just before Next.js gets it from Node's HTTP server. docs/design/platform.md says why each is needed,
 * and tests/journeys/platform/server-troubles.test.ts fails when one no longer takes effect.
 */
export function installServerHooks(): void {
  if (shared.huiwuHasServerHooks) return
  shared.huiwuHasServerHooks = true
  redactConsole()
  // `noteAskers` reads the address that `nameSenders` writes.
  const hooks = [nameSenders(), noteAskers(), guardBodies(), sendAwayAs503(), countAnswers()]
  subscribe("http.server.request.start", (message) => {
    const { request, response } = message as { request: IncomingMessage; response: ServerResponse }
    for (const hook of hooks) hook(request, response)
  })
}

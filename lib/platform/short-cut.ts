import { subscribe, unsubscribe } from "node:diagnostics_channel"
import type { RequestListener, Server } from "node:http"

const STARTED = "http.server.request.start"

export type ShortAnswer = { readonly headers: Readonly<Record<string, string>>; readonly body: Buffer }
/** For an address that it knows, the answer, or null when the route shall give it. Undefined for all other addresses. */
export type ShortCut = (address: string) => Promise<ShortAnswer | null> | undefined

/**
 * Answers some GET requests before the framework sees them, which costs more for each request than the answer itself. Whatever is
 * refused or fails goes to its route as usual. Call once, before the first request; returns what ends it for later servers.
 */
export function takeShortCut(shortCut: ShortCut): () => void {
  const known = new WeakSet<Server>()
  const onStart = (message: unknown): void => {
    const { server } = message as { server: Server }
    if (known.has(server)) return
    known.add(server)
    const framework = server.listeners("request") as RequestListener[]
    server.removeAllListeners("request").on("request", async (request, response) => {
      const asked = request.method === "GET" ? shortCut(request.url ?? "") : undefined
      const answer = asked && (await asked.catch(() => null))
      if (answer) response.writeHead(200, answer.headers).end(answer.body)
      else for (const listener of framework) listener.call(server, request, response)
    })
  }
  subscribe(STARTED, onStart)
  return () => {
    unsubscribe(STARTED, onStart)
  }
}

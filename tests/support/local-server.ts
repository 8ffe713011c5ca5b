import { once } from "node:events"
import { createServer, type IncomingHttpHeaders, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import { text } from "node:stream/consumers"
import { onTestFinished } from "vitest"

export type Received = { path: string; headers: IncomingHttpHeaders; body: string }

/** A web server on 127.0.0.1 for the length of one test. It keeps what it has received. */
export async function localServer(answer: (response: ServerResponse, request: Received) => void) {
  const received: Received[] = []
  const server = createServer(async (request, response) => {
    const entry = { path: request.url ?? "", headers: request.headers, body: await text(request) }
    received.push(entry)
    answer(response, entry)
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  onTestFinished(() => {
    server.closeAllConnections()
    server.close()
  })
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, received }
}

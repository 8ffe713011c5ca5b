import { createServer } from "node:http"
import { expect, test } from "vitest"
import { takeShortCut } from "@/lib/platform/short-cut"

test("what the short cut does not know, refuses or fails at goes to the framework, from the first request on", async () => {
  const answers = {
    "/known": async () => ({ headers: { "Content-Type": "image/png" }, body: Buffer.from("short") }),
    "/refused": async () => null,
    "/failing": () => Promise.reject(new Error("database away")),
  }
  const end = takeShortCut((address) => answers[address]?.())
  const server = createServer((_, response) => response.end("framework"))
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve))
  const ask = async (path, method = "GET") =>
    (await fetch(`http://127.0.0.1:${server.address().port}${path}`, { method })).text()
  try {
    expect(await ask("/known")).toBe("short")
    const others = [ask("/refused"), ask("/failing"), ask("/other"), ask("/known", "POST")]
    expect(await Promise.all(others)).toEqual(Array(4).fill("framework"))
  } finally {
    end()
    server.closeAllConnections()
    server.close()
  }
})

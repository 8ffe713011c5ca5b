import { afterAll, expect, test, vi } from "vitest"
import { z } from "zod"
import { accept } from "@/lib/kernel/outcome"
import { formAction } from "@/lib/platform/action"
import { closeDb } from "@/lib/platform/db"
import { route } from "@/lib/platform/route"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { jar } from "@/tests/support/framework/headers"
import { freePort } from "@/tests/support/free-port"
import { expectConsole } from "@/tests/support/quiet"

afterAll(async () => {
  await closeDb()
  vi.unstubAllEnvs()
})

test("while the database stays away, both doors say so, though they cannot even tell who asks", async () => {
  expectConsole(/action_failed|route_failed/)
  vi.stubEnv("DATABASE_URL", `postgresql://nobody@127.0.0.1:${await freePort()}/none`)
  jar.set(SESSION_COOKIE, await makeSessionToken({ userId: "user", sessionId: "session", since: nowSeconds() }))
  const action = formAction("test", z.null(), async () => accept(null))
  const handler = route({ signedIn: true }, async () => new Response())
  const [outcome, answer] = await Promise.all([action(null), handler(new Request("http://localhost/"), {})])
  expect(outcome).toEqual({ ok: false, refusal: { code: "database_away" } })
  expect([answer.status, await answer.text()]).toEqual([503, expect.stringContaining("数据库暂时无法连接")])
})

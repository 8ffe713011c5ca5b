import { once } from "node:events"
import { connect, createServer } from "node:net"
import { expect, onTestFinished, test } from "vitest"
import { openExternal } from "@/lib/cli/database"
import { checkTimes } from "@/lib/cli/doctor/times"
import { withClient } from "@/lib/platform/postgres/connection"
import { makeDatabase } from "@/tests/support/clone"
import { ask } from "@/tests/support/whole-state"

test.each([
  ["the server's zone", ""],
  ["a zone in the URL", "-c timezone=Asia/Shanghai"],
  ["another style of dates", "-c datestyle=German"],
])("times are right despite %s", async (_, options) => {
  const { url: plain, drop } = await makeDatabase(null)
  onTestFinished(drop)
  const url = `${plain}&options=${encodeURIComponent(options)}`
  const sql = "SELECT to_timestamp(0)::text AS time"
  const right = [{ time: "1970-01-01 00:00:00+00" }]
  expect(await ask(url, sql), "a connection that is not ours").not.toEqual(right)
  expect((await withClient(url, (client) => client.query(sql))).rows).toEqual(right)
  expect(await checkTimes(url)).toMatchObject({ ok: true })
})

test("a command waits for a busy server that takes seconds to accept its connection", async () => {
  const { url, drop } = await makeDatabase(null)
  onTestFinished(drop)
  const slow = new URL(url)
  const socket = `${slow.searchParams.get("host")}/.s.PGSQL.5432`
  const relay = createServer((client) => setTimeout(() => client.pipe(connect(socket)).pipe(client), 3500))
  await once(relay.listen(0, "127.0.0.1"), "listening")
  onTestFinished(() => void relay.close())
  slow.searchParams.delete("host")
  slow.host = `127.0.0.1:${relay.address().port}`
  expect((await openExternal(slow.href)).which.zh).toMatch(/^PostgreSQL \d+/)
})

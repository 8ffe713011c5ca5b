import { Client } from "pg"
import { expect, onTestFinished, test, vi } from "vitest"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { freshDatabase } from "../../support/database"

freshDatabase()

/** Records, for each query that is sent from now on, how many others its connection has not yet answered. */
function watchQueries() {
  const open = new Map()
  const before = []
  const { query } = Client.prototype
  const spy = vi.spyOn(Client.prototype, "query").mockImplementation(function (...asked) {
    const answer = query.apply(this, asked)
    // The pool asks with a callback, and never twice on one connection.
    if (!(answer instanceof Promise)) return answer
    before.push(open.get(this) ?? 0)
    open.set(this, before.at(-1) + 1)
    return answer.finally(() => open.set(this, open.get(this) - 1))
  })
  onTestFinished(() => spy.mockRestore())
  return before
}

test("a transaction sends its queries one at a time, however they are asked for", async () => {
  const { id } = await db().event.create({
    data: { title: "会", shortTitle: "会", startsOn: "2027-01-12", endsOn: "2027-01-12" },
  })
  const unanswered = watchQueries()
  const outcome = await inTransaction(async (tx) => {
    // Two relations of one row, and three questions at once.
    const event = await tx.event.findUniqueOrThrow({ where: { id }, include: { members: true, meetings: true } })
    const counts = await Promise.all([tx.event.count(), tx.meeting.count(), tx.$queryRaw`SELECT 1 AS one`])
    return accept([event.title, ...counts])
  })
  expect(outcome).toEqual({ ok: true, value: ["会", 1, 0, [{ one: 1 }]] })
  expect(unanswered.length).toBeGreaterThanOrEqual(6)
  expect(Math.max(...unanswered)).toBe(0)
})

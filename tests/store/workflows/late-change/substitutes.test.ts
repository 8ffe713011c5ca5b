import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { askLeave } from "@/lib/core/leave/store/request"
import { receiptTallies } from "@/lib/core/notices/queries/receipts"
import { sumOf } from "@/lib/core/notices/rules/tally"
import { replacedCategories } from "@/lib/core/presence/queries/replaced"
import { leaveFields } from "@/lib/core/presence/schema"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { accepted, NOW } from "../publishing/flow"
import { lateDesk } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

test.each(["office", "phone"])("a substitute without a post, entered by %s, is counted once", async (way) => {
  const { session, idOf, asked, confirm, chairedBy } = await lateDesk()
  const { eventId } = session
  await db().event.update({ where: { id: eventId }, data: { settings: initialSettings("ordinary") } })
  const before = sumOf(await receiptTallies(eventId))
  const who = idOf("李龚")
  if (way === "phone") {
    const fields = {
      ...leaveFields.parse({ scope: "event" }),
      answer: "SUBSTITUTE",
      substituteName: "Ann Lee",
    } as const
    accepted(await askLeave({ kind: "delegate", eventId, participationId: who, name: "李龚" }, fields, 1, NOW))
  }
  const request = await db().presence.findFirst({ where: { participationId: who, answer: "SUBSTITUTE" } })
  expect(request !== null).toBe(way === "phone")
  const happened = { what: "substitute", who, scope: "event", name: "Ann Lee", requestId: request?.id }
  accepted(await confirm(asked(happened, { answers: chairedBy("") })))
  expect(sumOf(await receiptTallies(eventId))).toMatchObject({ total: before.total, attends: 0 })
  expect(await replacedCategories(eventId)).toHaveLength(1)
})

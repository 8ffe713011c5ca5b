// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { clock } from "@/lib/platform/clock"
import { freshDatabase } from "@/tests/support/database"
import { move } from "../coverage/ground"
import { NOW, published } from "../publishing/flow"
import { later } from "./desk"
import { onLeave } from "./on-leave"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

test("leave lists no lost rides or meals, and its undo leaves nothing of it to tell", async () => {
  const { undo, waitingFor } = await onLeave()
  expect(await waitingFor("赵四")).toBe("您的请假已登记：全程")
  expect(await waitingFor("李龚")).toContain("赵四不再乘1号车，不必等候")
  await undo()
  expect(await waitingFor("李龚")).not.toContain("赵四")
  expect(await waitingFor("赵四")).not.toMatch(/请假|乘车|午餐/)
})

test("leave that its person withdraws gives the ride back, and leaves nothing of it to tell", async () => {
  const { withdraw, undo, waitingFor } = await onLeave()
  await withdraw()
  expect(await waitingFor("赵四")).not.toMatch(/请假|午餐|乘车/)
  expect(await waitingFor("李龚")).not.toContain("赵四")
  await undo()
  expect(await waitingFor("李龚")).not.toContain("赵四")
  expect(await waitingFor("赵四")).not.toContain("取消乘车")
})

test("whoever returns hears of the meeting and the bus that moved meanwhile", async () => {
  const { session, undo, waitingFor } = await onLeave()
  await move(session, session.opening, "2027-01-13", "09:00")
  await published(session, later(8))
  await undo()
  expect(await waitingFor("赵四")).toMatch(/定于1月13日（周三）9:00.*乘车改为：1月13日 周三 08:15/)
})

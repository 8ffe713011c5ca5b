import { beforeEach, expect, test } from "vitest"
import { openQuestions } from "@/lib/core/imports/schema/preview"
import { handMessages, stillWaits } from "@/lib/core/notices/queries/by-hand"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import { noticeInput } from "@/lib/core/notices/schema"
import { sendNotice } from "@/lib/core/notices/store/send"
import { db } from "@/lib/platform/db"
import { plannedChain } from "@/lib/session/unit-receipts/queries/chain"
import { chainCounts } from "@/lib/session/unit-receipts/rules/chain/counts"
import { importChain } from "@/lib/session/unit-receipts/store/chain"
import { copySharedText } from "@/lib/workflows/by-hand/store/tick"
import { accepted, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { undoNewest } from "@/tests/support/row-steps"

freshDatabase({ forEachTest: true })
let session: SmallSession
beforeEach(async () => {
  session = await smallSession()
  await published(session)
})

const LATER = new Date(Number(NOW) + 60_000)
const inputOf = (text: string, noticeId: string | null = null) => ({
  eventId: session.eventId,
  noticeId,
  file: { name: "接龙.txt", bytes: Buffer.from(text) },
  answers: {},
})
const preview = async (input) => accepted(await plannedChain(db(), session.organiser, input)).preview

/** `chosen`: the answers to the open questions, of which there must be as many. */
async function paste(text: string, chosen: string[] = [], noticeId: string | null = null) {
  const open = openQuestions(await preview(inputOf(text, noticeId)))
  expect(open).toHaveLength(chosen.length)
  const input = {
    ...inputOf(text, noticeId),
    answers: Object.fromEntries(open.map(({ key }, at) => [key, chosen[at]])),
  }
  return importChain(session.organiser, { ...input, digest: (await preview(input)).digest }, LATER)
}
const standings = async (noticeId: string | null = null) =>
  Object.fromEntries((await receiptRows(db(), session.eventId, noticeId, false)).map((row) => [row.name, row.standing]))

test("a chain becomes receipts and tells its writers; pasted again, only what is new counts", async () => {
  const [{ round }] = await handMessages(db(), stillWaits(NOW), NOW)
  accepted(await copySharedText(session.organiser, { round }, NOW))
  const chain = "#接龙\n1. 李龚 参加\n2. 小王 请假，出差\n3. 赵四 收到"
  accepted(await paste(chain, [session.people.王伟, "chainKnows"]))
  expect(await standings()).toMatchObject({
    李龚: "attends",
    王伟: "asksLeave",
    赵四: "unanswered",
    张三: "unanswered",
  })
  expect(await db().presence.count({ where: { reason: "出差", decision: "PENDING" } })).toBe(1)
  const untold = (await handMessages(db(), stillWaits(LATER), LATER)).map(({ name }) => name)
  // The chair has yet to hear of that role.
  expect(untold.filter((name) => name !== "周海燕")).toEqual(["李龚", "张三"])
  expect(await db().auditEntry.count({ where: { action: { in: ["presence.answer", "receipt.update"] } } })).toBe(3)
  expect(codeOf(await paste(chain))).toBe("nothing_to_import")
  const longer = `${chain}\n4. 张三 参加\n5. 李龚 病假`
  const counts = chainCounts(await preview(inputOf(longer)))
  expect(counts).toEqual({ attend: 1, leave: 1, substitute: 0, knows: 0, waiting: 1, error: 0 })
  expect(accepted(await paste(longer, ["chainEntry"]))).toMatchObject({ create: 1, update: 1, unchanged: 1 })
  expect(await standings()).toMatchObject({ 李龚: "asksLeave", 张三: "attends" })
  accepted(await undoNewest(session.organiser))
  expect(await standings()).toMatchObject({ 李龚: "attends", 王伟: "asksLeave", 张三: "unanswered" })
})

test("the chain of a written notice answers that notice alone, and is undone beside other answers", async () => {
  accepted(await paste("1. 王伟 参加"))
  const notice = { eventId: session.eventId, title: "视察", body: "请报名", audience: { everybody: true } }
  accepted(await sendNotice(session.organiser, noticeInput.parse(notice), NOW))
  const { id } = await db().notice.findFirstOrThrow({ where: { kind: "EXPLICIT" } })
  accepted(await paste("1. 王伟 病假", [], id))
  expect([(await standings()).王伟, (await standings(id)).王伟]).toEqual(["attends", "asksLeave"])
  accepted(await undoNewest(session.organiser))
  expect((await standings(id)).王伟).toBe("unanswered")
})

test("refuses another's notice, a chain that is too long, and a preview that no longer holds", async () => {
  const input = inputOf("1. 王伟 病假\n2. 张三 参加")
  expect(codeOf(await plannedChain(db(), session.outsider, input))).toBe("no_such_notice")
  expect(codeOf(await plannedChain(db(), session.organiser, inputOf("王伟\n".repeat(1001))))).toBe("chain_too_long")
  const { digest } = await preview(input)
  accepted(await paste("1. 张三 参加"))
  expect(codeOf(await importChain(session.organiser, { ...input, digest }, LATER))).toBe("import_changed_meanwhile")
})

test("a chain says who attends online, and a line that was imported before takes no later edit back", async () => {
  const online = async () =>
    (await db().participation.findMany({ where: { attendsOnline: true }, include: { person: true } }))
      .map(({ person }) => person.name)
      .sort()
  const chain = "#接龙\n1. 李龚 线上参加\n2. 王伟 参加（腾讯会议）\n3. 赵四 到不了现场，线上参加\n4. 张三 现场参加"
  accepted(await paste(chain))
  expect(await standings()).toMatchObject({ 李龚: "attends", 王伟: "attends", 赵四: "attends", 张三: "attends" })
  expect(await online()).toEqual(["李龚", "王伟", "赵四"].sort())
  await db().participation.update({ where: { id: session.people.赵四 }, data: { attendsOnline: false } })
  accepted(await paste(`${chain}\n5. 李龚 改现场参加`))
  expect(await online()).toEqual(["王伟"])
  accepted(await undoNewest(session.organiser, session.eventId))
  expect(await online()).toEqual(["李龚", "王伟"].sort())
})

test("an answer that is not understood can be entered as attending online, and all who attend are counted", async () => {
  const chain = "#接龙\n1. 李龚 腾讯会议参加\n2. 王伟 现场参加\n3. 赵四 在外地，视频参会"
  expect(chainCounts(await preview(inputOf(chain)))).toMatchObject({ attend: 2, waiting: 1 })
  accepted(await paste(chain, ["chainOnline"]))
  const online = await db().participation.findMany({ where: { attendsOnline: true } })
  expect(online.map(({ id }) => id).sort()).toEqual([session.people.李龚, session.people.赵四].sort())
})

// @module-tag long
import { beforeAll, expect, it } from "vitest"
import { loadReceiptSummary, receiptPageData } from "@/lib/core/notices/queries/page-data"
import { unansweredCount } from "@/lib/core/notices/queries/requests"
import { receiptView } from "@/lib/core/notices/schema/receipt-view"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { UserActor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { lettersFor } from "@/lib/session/letters/queries"
import { staleParts } from "@/lib/session/letters/rules/draft"
import { attendeeLines } from "@/lib/session/letters/rules/small-meeting"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { submitLetter } from "@/lib/session/letters/store/submit"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { heldAbout } from "@/lib/workflows/privacy/queries/held"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { printMeetingPapers } from "@/lib/workflows/small-meetings/store/print"
import { freshDatabase } from "@/tests/support/database"
import { makeChange } from "@/tests/support/late-change"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const NOW = new Date("2027-03-01T01:00:00Z")
let clerk: UserActor
let roomId: string

function valueIn<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
  return outcome.value
}

async function held(day: string, names: string, more = {}): Promise<{ meetingId: string; eventId: string }> {
  const answers = Object.fromEntries(readPastedNames(names).names.map(({ key }) => [key, "new"]))
  const input = holdInput.parse({ title: "座谈会", day, from: "10:00", to: "11:30", roomId, names, answers, ...more })
  return valueIn(await holdMeeting(clerk, input, NOW))
}

beforeAll(async () => {
  clerk = await makeUser("丁小满", "CLERK")
  roomId = valueIn(await addRoom(clerk, { venue: "机关", name: "第三会议室", layout: "课桌式", capacity: 60 })).id
})

it("who only has a task gets no notice of a late change, and owes no answer", async () => {
  const { meetingId, eventId } = await held("2027-06-02", "姚丽宁、方振旭、刘俊斌")
  expect((await loadReceiptSummary(eventId)).hasReceipts).toBe(false)
  valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW))
  valueIn(await printMeetingPapers(clerk, meetingId, { now: NOW, locale: "zh-CN" }))
  const { id: who } = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "方振旭" } } })
  const change = changeInput.parse({
    eventId,
    happened: { what: "leave", who, scope: "event", approvedBy: "主任", reason: "出差" },
  })
  valueIn(await makeChange(clerk, change, NOW))

  const { noticeId, receipts } = await receiptPageData(clerk, eventId, receiptView.parse({}))
  expect(await loadReceiptSummary(eventId)).toEqual({ noticeId, hasReceipts: true })
  expect(receipts.map(({ name }) => name)).toEqual(["姚丽宁", "方振旭", "刘俊斌"])
  expect(await unansweredCount(eventId)).toBe(2)
  const toClerk = { eventId, recipients: { some: { participation: { person: { name: "丁小满" } } } } }
  expect(await db().notice.findMany({ where: toClerk })).toEqual([])
})

it("those who fill only a part of the last row sit in its middle", async () => {
  const names = [..."赵钱孙李周吴郑王冯陈褚卫蒋沈韩杨朱秦"].map((surname) => `${surname}建华`)
  const { meetingId } = await held("2027-06-03", names.join("、"))
  const plan = await db().seatingPlan.findUniqueOrThrow({
    where: { meetingId },
    include: { hall: true, assignments: true },
  })
  const taken = new Set(plan.assignments.map(({ seatId }) => seatId))
  const seats = hallGeometry(plan.hall.description).seats.filter(({ area }) => area !== "stage")
  const last = Math.max(...seats.filter(({ id }) => taken.has(id)).map(({ rowIndex }) => rowIndex))
  const row = seats.filter(({ rowIndex }) => rowIndex === last).sort((a, b) => a.x - b.x)
  expect(row.map(({ id }) => (taken.has(id) ? "x" : ".")).join("")).toBe("..xxxxxxx.")
})

it("a person's copy of their data words the rank without a presidium", { tags: "ci" }, async () => {
  const { eventId } = await held("2027-06-04", "康永敏")
  const { id, personId } = await db().participation.findFirstOrThrow({ where: { eventId, category: "DEPUTY" } })
  const lines = await heldAbout({ personId, name: "康永敏", participations: [{ id, eventId }] }, "zh-CN", () => "")
  expect(lines.map(([, label]) => label).filter((label) => label.startsWith("主席"))).toEqual(["主席台排序"])
})

it("the official notice says what was typed, and reaches a signer from outside the meeting", {
  tags: "ci",
}, async () => {
  const note = "请提前10分钟入场，不能出席的请书面请假。"
  const { eventId, meetingId } = await held("2027-06-07", "贺兰舟、闵志远", { note, agenda: "听取报告（贺兰舟）" })
  expect(await db().agendaItem.findMany({ where: { meetingId } })).toMatchObject([
    { title: "听取报告", speaker: "贺兰舟" },
  ])
  valueIn(await sendMeetingNotice(clerk, { meetingId }, NOW))
  expect((await db().notice.findFirstOrThrow({ where: { eventId } })).body.match(/\d+ ?分钟/g)).toEqual(["10分钟"])
  const guest = { eventId, person: { name: "闵志远" } }
  await db().participation.updateMany({ where: guest, data: { category: "OBSERVER" } })
  const { letterId } = valueIn(await draftLetter(clerk, { eventId, kind: "meeting", meetingId }))
  const { letters, ground } = await lettersFor(clerk, eventId)
  expect(letters).toMatchObject([{ requirements: note, annexes: [], people: expect.stringMatching(/出席.*\n.*列席/) }])
  expect(staleParts({ ...letters[0], planned: { ...letters[0].planned, people: "全体与会人员。" } }, ground)).toEqual(
    [],
  )
  const withUnits = ground.plan.participants.map((person) => ({ ...person, unit: "县财政局" }))
  expect(attendeeLines(withUnits, "县人大常委会")).toEqual(["出席：县人大常委会组成人员", "列席：县财政局有关同志"])

  const signer = await makeUser("方启明", "CHECKER")
  await db()
    .$executeRaw`UPDATE "Letter" SET content = content || '{"issuer": "县人大常委会办公室", "series": "云人常办"}'`
  const submit = (signerId: string) => submitLetter(clerk, { eventId, letterId, revision: 0, signerId }, NOW)
  expect(await lettersFor(signer, eventId)).toBeNull()
  expect(await submit(clerk.id)).toMatchObject({ refusal: { code: "no_such_checker" } })
  valueIn(await submit(signer.id))
  expect((await lettersFor(signer, eventId))?.letters).toHaveLength(1)
  expect(await waitingFor(signer, NOW)).toContainEqual(expect.objectContaining({ code: "letter_to_sign" }))
})

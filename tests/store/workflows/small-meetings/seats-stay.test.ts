// @module-tag long
import { expect, test } from "vitest"
import { leaderOrderFor } from "@/lib/core/rank/queries/leaders"
import { confirmLeaderOrder } from "@/lib/core/rank/store/confirm"
import { db } from "@/lib/platform/db"
import { loadSettledMeetings } from "@/lib/seating/queries/settled"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { invitedBy } from "@/lib/workflows/small-meetings/queries/invited"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"
import { correctInput, holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { bodyWith } from "@/tests/store/core/directory/office"
import { freshDatabase } from "@/tests/support/database"
import { makeChange, undoAndReview } from "@/tests/support/late-change"
import { makeUser } from "@/tests/support/users"
import { accepted } from "../publishing/flow"
import { at } from "../publishing/session"

freshDatabase()

const NOW = at("2027-03-01", "09:00")
const pasted = (names: string) => ({
  names,
  answers: Object.fromEntries(readPastedNames(names).names.map(({ key }) => [key, "new"])),
})

test.each([
  ["published", "课桌式", "赵"],
  ["published", "回字形", "钱"],
  ["printed", "课桌式", "孙"],
  ["moved by hand", "回字形", "周"],
])("seats that were %s (%s) stay through a replacement and additions", async (how, layout, surname) => {
  const clerk = await makeUser(`${surname}小满`, "ADMINISTRATOR")
  const roomId = accepted(await addRoom(clerk, { venue: "机关", name: `${surname}厅`, layout, capacity: 30 })).id
  const names = pasted([..."春夏秋冬东南西北"].map((given) => `${surname}${given}生`).join("、"))
  const form = holdInput.parse({ title: "座谈会", day: "2027-03-15", from: "10:00", to: "11:00", roomId, ...names })
  const { meetingId, eventId } = accepted(await holdMeeting(clerk, form, NOW))
  expect((await loadSettledMeetings(eventId)).size).toBe(0)
  const leaving = await db().participation.findFirstOrThrow({ where: { person: { name: `${surname}秋生` } } })
  if (how === "published") accepted(await sendMeetingNotice(clerk, { meetingId }, NOW))
  else if (how === "printed")
    await db().printRecord.create({ data: { eventId, meetingId, kind: "seat-chart", userId: clerk.id, userName: "" } })
  else await db().$executeRaw`UPDATE "SeatAssignment" SET reason = NULL WHERE "participationId" = ${leaving.id}`
  const seats = async () => {
    const include = { participation: { include: { person: true } } }
    const rows = await db().seatAssignment.findMany({ where: { plan: { meetingId } }, include })
    return Object.fromEntries(rows.map(({ participation, seatId }) => [participation.person.name, seatId]))
  }
  const { [`${surname}秋生`]: freed, ...others } = await seats()

  const small = await smallMeetingFor(clerk, meetingId)
  const change = {
    ...pasted(`${surname}新民`),
    without: [leaving.personId],
    meetingId,
    revision: small.meeting.revision,
  }
  const input = correctInput.parse({ ...(await formOfMeeting(clerk, small)), ...change })
  expect(accepted(await correctMeeting(clerk, input, NOW)).people).toBe(how === "published" ? 2 : 0)
  expect(await seats()).toEqual({ ...others, [`${surname}新民`]: freed })

  for (const [name, category] of how === "published"
    ? [
        [`${surname}立群`, "DEPUTY"],
        [`${surname}立志`, "AUDITOR"],
      ]
    : []) {
    const details = { unit: "县财政局", wheelchair: true }
    const asked = changeInput.parse({ eventId, happened: { what: "joins", name, category, details } })
    accepted(await makeChange(clerk, asked, NOW))
    expect(await seats()).toMatchObject({ ...others, [`${surname}立群`]: expect.any(String) })
    expect(await db().participation.count({ where: { wheelchair: true, person: { name, unit: "县财政局" } } })).toBe(1)
  }
  if (how !== "published") return

  const before = await seats()
  const chair = await db().participation.findFirstOrThrow({ where: { eventId, rank: 1 } })
  const happened = { what: "leave", who: chair.id, scope: "event", reason: "住院", approvedBy: "李秋实" }
  const leave = changeInput.parse({ eventId, happened })
  const made = accepted(await makeChange(clerk, leave, NOW))
  expect(await seats()).not.toEqual(before)
  accepted(await undoAndReview(clerk, made, NOW))
  expect(await seats()).toEqual(before)
})

test("pasted names keep their order beside a body, behind or before its members", async () => {
  const clerk = await makeUser("吴小满", "ADMINISTRATOR")
  const { member } = await bodyWith(clerk, "常委会", "姓名,职务\n郑怀远,主任")
  const { shown } = await leaderOrderFor(clerk, NOW)
  accepted(await confirmLeaderOrder(clerk, { personIds: [member("郑怀远").personId], shown }, NOW))
  const { bodyId } = await bodyWith(clerk, "调研组", "姓名,性别\n丁一,男\n高峰,男", { kind: "list" })
  for (const [choice, expected] of [
    [{}, "郑怀远 丁一 高峰 欧阳明华"],
    [{ asListed: true }, "丁一 高峰 欧阳明华 郑怀远"],
    [{ asListed: true, pastedFirst: true }, "欧阳明华 郑怀远 高峰 丁一"],
  ] as const) {
    const who = { ...pasted("欧阳明华"), names: "欧阳明华、郑怀远、高峰", bodyId, ...choice }
    const form = holdInput.parse({
      title: "座谈会",
      day: "2027-03-15",
      from: "10:00",
      to: "11:00",
      roomId: "room",
      ...who,
    })
    const { people } = accepted(await invitedBy(clerk, form, form, db()))
    expect(people.map(({ name }) => name).join(" ")).toBe(expected)
  }
})

// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { stampOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { addMeal, lodge, move } from "../coverage/ground"
import { accepted, codeOf, NOW } from "../publishing/flow"
import { lateDesk, later, saidBy } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

const stamp = (at: Date | string): string => stampOf(new Date(at), "Asia/Shanghai").slice(8)

/** A session on the 13th and 14th with beds and meals, whose last meeting is on the 14th at 14:30. Everybody has been told by hand. */
async function catered() {
  const late = await lateDesk(async (session) => {
    await db().person.updateMany({ data: { email: "", sex: "MALE" } })
    await db().participation.updateMany({ data: { wheelchair: false } })
    await lodge(session)
    await move(session, session.debate, "2027-01-14", "14:30")
    await addMeal(session, "2027-01-13", "晚餐", "18:00")
    for (const day of ["2027-01-13", "2027-01-14"]) await addMeal(session, day, "早餐", "07:00", "lodged")
  })
  const { organiser, eventId, debate } = late.session
  await db().handMessage.updateMany({ data: { toldAt: NOW, how: "group" } })
  return {
    ...late,
    undo: (changeId: string) => undoAndReview(organiser, { eventId, changeId }, later(10)),
    async state() {
      const { event, meetings } = (await latestPublished(db(), eventId)).snapshot
      const { cancelled, startsAt } = meetings.find(({ id }) => id === debate)
      return {
        endsOn: event.endsOn,
        closing: cancelled ? "cancelled" : stamp(startsAt),
        departures: (await db().stay.findMany()).map(({ leavesOn }) => leavesOn),
        meals: (await db().sitting.findMany()).map(({ startsAt: at }) => stamp(at)).sort(),
      }
    },
    async groupTexts() {
      const matters = (await untoldFor(organiser, later(20), eventId)).matters.filter(({ open }) => open.length > 0)
      return Promise.all(matters.map(async (matter) => (await groupTextOf(matter))?.text))
    },
  }
}

const LONGER = ["13 07:00", "13 18:00", "14 07:00", "14 18:00", "15 07:00"]

test.each([
  ["2027-01-15", "", "", "15 14:30", LONGER, /会期延长一天.*代表团审议.*住宿顺延一晚.*房间不变.*照常安排/s],
  ["2027-01-15", "09:00", "", "15 09:00", LONGER, /会期延长一天.*9:00/s],
  ["2027-01-13", "", "", "13 14:30", ["13 07:00"], /会期缩短一天.*退房.*晚餐，现已取消/s],
  ["2027-01-13", "", "cancel", "cancelled", ["13 07:00"], /会期缩短一天.*代表团审议/s],
])(
  "ending on %s %s %s is one change with one group text, and is undone whole",
  async (day, from, fate, closing, meals, text) => {
    const { session, asked, confirm, undo, state, groupTexts } = await catered()
    const before = await state()
    const answers = { [`late-change:${session.debate}`]: fate }
    const { changeId, versionId } = accepted(await confirm(asked({ what: "days", day, from }, { answers })))
    expect(await groupTexts()).toEqual([])
    accepted(await confirmUrgent(session.checker, versionId, later(6)))
    expect(await state()).toEqual({ endsOn: day, closing, departures: Array(4).fill(day), meals })
    // The second matter is the news for the only member of staff, who needs no text for a group.
    expect(await groupTexts()).toEqual([expect.stringMatching(text), undefined])
    accepted(await confirmUrgent(session.checker, accepted(await undo(changeId)).versionId, later(11)))
    expect(await state()).toEqual(before)
    expect(await groupTexts()).toEqual([])
  },
)

test("a guest whose bed is taken on the added night is named, and keeps the old day", async () => {
  const { asked, desk, confirm, idOf } = await catered()
  const { roomId } = await db().stay.findFirstOrThrow()
  const nights = { arrivesOn: "2027-01-14", leavesOn: "2027-01-15" }
  await db().stay.create({ data: { participationId: idOf("周海燕"), roomId, bed: 1, sharesAs: "MALE", ...nights } })
  const input = asked({ what: "days", day: "2027-01-15" })
  const [, name] = /无法续住：(..)/.exec(saidBy((await desk(input)).lines, "lodging.departures").join())
  accepted(await confirm(input))
  const short = await db().stay.findMany({ where: { leavesOn: "2027-01-14" } })
  expect(short.map(({ participationId }) => participationId)).toEqual([idOf(name)])
})

test("an undo is refused after a further change of the last day", async () => {
  const { session, asked, confirm, undo } = await catered()
  const { changeId } = accepted(await confirm(asked({ what: "days", day: "2027-01-15" })))
  await db().event.update({ where: { id: session.eventId }, data: { endsOn: "2027-01-16" } })
  expect(codeOf(await undo(changeId))).toBe("days_changed_since")
})

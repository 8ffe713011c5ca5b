import { expect, test } from "vitest"
import { OPERATOR } from "@/lib/cli/account"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { attendancePaperInput } from "@/lib/day/attendance/schema/inputs"
import { printAttendance } from "@/lib/day/attendance/store/papers"
import { db } from "@/lib/platform/db"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "../publishing/flow"
import { at, smallSession } from "../publishing/session"

// Checks whose planted faults stand on facts that a query has to bring.

freshDatabase()

async function sentences(eventId: string, wanted: string): Promise<string[]> {
  const { event } = (await eventFor(OPERATOR, eventId)) as EventAccess
  const { findings } = await findingStream(event, db())
  return findings.filter(({ code }) => code === wanted).map(findingWords("zh-CN", event.zone).finding)
}

test("badges are compared with the list from their first print on, until they are printed again", async () => {
  const { eventId, organiser, people } = await smallSession("a")
  const input = attendancePaperInput.parse({ eventId, paper: "badges" })
  const print = async () => accepted(await printAttendance(organiser, input, { now: new Date(), locale: "en" }))
  const outdated = () => sentences(eventId, "badges_outdated")
  expect(await outdated()).toEqual([])
  await print()
  expect(await outdated()).toEqual([])
  await db().participation.update({ where: { id: people.王伟 }, data: { category: "OBSERVER" } })
  expect(await outdated()).toEqual(["王伟没有证件，或证件与名单不符"])
  await print()
  const { id: personId } = await db().person.create({ data: { name: "陆翔" } })
  await db().participation.create({ data: { eventId, personId, category: "STAFF" } })
  expect(await outdated()).toEqual(["陆翔没有证件，或证件与名单不符"])
})

test("late leave is reported, but not when it was refused or withdrawn", async () => {
  const { eventId, people } = await smallSession("b")
  const day = { from: at("2027-01-14", "00:00"), to: at("2027-01-14", "24:00") }
  const late = { ...day, answer: "LEAVE", saidAt: at("2027-01-12", "00:00"), saidById: "", saidByName: "" } as const
  await db().presence.createMany({
    data: [
      { ...late, participationId: people.王伟 ?? "", decision: "APPROVED", decidedByName: "主任" },
      { ...late, participationId: people.李龚 ?? "", decision: "PENDING", saidAt: at("2027-01-11", "23:59") },
      { ...late, participationId: people.张三 ?? "", decision: "REFUSED" },
      {
        ...late,
        participationId: people.赵四 ?? "",
        decision: "APPROVED",
        decidedByName: "主任",
        endedAt: late.saidAt,
      },
    ],
  })
  expect(await sentences(eventId, "leave_against_rules")).toEqual(["王伟未提前 3 天请假"])
})

test("an empty seat between two of a delegation is found in a stored plan", async () => {
  const { eventId, people } = await smallSession("c")
  const seatAt = (seatId: string) =>
    db().seatAssignment.updateMany({ where: { participationId: people.张三 }, data: { seatId } })
  await seatAt("0/1/1")
  expect(await sentences(eventId, "holes_in_block")).toEqual([])
  await seatAt("0/1/0")
  expect(await sentences(eventId, "holes_in_block")).toEqual(["第一次全体会议：代表团座位中间有空座，在张三旁边"])
})

import { expect, it, onTestFinished, vi } from "vitest"
import { writeDeath } from "@/lib/core/directory/store/deaths"
import { endMember } from "@/lib/core/directory/store/members"
import { eventFor } from "@/lib/core/events/queries/access"
import { currentRoll } from "@/lib/day/attendance/queries/roll"
import { doubtAbout } from "@/lib/day/attendance/rules/door"
import { rollLines } from "@/lib/day/attendance/rules/tally"
import { addMandateChange } from "@/lib/day/attendance/store/rules"
import { saveElectionInput } from "@/lib/day/votes/schema/election"
import { votePaperInput } from "@/lib/day/votes/schema/paper"
import { saveElection } from "@/lib/day/votes/store/election"
import { printVoting } from "@/lib/day/votes/store/papers"
import { accept } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { DEPUTIES, MORNING, onTheDay, openingDay } from "./day"

freshDatabase()

/** The opening day of a congress whose deputies are its members in the directory. */
async function congressDay() {
  const day = await openingDay()
  const { eventId, organiser } = day
  const places = await db().participation.findMany({ where: { eventId, category: "DEPUTY" } })
  const members = { create: places.map(({ personId }) => ({ personId })) }
  const keepers = { create: { userId: organiser.id } }
  const { id: bodyId } = await db().body.create({ data: { name: eventId, kind: "congress", members, keepers } })
  await db().event.update({ where: { id: eventId }, data: { bodyId } })
  const personIdOf = (name: string): string => places.find(({ id }) => id === day.idOf(name))?.personId ?? ""
  return {
    ...day,
    bodyId,
    personIdOf,
    async end(name: string, untilDay: string) {
      const member = await db().bodyMember.findFirstOrThrow({ where: { bodyId, personId: personIdOf(name) } })
      accepted(await endMember(organiser, { memberId: member.id, untilDay }))
    },
    die: (name: string, on: string) =>
      inTransaction(async (tx) => accept(await writeDeath(tx, organiser, { personId: personIdOf(name), name }, on))),
    /** 应到, and what the door says of each deputy about whom it has a doubt. */
    async door(now = MORNING) {
      const roll = (await currentRoll(day.ask, now))?.roll
      const lines = (roll ? rollLines(roll, []) : []).filter(({ person }) => DEPUTIES.includes(person.name))
      const doubts = lines.flatMap((line) => (doubtAbout(line) ? [[line.person.name, doubtAbout(line)]] : []))
      return { due: roll?.inOffice, ...Object.fromEntries(doubts) }
    },
  }
}

it("counts nobody whose mandate has ended in the directory, and names them at the door", async () => {
  const day = await congressDay()
  await day.end("王伟", "2027-01-13")
  expect(await day.door()).toEqual({ due: 4 })
  await day.end("赵四", "2027-01-11")
  expect(await day.door()).toEqual({ due: 3, 赵四: "outOfOffice" })
  await day.die("张三", "2027-01-12")
  const suspension = { eventId: day.eventId, day: "2027-01-12", time: "09:00", basis: "决定" }
  accepted(
    await addMandateChange(day.organiser, { ...suspension, participationId: day.idOf("李龚"), cause: "suspended" }),
  )
  expect(await day.door()).toEqual({ due: 2, 赵四: "outOfOffice", 张三: "outOfOffice", 李龚: "suspended" })
  await db().bodyMember.create({
    data: { bodyId: day.bodyId, personId: day.personIdOf("赵四"), fromDay: "2027-01-13" },
  })
  expect(await day.door(onTheDay("08:20"))).toEqual({ due: 3, 张三: "outOfOffice", 李龚: "suspended" })
})

it("warns before the day when the mandates that are left make no quorum", async () => {
  const day = await congressDay()
  const stopped = vi.spyOn(clock, "now").mockReturnValue(MORNING)
  onTestFinished(() => stopped.mockRestore())
  const atRisk = async () => {
    const { event } = (await eventFor(day.organiser, day.eventId)) ?? expect.unreachable()
    const { findings } = await findingStream(event)
    return findings.some(({ code }) => code === "quorum_at_risk")
  }
  const suspension = { eventId: day.eventId, day: "2027-01-02", time: "09:00", basis: "决定" }
  accepted(
    await addMandateChange(day.organiser, { ...suspension, participationId: day.idOf("李龚"), cause: "suspended" }),
  )
  expect(await atRisk()).toBe(false)
  for (const name of ["赵四", "张三"]) await day.end(name, "2027-01-11")
  expect(await atRisk()).toBe(true)
})

it("prints no former deputy as a candidate for a post of the congress, but does for another", async () => {
  const day = await congressDay()
  const print = async (post: string, colour: string) => {
    const posts = [{ id: post, office: "chief", round: "first", seats: 1, candidates: ["赵四"] }]
    const election = saveElectionInput.parse({ ...day.ask, electionId: null, title: post, colour, setup: { posts } })
    const { electionId: id } = accepted(await saveElection(day.organiser, election, MORNING))
    const paper = votePaperInput.parse({ eventId: day.eventId, meeting: day.ask.meetingId, id, paper: "ballot" })
    return printVoting(day.organiser, paper, { now: MORNING, locale: "zh-CN" })
  }
  await day.end("赵四", "2027-01-11")
  expect(await print("县人大常委会主任", "pink")).toMatchObject({
    refusal: { code: "candidates_out_of_office", names: "赵四" },
  })
  expect(codeOf(await print("县长", "blue"))).toBe("accepted")
})

it("keeps the figures of a closed meeting, whatever day the directory is given afterwards", async () => {
  const day = await congressDay()
  const later = onTheDay("18:00")
  await day.end("王伟", "2027-01-11")
  await day.enter(["李龚", "张三", "赵四"])
  accepted(await changeMeetingState(day.organiser, { ...day.ask, to: "closed", time: "10:30" }, onTheDay("10:40")))
  await day.die("张三", "2027-01-13")
  await day.end("赵四", "2027-01-01")
  expect(await day.door(later)).toEqual({ due: 3, 王伟: "outOfOffice" })
})

// @module-tag long
import { expect, test } from "vitest"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { visitMark } from "@/lib/logistics/visits/rules/approval"
import {
  addPeopleInput,
  createVisitInput,
  editGuestInput,
  letterInput,
  stopInput,
} from "@/lib/logistics/visits/schema/inputs"
import { askApproval, enterPaperApproval, withdrawApproval } from "@/lib/logistics/visits/store/approval"
import { saveLetter } from "@/lib/logistics/visits/store/letter"
import { addVisitPeople, removeVisitPerson, replaceGuest } from "@/lib/logistics/visits/store/people"
import { saveStop } from "@/lib/logistics/visits/store/programme"
import { createVisit } from "@/lib/logistics/visits/store/visit"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { JOBS } from "@/lib/workflows/nouns/answers/jobs"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { tellEverybody, waitingLines } from "@/tests/support/untold"
import { makeUser } from "@/tests/support/users"

freshDatabase({ forEachTest: true })
const now = new Date("2027-03-02T10:00+08:00")
const DAY = "2027-03-09"

/** An approved reception of one guest, with a talk that 王建国 attends and 李秀兰 does not. Nobody has a channel. */
async function reception() {
  const clerk = await makeUser("苏波", "CLERK")
  const fields = { kind: "reception", unit: "临江市人大", purpose: "考察", startsOn: DAY, endsOn: DAY }
  const { eventId } = accepted(await createVisit(clerk, createVisitInput.parse(fields), now))
  const visit = async () => (await visitFor(clerk, eventId, now)).visit
  const add = async (side: string, names: string) =>
    accepted(await addVisitPeople(clerk, addPeopleInput.parse({ eventId, side, names }), now))
  await add("guest", "顾明远 男 副主任")
  await add("host", "王建国 主任\n李秀兰 副主任")
  const host = (await visit()).hosts.find(({ name }) => name === "王建国")
  const saveTalk = async (from: string) => {
    const [{ id: stopId = undefined, revision = 0 } = {}] = (await visit()).stops
    const talk = { eventId, stopId, revision, title: "座谈", day: DAY, from, to: "11:00", attendeeIds: [host.id] }
    accepted(await saveStop(clerk, stopInput.parse(talk), now))
  }
  await saveTalk("09:00")
  const letter = { eventId, kind: "letter", number: "第12号", datedOn: "2027-03-01", guests: 2 }
  accepted(await saveLetter(clerk, letterInput.parse(letter), now))
  const toRing = async (): Promise<Record<string, string>> => {
    const lines = (await untoldFor(clerk, now)).matters.flatMap(({ open }) => open)
    return Object.fromEntries(lines.map(({ name, words }) => [name, words.lines.map(({ text }) => text).join()]))
  }
  expect(await toRing()).toEqual({})
  const approval = { seen: visitMark(await visit()), opinion: "", approverName: "陈主任", decidedOn: "2027-03-02" }
  accepted(await enterPaperApproval(clerk, { eventId, ...approval }, now))
  const remove = async (participationId = host.id) =>
    accepted(await removeVisitPerson(clerk, { eventId, participationId }, now))
  return { clerk, eventId, host, visit, add, saveTalk, toRing, remove }
}

const talk = (start: string, from: string) => expect.stringMatching(new RegExp(`^${start}：3月9日.*${from}.*座谈$`))

test("guests and hosts hear of their own stops, and nothing of a change that is taken back", async () => {
  const { saveTalk, toRing } = await reception()
  expect(await toRing()).toEqual({ 顾明远: talk("请您参加", "09:00"), 王建国: talk("请您参加", "09:00") })
  await tellEverybody(now)
  await saveTalk("10:00")
  expect(await toRing()).toEqual({ 顾明远: talk("日程改为", "10:00"), 王建国: talk("日程改为", "10:00") })
  await saveTalk("09:00")
  expect(await toRing()).toEqual({})
})

test("a removed host hears that the stop is off as they knew it, unless they are put back first", async () => {
  const { eventId, host, saveTalk, toRing, remove } = await reception()
  await tellEverybody(now)
  await saveTalk("10:00")
  await remove()
  expect((await toRing()).王建国).toEqual(talk("无须参加", "09:00"))
  const again = addPeopleInput.parse({ eventId, side: "host", personIds: [host.personId], everywhere: true })
  accepted(await addVisitPeople(await makeUser("管理员", "ADMINISTRATOR"), again, now))
  expect(JSON.stringify((await waitingLines(now)).map(({ words }) => words))).not.toContain("无须参加")
})

test("somebody who never heard of the visit is removed without a message or a trace", async () => {
  const { visit, toRing, remove } = await reception()
  await remove()
  expect(Object.keys(await toRing())).toEqual(["顾明远"])
  await remove((await visit()).visitors[0].id)
  expect(await toRing()).toEqual({})
  expect(await db().person.count({ where: { name: { in: ["王建国", "顾明远"] } } })).toBe(0)
})

test.each(["removed and rung", "replaced and never reached"])(
  "a guest who is %s is on the list to ring but in no directory, and is then deleted",
  async (fate) => {
    const { clerk, eventId, visit, toRing, remove } = await reception()
    await tellEverybody(now)
    const [{ id: participationId, personId }] = (await visit()).visitors
    const other = editGuestInput.parse({ eventId, participationId, name: "叶文清", sex: "", unit: "", post: "" })
    if (fate === "removed and rung") await remove(participationId)
    else accepted(await replaceGuest(clerk, other, now))
    expect((await toRing()).顾明远).toEqual(talk("无须参加", "09:00"))
    expect(await db().person.count({ where: { id: personId, AND: await joinablePersons(db(), THE_PROGRAM) } })).toBe(0)
    const isKeptAt = async (at: Date): Promise<boolean> => {
      for (const job of JOBS.visits) await job.run(at)
      return (await db().person.count({ where: { id: personId } })) > 0
    }
    expect(await isKeptAt(now)).toBe(true)
    if (fate === "removed and rung") await tellEverybody(now)
    expect(await isKeptAt(fate === "removed and rung" ? now : new Date(`${DAY}T11:01+08:00`))).toBe(false)
    expect(await db().auditEntry.count({ where: { action: "visit.guests_delete" } })).toBe(1)
  },
)

test("the programme stands while a larger party is approved anew, and falls with a withdrawn approval", async () => {
  const { clerk, eventId, add, saveTalk, toRing } = await reception()
  await add("guest", "叶文清 女 主任")
  await tellEverybody(now)
  const { id: approverId } = await makeUser("陈国平", "CHECKER")
  accepted(await askApproval(clerk, { eventId, approverId }, now))
  expect(await toRing()).toEqual({})
  await saveTalk("10:00")
  expect((await toRing()).王建国).toEqual(talk("日程改为", "10:00"))
  accepted(await withdrawApproval(clerk, { eventId }, now))
  expect((await toRing()).王建国).toEqual(talk("无须参加", "09:00"))
})

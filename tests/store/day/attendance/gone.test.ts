import { beforeAll, expect, onTestFinished, test, vi } from "vitest"
import { writeDeath } from "@/lib/core/directory/store/deaths"
import { eventFor } from "@/lib/core/events/queries/access"
import { goneAmong } from "@/lib/day/attendance/queries/gone"
import { setKeyLeader } from "@/lib/deputies/replies/store/key"
import { itemInput, moveInput } from "@/lib/follow-up/follow-up/schema/inputs"
import { moveItem, openItem } from "@/lib/follow-up/follow-up/store/items"
import type { UserActor } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { addPeopleInput, createVisitInput } from "@/lib/logistics/visits/schema/inputs"
import { addVisitPeople } from "@/lib/logistics/visits/store/people"
import { createVisit } from "@/lib/logistics/visits/store/visit"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { deputy, handed, on, rated, reply } from "@/tests/store/deputies/replies/office"
import { lateDesk, later } from "@/tests/store/workflows/late-change/desk"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let admin: UserActor
let congressId: string
beforeAll(async () => {
  admin = await makeUser("管理员", "ADMINISTRATOR")
  congressId = (await db().body.create({ data: { name: "县十九届人大", kind: "congress" } })).id
})

let phones = 0
const person = (name: string) => deputy(admin, name, `139000001${String(phones++).padStart(2, "0")}`)
async function member(name: string) {
  const made = await person(name)
  await db().bodyMember.create({ data: { bodyId: congressId, personId: made.personId, category: "DEPUTY" } })
  return made
}
type Somebody = { personId: string; name: string }
const end = ({ personId }: Somebody, untilDay: string) =>
  db().bodyMember.updateMany({ where: { bodyId: congressId, personId }, data: { untilDay } })
const die = (who: Somebody, day: string) => inTransaction(async (tx) => accept(await writeDeath(tx, admin, who, day)))
const waitingOn = async (day: string, code: string): Promise<string[]> =>
  (await waitingFor(admin, on(day), "zh-CN")).filter((item) => item.code === code).map(({ sentence }) => sentence)

test("gone are the dead and those without any mandate left, but not the re-elected or those who never had one", async () => {
  const resigned = await member("辞职者")
  const reelected = await member("连任者")
  const recalled = await member("被罢免者")
  const dead = await person("去世者")
  const all = [resigned, reelected, recalled, dead, await person("科员"), await member("在任者")]
  for (const who of [resigned, reelected]) await end(who, "2026-03-31")
  const members = { create: { personId: reelected.personId, category: "DEPUTY" as const, fromDay: "2026-04-01" } }
  await db().body.create({ data: { name: "县二十届人大", kind: "congress", members } })
  const days = { startsOn: "2026-04-02", endsOn: "2026-04-02" }
  const event = await db().event.create({ data: { title: "会议", shortTitle: "会议", bodyId: congressId, ...days } })
  const mandateChanges = { create: { cause: "recalled", at: on("2026-04-02"), basis: "决定" } }
  await db().participation.create({
    data: { eventId: event.id, personId: recalled.personId, category: "DEPUTY", mandateChanges },
  })
  await die(dead, "2026-04-03")
  const goneOn = async (day: string) => {
    const gone = await goneAmong(
      db(),
      all.map(({ personId }) => personId),
      on(day),
    )
    return all.filter(({ personId }) => gone.has(personId)).map(({ name }) => name)
  }
  expect(await goneOn("2026-03-31")).toEqual([])
  expect(await goneOn("2026-04-03")).toEqual(["辞职者", "被罢免者", "去世者"])
})

test("a deputy out of office is named at an event until their absence is entered", async () => {
  const late = await lateDesk()
  const { eventId, organiser } = late.session
  const stopped = vi.spyOn(clock, "now").mockReturnValue(later(6))
  onTestFinished(() => stopped.mockRestore())
  const named = async () => {
    const { event } = (await eventFor(organiser, eventId)) ?? expect.unreachable()
    const { findings } = await findingStream(event)
    return JSON.stringify(findings.filter(({ code }) => code === "out_of_office_on_list"))
  }
  expect(await named()).toBe("[]")
  const who = late.idOf("赵四")
  await db().mandateChange.create({ data: { participationId: who, cause: "resigned", at: later(1), basis: "决定" } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  expect(await named()).toContain("赵四")
  accepted(await late.confirm(late.asked({ what: "leave", who, scope: "event", reason: "辞职", approvedBy: "主任" })))
  expect(await named()).toBe("[]")
})

test("the supervisor is asked about an item whose owner has lost the mandate or whose helper has died, until they answer", async () => {
  const owner = await member("责任人")
  const helper = await person("协办人")
  const open = async (title: string, ownerId: string) => {
    const fields = { title, sourceKind: "instruction", unit: "县水利局", supervisorId: admin.id, deadline: "6个月" }
    accepted(await openItem(admin, itemInput.parse({ ...fields, ownerId }), on("2026-05-06")))
    return (await db().followUpItem.findFirstOrThrow({ where: { title } })).id
  }
  const itemId = await open("修渠", owner.personId)
  const helped = await open("修路", (await person("在岗者")).personId)
  await db().followUpHelper.create({ data: { itemId: helped, personId: helper.personId, fromOn: "2026-05-06" } })
  expect(await waitingOn("2026-05-20", "follow_up_personGone")).toEqual([])
  await end(owner, "2026-05-10")
  await die(helper, "2026-05-11")
  expect(await waitingOn("2026-05-20", "follow_up_personGone")).toEqual([
    "“修渠”的责任人或协办人已去世或不再担任代表，请确认是否改派",
    "“修路”的责任人或协办人已去世或不再担任代表，请确认是否改派",
  ])
  accepted(
    await moveItem(
      admin,
      moveInput.parse({ kind: "progress", text: "仍由其负责", evidence: "电话记录", itemId }),
      on("2026-05-21"),
    ),
  )
  expect(await waitingOn("2026-05-21", "follow_up_personGone")).toEqual([expect.stringContaining("修路")])
})

test("the desk is asked for another leader of a key suggestion, and for a co-signer's rating in place of a dead deputy's", async () => {
  const first = await member("领衔代表")
  const leader = await member("督办领导")
  const unit = { name: "县交通局", part: "alone" } as const
  const [shared] = await handed(admin, [first, await member("联名代表")], unit)
  const [alone] = await handed(admin, [first], unit)
  accepted(await setKeyLeader(admin, { assignmentId: shared, leaderIds: [leader.personId] }, on("2026-03-11")))
  for (const id of [shared, alone]) accepted(await reply(admin, id, "2026-04-01"))
  const asked = async () => ({
    unrated: await waitingOn("2026-08-03", "replies_unrated"),
    signer: await waitingOn("2026-08-03", "reply_signer_dead"),
    leader: await waitingOn("2026-08-03", "key_leader_gone"),
  })
  expect(await asked()).toEqual({ unrated: [expect.stringContaining("2 件")], signer: [], leader: [] })
  await die(first, "2026-04-10")
  await end(leader, "2026-04-10")
  expect(await asked()).toEqual({
    unrated: [],
    signer: [expect.stringContaining("请征求联名代表的意见")],
    leader: [expect.stringContaining("督办领导已去世或不再担任代表")],
  })
  accepted(await rated(admin, shared, "2026-08-03"))
  expect(await asked()).toEqual({ unrated: [], signer: [], leader: [] })
})

test("a visit names a deputy who has lost the mandate and a host who has died, but no host who was a deputy long ago", async () => {
  const now = on("2027-03-02")
  const fields = { kind: "inspection", unit: "县水利局", purpose: "视察", startsOn: "2027-03-10", endsOn: "2027-03-10" }
  const { eventId } = accepted(await createVisit(admin, createVisitInput.parse(fields), now))
  const inspector = await member("视察代表")
  const host = await person("陪同人员")
  const former = await member("往届代表")
  for (const [side, people] of [
    ["deputy", [inspector]],
    ["host", [host, former]],
  ] as const) {
    const personIds = people.map(({ personId }) => personId)
    accepted(await addVisitPeople(admin, addPeopleInput.parse({ eventId, side, personIds }), now))
  }
  const named = async (at: Date = now) => {
    const { findings } = (await visitFor(admin, eventId, at)) ?? expect.unreachable()
    return findings.filter(({ code }) => code === "visit_person_gone").map(({ subject }) => subject)
  }
  await end(former, "2021-12-31")
  expect(await named()).toEqual([])
  await end(inspector, "2027-03-09")
  await die(host, "2027-03-01")
  expect(await named()).toEqual(["视察代表", "陪同人员"])
  expect(await named(on("2027-03-11"))).toEqual([])
})

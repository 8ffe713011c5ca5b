// @module-tag long
import { expect, test } from "vitest"
import { ownReplyInput } from "@/lib/core/guest-list/schema"
import { withdrawLeave } from "@/lib/core/leave/store/request"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { answerReplyForm, replyPageFor } from "@/lib/workflows/personal-page/store/reply"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { conference, NOW } from "./conference"

freshDatabase({ forEachTest: true })

const GUEST = { guests: [{ name: "Sam Hill", answers: {}, diet: "" }] }
const minutesLater = (minutes) => new Date(NOW.getTime() + minutes * 60_000)

/** Ann and Tom have the two places. Eve with her guest, and then Ida, wait. Liam has not replied. */
async function fullEvent() {
  const forum = await conference()
  await forum.addProgramme()
  const names = ["Ann Young", "Tom Reed", "Eve Hill", "Ida Moss", "Liam Hart"]
  accepted(await forum.addPeople(`Name,Email\n${names.map((name, at) => `${name},p${at}@example.org`).join("\n")}`))
  await forum.publish()
  await forum.openForm({ places: 2 })
  for (const [at, name] of names.slice(0, 4).entries())
    accepted(await forum.answer(name, name === "Eve Hill" ? GUEST : {}, minutesLater(at)))
  const withReply = async (reply) =>
    Object.entries(await forum.table())
      .flatMap(([name, { Reply }]) => (Reply === reply ? name : []))
      .sort()
  const told = async () =>
    (await db().handMessage.findMany({ where: { kind: "place" }, select: { participationId: true } })).map(
      ({ participationId }) => participationId,
    )
  return { ...forum, withReply, told }
}

test("beyond the limit a party waits, and nothing is planned for it", async () => {
  const { withReply, schedule, delegateOf, list } = await fullEvent()
  expect(await withReply("Coming")).toEqual(["Ann Young", "Tom Reed"])
  expect(await withReply("Waiting list")).toEqual(["Eve Hill", "Ida Moss", "Sam Hill"])
  expect((await list()).totals[0].lines).toMatchObject([{ count: 2, places: 2, waiting: 3 }])
  expect(await replyPageFor(await delegateOf("Ida Moss"), NOW)).toMatchObject({ position: 2 })
  expect(await schedule("Ida Moss")).toEqual([])
})

const WAYS = {
  "a no on the form": ({ answer }) => answer("Ann Young", { reply: "DECLINED" }),
  "a no in the table": ({ setCell }) => setCell("Ann Young", "reply", "DECLINED"),
  "a withdrawn yes": ({ setCell }) => setCell("Ann Young", "reply", "NONE"),
  "a removal": async ({ actor, eventId, idOf }) =>
    editPlan(deleteParticipants)(actor, { eventId, ids: [await idOf("Ann Young")] }),
  "a higher limit": async ({ openForm }) => ({ ok: true, value: await openForm({ places: 3 }) }),
}

test.each(Object.keys(WAYS))(
  "a place that is freed by %s goes to the first party that fits, which is told",
  async (way) => {
    const forum = await fullEvent()
    accepted(await WAYS[way](forum))
    expect(await forum.withReply("Waiting list")).toEqual(["Eve Hill", "Sam Hill"])
    expect(await forum.told()).toEqual([await forum.idOf("Ida Moss")])
    expect(await forum.schedule("Ida Moss")).toContain("Keynote")
  },
)

test("a party gets its places together, before a later one", async () => {
  const { openForm, withReply } = await fullEvent()
  await openForm({ places: 4 })
  expect(await withReply("Coming")).toEqual(["Ann Young", "Eve Hill", "Sam Hill", "Tom Reed"])
  await openForm()
  expect(await withReply("Waiting list")).toEqual([])
})

test("saving again keeps the position, and a no leaves the waiting list", async () => {
  const { answer, delegateOf, withReply, told } = await fullEvent()
  accepted(await answer("Liam Hart", {}, minutesLater(10)))
  accepted(await answer("Ida Moss", { diet: "vegan" }, minutesLater(11)))
  expect(await replyPageFor(await delegateOf("Ida Moss"), NOW)).toMatchObject({ position: 2 })
  for (const name of ["Ida Moss", "Liam Hart", "Ann Young"]) accepted(await answer(name, { reply: "DECLINED" }))
  expect([await withReply("Coming"), await told()]).toEqual([["Tom Reed"], []])
})

test("no other form takes an attendee past the limit, but the organiser can", async () => {
  const { answer, delegateOf, setCell, withReply, told, idOf } = await fullEvent()
  const ida = await delegateOf("Ida Moss")
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId: ida.participationId } })
  const refused = { ok: false, refusal: { code: "event_full" } }
  expect(await editPlan(withdrawLeave)(ida, id, NOW)).toEqual(refused)
  expect(await answer("Ann Young", GUEST)).toMatchObject({ refusal: { code: "no_place_for_guest" } })
  accepted(await setCell("Eve Hill", "reply", "COMING"))
  expect(await told()).toEqual([await idOf("Eve Hill")])
  accepted(await answer("Ann Young", { diet: "vegan" }))
  expect(await withReply("Coming")).toEqual(["Ann Young", "Eve Hill", "Sam Hill", "Tom Reed"])
})

test("of 60 people who ask for 25 places at once, exactly 25 get one", async () => {
  const forum = await conference()
  const names = Array.from(
    { length: 60 },
    (_, at) => `Guest ${String.fromCharCode(65 + (at % 26), 97 + Math.floor(at / 26))}son`,
  )
  accepted(await forum.addPeople(`Name,Email\n${names.map((name, at) => `${name},p${at}@example.org`).join("\n")}`))
  await forum.openForm({ places: 25 })
  const people = []
  for (const name of names) people.push(await forum.delegateOf(name))
  const reply = ownReplyInput.parse({ reply: "COMING", answers: {}, guests: [], diet: "", accessNeeds: "" })
  for (const outcome of await Promise.all(people.map((who) => editPlan(answerReplyForm)(who, reply, NOW))))
    accepted(outcome)
  expect((await forum.list()).replies).toEqual([
    { reply: "COMING", count: 25 },
    { reply: "WAITING", count: 35 },
  ])
})

test("a speaker never waits", async () => {
  const { answer, idOf, withReply } = await fullEvent()
  await db().participation.update({ where: { id: await idOf("Liam Hart") }, data: { category: "SPEAKER" } })
  accepted(await answer("Liam Hart", {}))
  expect(await withReply("Coming")).toContain("Liam Hart")
})

test("the first version invites nobody who waits or has declined, and asks only those who have not replied", async () => {
  const { addProgramme, addPeople, openForm, answer, publish } = await conference()
  await addProgramme()
  accepted(
    await addPeople(
      "Name,Email\nAnn Young,ann@example.org\nTom Reed,tom@example.org\nEve Hill,eve@example.org\nIda Moss,ida@example.org",
    ),
  )
  await openForm({ places: 1 })
  for (const name of ["Ann Young", "Tom Reed"]) accepted(await answer(name, {}))
  accepted(await answer("Eve Hill", { reply: "DECLINED" }))
  await publish()
  const mails = (await db().outboxMessage.findMany()).map(({ payload: { to, text } }) => [to, /Please RSVP/.test(text)])
  expect(Object.fromEntries(mails)).toEqual({ "ann@example.org": false, "ida@example.org": true })
})

test("a guest who came only to the dinner frees a place when their host stops dining", async () => {
  const { addProgramme, addPeople, openForm, answer, publish, table } = await conference()
  await addProgramme()
  accepted(
    await addPeople(
      "Name,Email,RSVP,Dinner,Dinner guest\nAnn Young,ann@example.org,Yes,Yes,Sam Young\nTom Reed,tom@example.org,,No,",
    ),
  )
  await publish()
  const { guestsAtId } = await db().replyForm.findFirstOrThrow()
  await db().question.updateMany({ data: { isAsked: true } })
  await openForm({ places: 2, guestsAtId })
  const { id } = await db().participation.findFirstOrThrow({ where: { guestOfId: { not: null } } })
  const dines = (Dinner) =>
    answer("Ann Young", { answers: { Dinner }, guests: [{ id, name: "Sam Young", answers: {}, diet: "" }] })
  accepted(await answer("Tom Reed", { answers: { Dinner: "no" } }))
  expect(await answer("Tom Reed", { answers: { Dinner: "no" }, ...GUEST })).toMatchObject({
    refusal: { code: "guest_needs_host" },
  })
  accepted(await dines("no"))
  expect(await table()).toMatchObject({ "Sam Young": { Reply: "Declined" }, "Tom Reed": { Reply: "Coming" } })
  expect(await dines("yes")).toMatchObject({ refusal: { code: "no_place_for_guest" } })
})

// @module-tag long
import { expect, test } from "vitest"
import { loadMeals } from "@/lib/core/guest-list/queries/meals"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { ownReplyInput } from "@/lib/core/guest-list/schema"
import { invitePeople } from "@/lib/core/guest-list/store/form"
import { deleteQuestion, saveQuestion } from "@/lib/core/guest-list/store/questions"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { db } from "@/lib/platform/db"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { answerReplyForm, replyPageFor } from "@/lib/workflows/personal-page/store/reply"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { conference, FRIDAY, NOW, THURSDAY } from "./conference"

freshDatabase({ forEachTest: true })

const PEOPLE = `Name,Email,Workshop,Dinner,Main course
Ann Young,ann@example.org,Maps,Yes,Beef
Tom Reed,tom@example.org,Maps,Yes,Salmon
Eve Hill,eve@example.org,Maps,No,
Ida Moss,ida@example.org,Maps,Yes,Beef
Liam Hart,liam@example.org,Coins,No,`

/** Maps has two places, for which Eve and then Ida wait. */
async function published() {
  const forum = await conference()
  await forum.addProgramme(2)
  accepted(await forum.addPeople(PEOPLE))
  accepted(await seatEverybody(forum.actor, { eventId: forum.eventId }))
  await forum.publish()
  await forum.openForm()
  const toldOfPlaces = () =>
    db().$queryRaw`
    SELECT person.name || ': ' || (message.words #>> '{lines,0,text}') AS line FROM "HandMessage" message
    JOIN "Participation" place ON place.id = message."participationId" JOIN "Person" person ON person.id = place."personId"
    WHERE message.kind = 'place' ORDER BY message.key`.then((rows) => rows.map(({ line }) => line))
  return { ...forum, toldOfPlaces }
}

test("an answer reaches the phone at once, and leaves nothing to publish", async () => {
  const { answer, schedule, unpublished } = await published()
  accepted(await answer("Liam Hart", { days: [FRIDAY], answers: { Workshop: "Coins", Dinner: "no" } }))
  expect(await schedule("Liam Hart")).toEqual(["Closing plenary"])
  accepted(await answer("Eve Hill", { answers: { Workshop: "Coins", Dinner: "no" } }))
  expect(await schedule("Eve Hill")).toEqual(["Keynote", "Coins", "Panel", "Closing plenary"])
  expect(await unpublished()).toEqual([])
  expect(await db().planVersion.count()).toBe(1)
})

test("somebody who stops dining loses the seat, and somebody who starts gets one with the next version", async () => {
  const { setCell, idOf, unpublished } = await published()
  const seats = async (name) => db().seatAssignment.count({ where: { participationId: await idOf(name) } })
  accepted(await setCell("Tom Reed", "Dinner", "no"))
  expect([await seats("Tom Reed"), await unpublished()]).toEqual([0, []])
  accepted(await setCell("Eve Hill", "Dinner", "yes"))
  expect([await seats("Eve Hill"), await unpublished()]).toEqual([1, ["seats"]])
})

const WAYS = {
  "another choice": ({ answer }) => answer("Ann Young", { answers: { Workshop: "Coins" } }),
  "a no on the form": ({ answer }) => answer("Ann Young", { reply: "DECLINED" }),
  "a no in the table": ({ setCell }) => setCell("Ann Young", "reply", "DECLINED"),
  "a no as leave": async ({ delegateOf }) =>
    editPlan(askLeave)(await delegateOf("Ann Young"), { scope: { part: "event" }, reason: "" }, 1, NOW),
  "leave from its day": async ({ delegateOf }) =>
    editPlan(askLeave)(await delegateOf("Ann Young"), { scope: { part: "day", day: THURSDAY }, reason: "" }, 1, NOW),
  "giving up the day": ({ setCell }) => setCell("Ann Young", "days", FRIDAY),
  "an emptied cell": ({ addPeople }) => addPeople(PEOPLE.replace("ann@example.org,Maps", "ann@example.org,")),
  "a removal": async ({ actor, eventId, idOf }) =>
    editPlan(deleteParticipants)(actor, { eventId, ids: [await idOf("Ann Young")] }),
}

test.each(Object.keys(WAYS))("a place that is freed by %s goes to the first who waits, who is told", async (way) => {
  const forum = await published()
  accepted(await WAYS[way](forum))
  expect(await forum.table()).toMatchObject({
    "Eve Hill": { Workshop: "Maps" },
    "Ida Moss": { Workshop: "Maps (waiting, no. 1)" },
  })
  expect(await forum.schedule("Eve Hill")).toContain("Maps")
  expect(await forum.toldOfPlaces()).toEqual(["Eve Hill: You now have a place in “Maps”."])
})

test("neither an undo nor a return takes a place from whoever has been told of it", async () => {
  const { setCell, undo, table, answer } = await published()
  accepted(await setCell("Ann Young", "Workshop", "Coins"))
  accepted(await undo())
  expect(await table()).toMatchObject({
    "Ann Young": { Workshop: "Maps (waiting, no. 1)" },
    "Eve Hill": { Workshop: "Maps" },
  })
  accepted(await answer("Tom Reed", { reply: "DECLINED" }))
  accepted(await answer("Tom Reed", { answers: { Workshop: "Maps" } }))
  expect(await table()).toMatchObject({
    "Ann Young": { Workshop: "Maps" },
    "Tom Reed": { Workshop: "Maps (waiting, no. 1)" },
  })
})

test("a changed limit moves the waiting list, and tells those whom it moves", async () => {
  const { actor, eventId, toldOfPlaces, schedule, unpublished } = await published()
  const [{ options, ...question }] = await loadQuestions(db(), eventId)
  const limitTo = (places) => {
    const given = options.map(({ sessions, ...option }) => ({
      ...option,
      meetingIds: sessions.map(({ id }) => id),
      places: option.label === "Maps" ? places : null,
    }))
    return editPlan(saveQuestion)(actor, { ...question, eventId, options: given }, NOW)
  }
  accepted(await limitTo(1))
  expect(await toldOfPlaces()).toEqual(["Tom Reed: “Maps” is full. You are on its waiting list."])
  expect(await schedule("Tom Reed")).not.toContain("Maps")
  accepted(await limitTo(null))
  expect(await schedule("Ida Moss")).toContain("Maps")
  expect(await unpublished()).toEqual([])
})

test("a guest follows their host by whichever way the host answers, and leaves with them", async () => {
  const { actor, eventId, answer, table, byIds, delegateOf, idOf, setCell } = await published()
  const guests = [{ name: "", diet: "No nuts", answers: await byIds({ "Main course": "Salmon" }) }]
  accepted(await answer("Ann Young", { answers: { Dinner: "yes" }, guests }))
  expect((await table())["Guest of Ann Young"]).toMatchObject({
    Reply: "Coming",
    Dinner: "Yes",
    "Main course": "Salmon",
    "Seat · Dinner": expect.any(String),
  })
  const guestId = await idOf("Guest of Ann Young")
  accepted(await setCell("Ann Young", "guests", "Alex Young"))
  expect(await idOf("Alex Young")).toBe(guestId)
  const ann = await delegateOf("Ann Young")
  accepted(await editPlan(askLeave)(ann, { scope: { part: "event" }, reason: "" }, 1, NOW))
  const away = () =>
    db().presence.findMany({
      where: { answer: "LEAVE", decision: "APPROVED", endedAt: null },
      orderBy: { participationId: "asc" },
    })
  expect((await away()).map(({ participationId }) => participationId)).toEqual([ann.participationId, guestId])
  accepted(await editPlan(withdrawLeave)(ann, (await away())[0].id, NOW))
  expect(await away()).toEqual([])
  expect(accepted(await editPlan(deleteParticipants)(actor, { eventId, ids: [ann.participationId] }))).toEqual({
    removed: 2,
  })
  expect(await db().person.count({ where: { name: "Alex Young" } })).toBe(0)
})

test("the form refuses answers after its last day, too many guests, and another's guest", { tags: "ci" }, async () => {
  const { answer, openForm, idOf } = await published()
  await openForm({ lastDay: "2027-01-05" })
  const guest = { name: "Al", diet: "", answers: {} }
  const codeOf = async (outcome) => (await outcome).refusal?.code
  expect(await codeOf(answer("Ann Young", {}, new Date("2027-01-06T00:00:00Z")))).toBe("reply_form_closed")
  expect(await codeOf(answer("Ann Young", { guests: [guest, guest] }))).toBe("party_too_large")
  expect(await codeOf(answer("Ann Young", { guests: [{ ...guest, id: await idOf("Tom Reed") }] }))).toBe(
    "no_such_person",
  )
  expect(await codeOf(answer("Ann Young", { days: [] }))).toBe("reply_needs_day")
})

test("people are invited before there is a version, and can choose only published sessions", async () => {
  const { actor, eventId, addPeople, addProgramme, openForm, setCell, delegateOf, publish } = await conference()
  await addProgramme()
  accepted(await addPeople(PEOPLE))
  accepted(await setCell("Ann Young", "reply", "NONE"))
  await openForm()
  expect(accepted(await invitePeople(actor, { eventId, body: "Do come.", toAll: false }, NOW))).toEqual({
    sent: 1,
    toCall: 1,
  })
  const asked = async () => (await replyPageFor(await delegateOf("Ann Young"), NOW)).questions.map(({ label }) => label)
  expect(await asked()).toEqual(["Main course"])
  await publish()
  expect(await asked()).toEqual(["Workshop", "Dinner", "Main course"])
})

test("a deleted question comes back with its answers", async () => {
  const { actor, eventId, table, undo } = await published()
  const before = await table()
  const { id } = (await loadQuestions(db(), eventId)).at(-1)
  accepted(await editPlan(deleteQuestion)(actor, { eventId, id }, NOW))
  expect((await table())["Ann Young"]).not.toHaveProperty("Main course")
  accepted(await undo())
  expect(await table()).toEqual(before)
})

test("door staff see days, sessions and seats, but no replies and no meals", { tags: "ci" }, async () => {
  const { eventId, list } = await published()
  const door = await makeUser("door", "DOOR")
  await db().eventMember.create({ data: { eventId, userId: door.id } })
  const seen = await list(door)
  expect(seen.added.map(({ label }) => label)).toEqual([
    "Days",
    "Workshop",
    "Dinner",
    "Guests",
    "Guest of",
    "Partner",
    "Seat · Dinner",
  ])
  expect(JSON.stringify(seen)).not.toMatch(/Beef|Salmon|example.org/)
})

test("200 people who ask for 25 places at once get exactly 25", async () => {
  const { addPeople, addProgramme, publish, openForm, delegateOf, byIds, setCell, eventId } = await conference()
  const letters = (number) => String(number).replace(/\d/g, (digit) => "aeioubcdfg"[digit])
  const names = Array.from({ length: 200 }, (_, at) => `Pat Lee${letters(at + 100)}`)
  await addProgramme(25)
  accepted(
    await addPeople(
      ["Name,Email,Workshop", ...names.map((name, at) => `${name},p${at}@example.org,${at === 0 ? "Maps" : ""}`)].join(
        "\n",
      ),
    ),
  )
  accepted(await setCell(names[0], "Workshop", []))
  await publish()
  await openForm()
  const delegates = []
  for (const name of names) delegates.push(await delegateOf(name))
  const reply = ownReplyInput.parse({
    reply: "COMING",
    guests: [],
    diet: "",
    accessNeeds: "",
    answers: await byIds({ Workshop: "Maps" }),
  })
  const outcomes = await Promise.all(delegates.map((delegate) => editPlan(answerReplyForm)(delegate, reply, NOW)))
  expect(outcomes.filter(({ ok }) => !ok)).toEqual([])
  const counts = await db().questionAnswer.groupBy({ by: ["isWaiting"], _count: true, orderBy: { isWaiting: "asc" } })
  expect(counts.map(({ _count }) => _count)).toEqual([25, 175])
  expect(
    (await latestPublished(db(), eventId)).snapshot.meetings.find(({ title }) => title === "Maps").attend,
  ).toHaveLength(25)
})

test("a dish counts only for somebody at its meal, and only on that meal's list", async () => {
  const { eventId, setCell, list, table } = await published()
  accepted(await setCell("Tom Reed", "Dinner", "no"))
  accepted(await setCell("Eve Hill", "Dinner", "yes"))
  const { lines } = (await list()).totals.find(({ title }) => title === "Main course")
  expect(lines.map(({ label, count }) => `${label} ${count}`)).toEqual(["Beef 2", "Salmon 0", "Not chosen 1"])
  expect((await table())["Tom Reed"]["Main course"]).toBe("Salmon (not dining)")
  const mealsAt = async (title) =>
    (await loadMeals(db(), eventId, (await db().meeting.findFirstOrThrow({ where: { title } })).id)).size
  expect([await mealsAt("Dinner"), await mealsAt("Panel")]).toEqual([3, 0])
})

test("an attendee cannot choose a session on a day on which they do not come", async () => {
  const { answer } = await published()
  expect(await answer("Ann Young", { days: [FRIDAY], answers: { Workshop: "Coins" } })).toEqual({
    ok: false,
    refusal: { code: "choice_on_other_day", option: "Coins" },
  })
})

test("apologies for the dinner show in the table, and take the dish out of the totals", async () => {
  const { delegateOf, list, table } = await published()
  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { title: "Dinner" } })
  accepted(
    await editPlan(askLeave)(
      await delegateOf("Tom Reed"),
      { scope: { part: "meeting", meetingId }, reason: "" },
      1,
      NOW,
    ),
  )
  expect((await table())["Tom Reed"]).toMatchObject({
    Dinner: "Yes (sent apologies)",
    "Main course": "Salmon (not dining)",
  })
  expect((await list()).totals.slice(-2).map(({ lines }) => lines.map(({ count }) => count))).toEqual([[2], [2, 0]])
})

test("somebody whom the organiser puts on a waiting list is told, and so is who waits at the first version", async () => {
  const { setCell, toldOfPlaces } = await published()
  const first = await db().outboxMessage.findMany()
  expect(
    first.flatMap(({ payload: { to, text } }) => (text.includes("waiting list for “Maps”") ? to : [])).sort(),
  ).toEqual(["eve@example.org", "ida@example.org"])
  accepted(await setCell("Liam Hart", "Workshop", "Maps"))
  expect(await toldOfPlaces()).toEqual([
    "Liam Hart: “Maps” is full. You are on its waiting list, and the place in “Coins” is kept until then.",
  ])
})

test("after the undo of a no, somebody whose place has gone is told, and somebody who has it again is not", async () => {
  const { setCell, undo, toldOfPlaces } = await published()
  for (const name of ["Ann Young", "Liam Hart"]) {
    accepted(await setCell(name, "reply", "DECLINED"))
    accepted(await undo())
  }
  expect((await toldOfPlaces()).sort()).toEqual([
    "Ann Young: “Maps” is full. You are on its waiting list.",
    "Eve Hill: You now have a place in “Maps”.",
  ])
})

// @module-tag long
import { expect, test } from "vitest"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { sessionPeople } from "@/lib/core/meetings/rules/session-people"
import { createMeetingInput, updateMeetingInput } from "@/lib/core/meetings/schema"
import { setAgenda } from "@/lib/core/meetings/store/agenda"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { participantInput } from "@/lib/core/people/schema"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { bulkUpdate, createParticipant } from "@/lib/core/people/store/edit"
import { asWearers } from "@/lib/day/attendance/rules/badges"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { diffItineraries } from "@/lib/session/itineraries/rules/diff"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { speechesAt } from "@/lib/session/itineraries/rules/speeches"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { planParts } from "@/lib/workflows/handbook/rules/parts"
import { changeSentences } from "@/lib/workflows/publishing/rules/change-sentences"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { switchOn } from "@/tests/store/core/channels/sending"
import { conference, FRIDAY, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { waitingLines } from "@/tests/support/untold"

freshDatabase({ forEachTest: true })

const PEOPLE = "Name,Email\nAnn Lee,ann@example.test\nBob Ray,bob@example.test"

async function setUp() {
  const forum = await conference()
  const { actor, eventId } = forum
  accepted(await forum.addPeople(PEOPLE))
  const session = async (title) => (await meetingPlansOf(eventId)).find((meeting) => meeting.title === title)
  const fields = (given) => ({
    eventId,
    title: "Maps",
    kind: "OTHER",
    day: THURSDAY,
    from: "09:00",
    to: "10:00",
    ...given,
  })
  return {
    ...forum,
    session,
    create: async (given) => accepted(await editPlan(createMeeting)(actor, createMeetingInput.parse(fields(given)))),
    async update(given) {
      const { id: meetingId, revision } = await session("Maps")
      return editPlan(updateMeeting)(actor, updateMeetingInput.parse({ ...fields(given), meetingId, revision }))
    },
    async agenda(...speakers) {
      const { id: meetingId, revision } = await session("Maps")
      const items = speakers.map((speaker, at) => ({ title: `Item ${at + 1}`, minutes: null, speaker }))
      accepted(await editPlan(setAgenda)(actor, { eventId, meetingId, revision, items }))
    },
    importProgramme: async (text) =>
      accepted(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(text), "p.csv")),
    names: async () => (await participantsOf(eventId)).map(({ name }) => name).sort(),
    async billed(title = "Maps") {
      const people = await participantsOf(eventId)
      return sessionPeople(await session(title), (id) => people.find((person) => person.id === id)?.name).map(
        ({ id, name, billing }) => `${billing} ${name}${id ? "" : " (text)"}`,
      )
    },
    async turn(redo = false) {
      const { id } = await db().step.findFirstOrThrow({ where: { eventId, area: "meetings" }, orderBy: { id: "desc" } })
      accepted(await editPlan(undoOrRedo)(actor, { eventId, stepId: String(id), redo }))
    },
  }
}

test.each([
  ["Dr Ann Lee", ["Ann Lee"], []],
  ["Ann Lee and Bob Ray", ["Ann Lee", "Bob Ray"], []],
  ["Lee, Ann", ["Ann Lee"], []],
  ["Bob Ray; Cy Marsh (Tate)", ["Bob Ray", "Cy Marsh"], ["Cy Marsh"]],
  ["The Programme Committee", [], []],
])("an agenda that names %s tells them of their item", async (text, told, added) => {
  const forum = await setUp()
  await forum.create({ scopeText: "Everyone" })
  await forum.agenda(text)
  expect(await forum.names()).toEqual(["Ann Lee", "Bob Ray", ...added])
  await forum.publish()
  const { snapshot } = await latestPublished(db(), forum.eventId)
  const speaking = [...speechesAt(snapshot.meetings[0], snapshot).keys()]
  expect(speaking.map((id) => snapshot.people.find((person) => person.id === id).name).sort()).toEqual(told)
  for (const name of told) expect(await forum.schedule(name)).toEqual(["Maps"])
  expect(await forum.unpublished()).toEqual([])
})

test("a new speaker waits to be told, and is at no other session but that day's meal", async () => {
  const forum = await setUp()
  await forum.create({
    newPeople: [
      { name: "Cy Marsh", billing: "SPEAKER" },
      { name: "Di Park", billing: "MODERATOR" },
    ],
  })
  await forum.create({ title: "Dinner", kind: "MEAL", from: "19:00", to: "21:00", scopeText: "Everyone" })
  await forum.create({ title: "Posters", day: FRIDAY })
  expect(await forum.billed()).toEqual(["SPEAKER Cy Marsh", "MODERATOR Di Park"])
  await forum.publish()
  expect(await forum.schedule("Cy Marsh")).toEqual(["Maps", "Dinner"])
  expect(await forum.schedule("Ann Lee")).toEqual(["Maps", "Dinner", "Posters"])
  const { snapshot } = await latestPublished(db(), forum.eventId)
  expect(snapshot.meetings.find(({ title }) => title === "Dinner").attend).toHaveLength(4)
  const waiting = (await waitingLines(NOW)).map(({ participationId }) => participationId)
  expect(waiting).toContain(await forum.idOf("Cy Marsh"))
  expect((await ownPart(await forum.delegateOf("Cy Marsh"))).programme.map(({ title }) => title)).toEqual(["Posters"])
})

test("a programme's people read their roles on their phones and badges", async () => {
  const forum = await setUp()
  await forum.importProgramme(`Date,Start,End,Session,Room,Speakers,Moderator,Description
${THURSDAY},09:00,10:00,Maps,Hall,"Ann Lee, Cy Marsh",Bob Ray,Old maps.`)
  await forum.publish()
  const entryOf = async (name) => (await ownPart(await forum.delegateOf(name))).entries[0]
  expect(await entryOf("Ann Lee")).toMatchObject({ role: "SPEAK", moderates: false })
  expect(await entryOf("Bob Ray")).toMatchObject({ role: "CHAIR", moderates: true })
  expect((await entryOf("Cy Marsh")).details).toMatchObject({
    description: "Old maps.",
    people: [
      { billing: "SPEAKER", names: ["Ann Lee", "Cy Marsh"] },
      { billing: "MODERATOR", names: ["Bob Ray"] },
    ],
  })
  const wearers = asWearers(
    await participantsOf(forum.eventId),
    await meetingPlansOf(forum.eventId),
    await forum.event(),
  )
  expect(wearers.map(({ category }) => category)).toEqual(["SPEAKER", "SPEAKER", "SPEAKER"])
})

test("the first notice names an open session as the beginning, and a replaced speaker is not called to it", async () => {
  const forum = await setUp()
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: "office@example.test" })
  const speaker = async (name) => ({ people: [{ role: "SPEAK", participationId: await forum.idOf(name) }] })
  const mailsToAnn = async () =>
    (await db().outboxMessage.findMany())
      .map(({ payload }) => JSON.stringify(payload))
      .filter((text) => text.includes("ann@"))
      .join()
  await forum.create(await speaker("Ann Lee"))
  await forum.create({ title: "Closing", day: FRIDAY, scopeText: "Everyone" })
  await forum.publish()
  expect(await mailsToAnn()).toContain("Thu 14 Jan 2027, from 09:00")
  await drainOutbox(() => new Date(+NOW + 3_600_000), { send: async () => ({ sent: true }), close() {} })
  accepted(await forum.update(await speaker("Bob Ray")))
  await forum.publish()
  expect(await mailsToAnn()).toContain("You are no longer speaking at Maps")
  expect(await mailsToAnn()).not.toContain("Please attend")
})

test("a new speaker who is said to attend comes to the other sessions too", async () => {
  const forum = await setUp()
  await forum.create({ newPeople: [{ name: "Cy Marsh", billing: "SPEAKER" }], newPeopleAttend: true })
  await forum.create({ title: "Dinner", from: "19:00", to: "21:00", scopeText: "Everyone" })
  await forum.publish()
  expect(await forum.schedule("Cy Marsh")).toEqual(["Maps", "Dinner"])
})

test("the handbook lists as speakers those who speak now", async () => {
  const forum = await setUp()
  await forum.create({ newPeople: [{ name: "Cy Marsh", billing: "SPEAKER" }] })
  await forum.publish()
  accepted(await forum.update({ people: [{ role: "SPEAK", participationId: await forum.idOf("Bob Ray") }] }))
  await forum.publish()
  const { snapshot } = await latestPublished(db(), forum.eventId)
  const paper = { plan: snapshot, t: wordsFor("en", "documents"), locale: "en", version: 2, assembly: "ordinary" }
  const lists = JSON.stringify(
    planParts(paper, wordsFor("en", "handbook"), "DEPUTY", "").find(({ key }) => key === "lists"),
  )
  expect(lists).toMatch(/Ann Lee.*Speaker.*Bob Ray/)
  expect(lists).not.toContain("Cy Marsh")
})

test("a message to the group does not tell a speaker that their session has moved", async () => {
  const forum = await setUp()
  await forum.create({ newPeople: [{ name: "Cy Marsh", billing: "SPEAKER" }] })
  await forum.publish()
  const people = [{ role: "SPEAK", participationId: await forum.idOf("Cy Marsh") }]
  const before = (await latestPublished(db(), forum.eventId)).snapshot
  accepted(await forum.update({ people, from: "11:00", to: "12:00" }))
  await forum.publish()
  const after = (await latestPublished(db(), forum.eventId)).snapshot
  const forGroup = async (name) => {
    const participationId = await forum.idOf(name)
    const [was, is] = [before, after].map((plan) => itinerariesOf(plan).get(participationId))
    const fact = { participationId, changes: diffItineraries(was, is), before, after }
    return changeSentences(fact, {
      locale: "en",
      t: wordsFor("en", "notices"),
      changes: wordsFor("en", "changes"),
      now: NOW,
    }).forGroup
  }
  expect(await forGroup("Ann Lee")).toContain("Maps")
  expect(await forGroup("Cy Marsh")).toBeUndefined()
})

test("a new speaker stays out of the other sessions when the event gets another day", async () => {
  const forum = await setUp()
  await forum.create({ chairText: "Cy Marsh" })
  await db().event.update({ where: { id: forum.eventId }, data: { endsOn: "2027-01-16" } })
  await forum.create({ title: "Walk", day: "2027-01-16", scopeText: "Everyone" })
  await forum.publish()
  expect(await forum.schedule("Cy Marsh")).toEqual(["Maps"])
})

test.each([
  ["a list", (forum) => forum.addPeople("Name,Email\nCy Marsh,cy@example.test")],
  [
    "the form",
    ({ actor, eventId }) =>
      editPlan(createParticipant)(actor, {
        ...participantInput.parse({ ...BLANK_PERSON, name: "Cy Marsh", groupId: "" }),
        eventId,
      }),
  ],
  ["their days", (forum) => forum.setCell("Dr Cy Marsh", "days", [THURSDAY, FRIDAY])],
  [
    "another category",
    async ({ actor, eventId, idOf }) =>
      editPlan(bulkUpdate)(actor, { eventId, ids: [await idOf("Dr Cy Marsh")], patch: { category: "INVITED" } }),
  ],
])("a speaker becomes an attendee through %s, and keeps their session", async (_, register) => {
  const forum = await setUp()
  await forum.create({ newPeople: [{ name: "Dr Cy Marsh", billing: "SPEAKER" }] })
  await forum.create({ title: "Dinner", from: "19:00", to: "21:00", scopeText: "Everyone" })
  const id = await forum.idOf("Dr Cy Marsh")
  accepted(await register(forum))
  const people = await participantsOf(forum.eventId)
  expect(people).toHaveLength(3)
  await forum.publish()
  const { name } = people.find((person) => person.id === id)
  expect(await forum.schedule(name)).toEqual(["Maps", "Dinner"])
  expect(await forum.billed()).toEqual([`SPEAKER ${name}`])
})

test("a list links a speaker to the directory's record, and its undo gives the speaker back", async () => {
  const forum = await setUp()
  const known = await db().person.create({ data: { name: "Cy Marsh", email: "cy@example.test", keptFor: "" } })
  await forum.create({ chairText: "Cy Marsh" })
  const id = await forum.idOf("Cy Marsh")
  const before = await db().participation.findUnique({ where: { id } })
  accepted(await forum.addPeople("Name,Email\nCy Marsh,cy@example.test"))
  expect(await db().participation.findUnique({ where: { id } })).toMatchObject({
    personId: known.id,
    sessionsOnly: false,
  })
  expect(await db().person.count({ where: { name: "Cy Marsh" } })).toBe(1)
  accepted(await forum.undo())
  expect(await db().participation.findUnique({ where: { id } })).toEqual(before)
  expect(await forum.billed()).toEqual(["CHAIR Cy Marsh"])
})

test("a misspelt speaker leaves the list with the correction, and comes back with its undo", async () => {
  const forum = await setUp()
  await forum.create({ chairText: "Cy Marsch" })
  accepted(await forum.update({ chairText: "Cy Marsh" }))
  expect(await forum.names()).toEqual(["Ann Lee", "Bob Ray", "Cy Marsh"])
  await forum.turn()
  expect(await forum.names()).toEqual(["Ann Lee", "Bob Ray", "Cy Marsch"])
  expect(await forum.billed()).toEqual(["CHAIR Cy Marsch"])
  await forum.turn(true)
  expect(await forum.billed()).toEqual(["CHAIR Cy Marsh"])
  expect(await db().person.count({ where: { name: { startsWith: "Cy" } } })).toBe(1)
})

test("a speaker who is replaced after publication stays listed, to be told of it", async () => {
  const forum = await setUp()
  await forum.create({})
  await forum.agenda("Cy Marsh")
  await forum.publish()
  await forum.agenda("Di Park")
  expect(await forum.billed()).toEqual(["SPEAKER Di Park"])
  await forum.publish()
  expect(await forum.schedule("Cy Marsh")).toEqual([])
})

test("a programme's speakers come and go with its import, and a repeated import adds nobody", async () => {
  const forum = await setUp()
  const file = `Date,Start,End,Session,Room,Speakers,Moderator
${THURSDAY},09:00,10:00,Maps,Hall,"Ann Lee, Cy Marsh",Di Park
${THURSDAY},11:00,12:00,Coins,Hall,Dr Cy Marsh,`
  await forum.importProgramme(file)
  const names = await forum.names()
  expect(names).toHaveLength(4)
  expect((await forum.billed()).map((line) => line.split(" ")[0])).toEqual(["SPEAKER", "SPEAKER", "MODERATOR"])
  await forum.turn()
  expect(await forum.names()).toEqual(["Ann Lee", "Bob Ray"])
  await forum.turn(true)
  expect(await forum.billed()).toHaveLength(3)
  expect(await forum.importProgramme(file)).toMatchObject({ create: 0, update: 0 })
  expect(await forum.names()).toEqual(names)
})

test("a caller that does not know the programme's fields leaves them as they are", async () => {
  const forum = await setUp()
  const { id: studio } = await db().room.findFirstOrThrow({ where: { name: "Studio" } })
  const { id: roomId } = await db().room.findFirstOrThrow({ where: { name: "Hall" } })
  const programme = { description: "Old maps.", track: "History", freeSeating: true, otherRoomIds: [studio] }
  await forum.create({ roomId, ...programme })
  accepted(await forum.update({ roomId, note: "Bring a lens" }))
  expect(await forum.session("Maps")).toMatchObject(programme)
})

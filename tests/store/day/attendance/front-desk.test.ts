// @module-tag long
import { expect, onTestFinished, test, vi } from "vitest"
import { GET as helperDesk, POST as postToDesk } from "@/app/p/[link]/desk/route"
import { GET as ownSheet } from "@/app/p/[link]/tasks/route"
import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { deskFor } from "@/lib/day/attendance/queries/desk"
import { loadWalkInOffer } from "@/lib/day/attendance/queries/walk-in"
import { checkInCode } from "@/lib/day/attendance/rules/codes"
import { findAtDesk } from "@/lib/day/attendance/rules/desk"
import { printBadges } from "@/lib/day/attendance/store/badges"
import { checkInAtDesk } from "@/lib/day/attendance/store/desk"
import { enterAttendance, voidEntries } from "@/lib/day/attendance/store/enter"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { saveRotaShiftInput } from "@/lib/session/shifts/schema"
import { addHolder } from "@/lib/session/shifts/store/holders"
import { saveShift, sendRota } from "@/lib/session/shifts/store/shifts"
import { unlistedId } from "@/lib/session/tasks/schema/choices"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { addWalkIn } from "@/lib/workflows/registration/store/walk-in"
import { countUnpublished } from "@/lib/workflows/review/queries/changes"
import { switchOn } from "@/tests/store/core/channels/sending"
import { conference, FRIDAY, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase({ forEachTest: true })

const MORNING = new Date(`${THURSDAY}T09:40:00Z`)
const PEOPLE = `Name,Email,RSVP,Ticket,Workshop,Dinner
Ann Young,ann@example.org,Yes,Both days,Maps,Yes
Tom Reed,tom@example.org,Yes,Friday only,,No
Eve Hill,eve@example.org,No,Both days,Coins,No`

async function frontDesk() {
  const forum = await conference()
  const { actor, eventId, idOf } = forum
  await forum.addProgramme()
  accepted(await forum.addPeople(PEOPLE))
  accepted(await seatEverybody(actor, { eventId }))
  await forum.publish()
  const door = await makeUser("door", "DOOR", { eventId })
  const lines = async (day) => (await deskFor(door, eventId, day, MORNING, "en")).lines
  const checkIn = async (name, more = {}, now = MORNING) =>
    editPlan(checkInAtDesk)(door, { eventId, day: THURSDAY, ids: [await idOf(name)], isHere: true, ...more }, now)
  const whoCame = async () =>
    Object.fromEntries(
      Object.entries(await forum.table()).flatMap(([name, row]) =>
        row["Checked in"] ? [[name, row["Checked in"]]] : [],
      ),
    )
  return { ...forum, door, lines, checkIn, whoCame }
}

test("the desk shows who is expected today, with their days, choices, rooms and table", async () => {
  const { lines, linkOf } = await frontDesk()
  expect(await lines()).toMatchObject([
    { name: "Eve Hill", unexpected: "DECLINED", sessions: [] },
    { name: "Tom Reed", unexpected: "OTHER_DAYS", days: "Fri 15 Jan" },
    {
      name: "Ann Young",
      unexpected: null,
      sessions: ["Maps · Hall", expect.stringMatching(/^Dinner · Refectory: Table \d/)],
    },
  ])
  expect((await lines(FRIDAY)).map(({ unexpected }) => unexpected)).toEqual(["DECLINED", null, null])
  const code = checkInCode(linkTokenHash(await linkOf("Tom Reed")))
  for (const typed of ["reed", code]) expect(findAtDesk(await lines(), typed)).toMatchObject([{ name: "Tom Reed" }])
})

test("a check-in counts for its day, keeps its first time, and can be taken back", { tags: "ci" }, async () => {
  const { checkIn, lines, whoCame } = await frontDesk()
  accepted(await checkIn("Ann Young"))
  accepted(await checkIn("Ann Young", {}, new Date(`${THURSDAY}T11:00:00Z`)))
  expect([(await lines()).at(-1).cameAt, (await lines(FRIDAY)).at(-1).cameAt]).toEqual(["09:40", ""])
  expect(await checkIn("Ann Young", { day: "2027-01-16" })).toMatchObject({ refusal: { code: "no_such_day" } })
  expect(await whoCame()).toEqual({ "Ann Young": "Thu 14 Jan" })
  accepted(await checkIn("Ann Young", { isHere: false }))
  expect(await whoCame()).toEqual({})
})

test("one list has those who came by the desk, by a session's door, and as a walk-in", async () => {
  const { actor, eventId, door, idOf, checkIn, whoCame, table } = await frontDesk()
  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { title: "Keynote" } })
  const entry = { eventId, meetingId, kind: "IN", way: "paper", time: "09:35", reason: "list" }
  accepted(await enterAttendance(actor, { ...entry, participationIds: [await idOf("Ann Young")] }, MORNING))
  accepted(await checkIn("Tom Reed"))
  const walkIn = (name) => editPlan(addWalkIn)(door, { eventId, day: THURSDAY, name, unit: "", email: "" }, MORNING)
  accepted(await walkIn("Ida Moss"))
  expect(await walkIn("ida moss")).toMatchObject({ refusal: { code: "walk_in_listed" } })
  expect(Object.keys(await whoCame()).sort()).toEqual(["Ann Young", "Ida Moss", "Tom Reed"])
  expect((await table())["Ida Moss"]).toMatchObject({ Reply: "Coming", Days: "Thu 14 Jan" })
  const { nonce } = await db().registerEntry.findFirstOrThrow()
  accepted(await voidEntries(actor, { eventId, meetingId, nonce, reason: "mistake" }, MORNING))
  expect(await whoCame()).not.toHaveProperty("Ann Young")
})

test("only those who may check people in have the desk, and only for their event's people", {
  tags: "ci",
}, async () => {
  const { eventId, door, idOf } = await frontDesk()
  const input = { eventId, day: THURSDAY, ids: [await idOf("Ann Young")], isHere: true }
  for (const [user, code] of [
    [await makeUser("checker", "CHECKER", { eventId }), "not_allowed"],
    [await makeUser("other door", "DOOR"), "no_such_event"],
  ]) {
    expect(await deskFor(user, eventId, undefined, MORNING, "en")).toBeNull()
    expect(await checkInAtDesk(user, input, MORNING)).toMatchObject({ refusal: { code } })
    expect(await addWalkIn(user, { ...input, name: "Ida Moss", unit: "", email: "" }, MORNING)).toMatchObject({
      refusal: { code },
    })
  }
  expect(await checkInAtDesk(door, { ...input, ids: [eventId] }, MORNING)).toMatchObject({
    refusal: { code: "no_such_person" },
  })
})

test("somebody who had declined and is checked in counts as coming, and their guest does not", async () => {
  const { checkIn, lines, setCell, table } = await frontDesk()
  accepted(await setCell("Eve Hill", "guests", "Sam Hill"))
  accepted(await checkIn("Eve Hill"))
  expect((await lines())[0]).toMatchObject({ name: "Eve Hill", unexpected: null, sessions: ["Coins · Studio"] })
  expect((await table())["Sam Hill"].Reply).toBe("Declined")
})

test("a walk-in gets a free chair, and somebody who had declined gets one beside their partner", async () => {
  const forum = await conference()
  const { actor, eventId, idOf } = forum
  await forum.addProgramme()
  accepted(await forum.addPeople("Name,Party,RSVP\nAl Orr,Orr,Yes\nBo Orr,Orr,No\nCy Pym,,Yes"))
  accepted(await seatEverybody(actor, { eventId }))
  await forum.publish()
  const door = await makeUser("door", "DOOR", { eventId })
  const onDay = { eventId, day: THURSDAY }
  accepted(await editPlan(checkInAtDesk)(door, { ...onDay, ids: [await idOf("Bo Orr")], isHere: true }, MORNING))
  accepted(await editPlan(addWalkIn)(door, { ...onDay, name: "Ida Moss", unit: "", email: "" }, MORNING))
  const { lines } = await deskFor(door, eventId, THURSDAY, MORNING, "en")
  const seats = Object.fromEntries(
    lines.map(({ name, sessions }) => [name, sessions.find((text) => text.startsWith("Dinner · Refectory: Table"))]),
  )
  expect(new Set(Object.values(seats).filter(Boolean)).size).toBe(4)
  expect(seats["Bo Orr"].split(",")[0]).toBe(seats["Al Orr"].split(",")[0])
  expect(lines.find(({ name }) => name === "Al Orr").partnerId).toBe(await idOf("Bo Orr"))
})

async function staffedDesk() {
  const desk = await frontDesk()
  const { actor, eventId } = desk
  const time = vi.spyOn(clock, "now").mockReturnValue(MORNING)
  onTestFinished(() => vi.restoreAllMocks())
  const hours = { eventId, post: "Front desk", needed: 1, from: `${THURSDAY}T09:00`, to: `${THURSDAY}T12:00` }
  const save = (more, user = actor) => saveShift(user, saveRotaShiftInput.parse({ ...hours, ...more }), NOW)
  const [shiftId] = accepted(await save({})).ids
  accepted(
    await addHolder(actor, { eventId, shiftId, personId: unlistedId("new", "Uma Vale"), fromShiftId: null }, NOW),
  )
  accepted(await sendRota(actor, { eventId }, NOW))
  const link = await desk.linkOf("Uma Vale")
  const call = (handler, search = "", init = {}) =>
    handler(new Request(`http://localhost/p/${link}/desk${search}`, init), { params: Promise.resolve({ link }) })
  return {
    ...desk,
    time,
    save,
    async setOpen(opensDesk) {
      const { revision } = await db().dutyShift.findFirstOrThrow()
      accepted(await save({ shiftId, revision, opensDesk }))
    },
    read: async (handler, search) => (await call(handler, search)).text(),
    async walkIn(fields) {
      const answer = await call(postToDesk, "", { method: "POST", body: new URLSearchParams(fields) })
      return answer.headers.get("location") ?? answer.text()
    },
    async post(name) {
      const body = new URLSearchParams({ id: await desk.idOf(name), isHere: "true" })
      return (await call(postToDesk, "", { method: "POST", body })).status === 303
    },
  }
}

test("a helper's link opens the desk only during a shift that the organiser has chosen for it", {
  tags: "ci",
}, async () => {
  const { read, post, setOpen, time, whoCame } = await staffedDesk()
  const isOpen = async () => [(await read(helperDesk, "?q=young")).includes("Ann Young"), await post("Ann Young")]
  expect(await read(ownSheet)).not.toContain('/desk"')
  expect(await isOpen()).toEqual([false, false])
  await setOpen(true)
  expect(await read(ownSheet)).toContain('/desk"')
  expect(await read(helperDesk)).not.toContain("Ann Young")
  expect(await isOpen()).toEqual([true, true])
  expect(await post("Eve Hill")).toBe(false)
  expect(await whoCame()).toEqual({ "Ann Young": "Thu 14 Jan" })
  expect(await db().auditEntry.findMany({ where: { action: "desk.check_in" } })).toMatchObject([
    { actorName: "Uma Vale" },
  ])
  for (const hour of ["07:59", "13:00"]) {
    time.mockReturnValue(new Date(`${THURSDAY}T${hour}:00Z`))
    expect(await isOpen()).toEqual([false, false])
  }
  time.mockReturnValue(MORNING)
  await setOpen(false)
  expect(await isOpen()).toEqual([false, false])
})

test("whoever plans shifts but not the check-in cannot give a shift the desk", { tags: "ci" }, async () => {
  const { eventId, save } = await staffedDesk()
  const clerk = await makeUser("clerk", "CLERK", { eventId })
  await db().eventMember.updateMany({ where: { userId: clerk.id }, data: { areas: ["tasks"] } })
  accepted(await save({}, clerk))
  expect(await save({ opensDesk: true }, clerk)).toMatchObject({ refusal: { code: "not_allowed" } })
})

test("a helper who is not on the list is found at the desk, and has a badge", async () => {
  const { actor, eventId, idOf, lines, checkIn } = await staffedDesk()
  accepted(await checkIn("Uma Vale"))
  expect(findAtDesk(await lines(), "uma")).toMatchObject([
    { days: "Helper", sessions: ["Front desk"], cameAt: "09:40" },
  ])
  const person = await idOf("Uma Vale")
  accepted(await printBadges(actor, eventId, { person, order: "name" }, { now: MORNING, locale: "en" }))
})

test("a walk-in chooses among the day's sessions, and passes the event's limit only if the desk says so", async () => {
  const { eventId, door, openForm, byIds, table } = await frontDesk()
  await openForm({ places: 2 })
  const walkIn = (more) =>
    editPlan(addWalkIn)(door, { eventId, day: THURSDAY, name: "Ida Moss", unit: "", email: "", ...more }, MORNING)
  expect(await walkIn({})).toMatchObject({ refusal: { code: "walk_in_beyond_limit" } })
  accepted(await walkIn({ isBeyondLimit: true, answers: await byIds({ Workshop: "Coins" }) }))
  expect((await table())["Ida Moss"]).toMatchObject({ Reply: "Coming", Workshop: "Coins" })
  const offered = async (day) => (await loadWalkInOffer(await deskFor(door, eventId, day, MORNING, "en"), "en")).choices
  expect((await offered(THURSDAY)).map(({ label, options }) => [label, options.map((option) => option.label)])).toEqual(
    [
      ["Workshop", ["Maps", "Coins"]],
      ["Dinner", ["Yes"]],
    ],
  )
  expect(await offered(FRIDAY)).toEqual([])
})

test("a helper adds a walk-in with the day's choices, during their shift and within the event's limit", async () => {
  const { read, walkIn, setOpen, openForm, byIds, table } = await staffedDesk()
  await openForm({ places: 3 })
  const [[questionId, [optionId]]] = Object.entries(await byIds({ Workshop: "Coins" }))
  const ida = { name: "Ida Moss", unit: "Acme", email: "ida@example.org", [`answers.${questionId}`]: optionId }
  await walkIn(ida)
  expect(await table()).not.toHaveProperty("Ida Moss")
  await setOpen(true)
  expect(await read(helperDesk)).toContain(`value="${optionId}"`)
  expect(await walkIn(ida)).toMatch(/\/desk\?q=Ida\+Moss$/)
  expect((await table())["Ida Moss"]).toMatchObject({ Workshop: "Coins", "Checked in": "Thu 14 Jan" })
  expect(await db().auditEntry.findMany({ where: { action: "desk.check_in" } })).toMatchObject([
    { actorName: "Uma Vale" },
  ])
  await walkIn({ name: "Al Orr", isBeyondLimit: "true" })
  expect(await table()).not.toHaveProperty("Al Orr")
  expect(await read(helperDesk)).not.toContain('name="name"')
})

test("a walk-in is mailed their schedule at once, and needs no new version", async () => {
  const forum = await conference()
  const { actor, eventId } = forum
  await forum.addProgramme()
  accepted(await forum.addPeople(PEOPLE))
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: "office@example.org" })
  await forum.publish()
  const ida = {
    name: "Ida Moss",
    unit: "",
    email: "ida@example.org",
    answers: await forum.byIds({ Workshop: "Coins" }),
  }
  accepted(await editPlan(addWalkIn)(actor, { eventId, day: THURSDAY, ...ida }, MORNING))
  const mails = await db().outboxMessage.findMany({ where: { payload: { path: ["to"], equals: ida.email } } })
  expect(mails).toMatchObject([{ payload: { text: expect.stringMatching(/Coins.*Studio/) } }])
  expect((await countUnpublished(actor, eventId, MORNING))?.count).toBe(0)
})

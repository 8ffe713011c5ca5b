// @module-tag long
import { addHours } from "date-fns"
import { expect, test, vi } from "vitest"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { NAME_LIMIT } from "@/lib/core/people/schema/fields"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { planToPrint } from "@/lib/session/documents/queries/plan"
import { draftSince } from "@/lib/session/itineraries/queries/draft-since"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { registrationFor } from "@/lib/workflows/registration/queries/office"
import { REGISTRATION_LIMITS as LIMITS } from "@/lib/workflows/registration/schema"
import { decideRegistrations } from "@/lib/workflows/registration/store/admit"
import { purgeRegistrations } from "@/lib/workflows/registration/store/jobs"
import { countUnpublished, listChanges } from "@/lib/workflows/review/queries/changes"
import { heldAtFirst } from "@/lib/workflows/review/rules/offers"
import { NOW } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { sent } from "@/tests/support/framework/headers"
import { registering, withMailAndClock } from "./visitor"

freshDatabase({ forEachTest: true })
withMailAndClock()

const TOM = "tom@example.org"
const namesIn = async ({ table }) => Object.keys(await table()).sort()

test("an entry holds no place until its mail is confirmed, and then has its days, choices and guest", async () => {
  const forum = await registering()
  const { send, request, linkIn, confirm, table, mails } = forum
  const typed = { answers: { Workshop: "Maps" }, "guest0.name": "Sam Reed", diet: "vegan", unit: "Reed Farm" }
  expect(await send("Tom Reed", TOM, typed)).toMatchObject({ status: 303 })
  expect(JSON.stringify(await mails(TOM))).not.toMatch(/Reed|vegan/)
  expect((await request(await linkIn(TOM))).text).toContain("Register Tom Reed")
  expect(await namesIn(forum)).toEqual(["Ann Young"])

  const [first, second] = await Promise.all([confirm(TOM), confirm(TOM)])
  expect([first.status, second.status]).toEqual([200, 200])
  expect(await namesIn(forum)).toEqual(["Ann Young", "Sam Reed", "Tom Reed"])
  expect((await table())["Tom Reed"]).toMatchObject({
    Reply: "Coming",
    Workshop: "Maps",
    Days: "Thu 14 Jan",
    Guests: "Sam Reed",
  })
  expect((await mails(TOM)).slice(1)).toMatchObject([{ pageOf: await forum.idOf("Tom Reed") }])
  expect(JSON.stringify(await db().registration.findMany())).not.toMatch(/Reed|vegan|example/)
})

test("a registrant has the published schedule at once, and a review for another change takes them along", async () => {
  const { send, confirm, mails, delegateOf, eventId, event, publish } = await registering()
  const keynote = await db().meeting.findFirstOrThrow({ where: { title: "Keynote" } })
  await db().meeting.update({ where: { id: keynote.id }, data: { startsAt: addHours(keynote.startsAt, -1) } })
  await raiseDraft(db(), eventId)
  await send("Tom Reed", TOM, { answers: { Workshop: "Maps" } })
  await confirm(TOM)

  const { entries } = await ownPart(await delegateOf("Tom Reed"))
  expect(entries.map(({ title }) => title)).toEqual(expect.arrayContaining(["Keynote", "Maps", "Panel"]))
  expect(entries.map(({ title }) => title)).not.toContain("Closing plenary")
  expect(entries[0].startsAt).toBe(keynote.startsAt.toISOString())
  const { text, content } = (await mails(TOM)).at(-1)
  expect(text).toContain("Thu 14 Jan 2027, from 09:30")
  expect(content.calendar).not.toEqual([])
  expect(heldAtFirst(await listChanges(await event(), NOW, "en"), keynote.id)).toEqual([])

  await publish()
  expect((await mails(TOM)).at(-1).subject).toBe("[Forum] New time: Keynote")
})

test("a guest's new name is printed at once, and a review for another change takes it along", async () => {
  const { send, confirm, actor, eventId, event, publish } = await registering()
  await send("Tom Reed", TOM, { answers: { Workshop: "Maps" }, "guest0.name": "Sam Reed" })
  await confirm(TOM)
  await publish()
  await db().person.updateMany({ where: { name: "Sam Reed" }, data: { name: "Tina Vale" } })
  const keynote = await db().meeting.findFirstOrThrow({ where: { title: "Keynote" } })
  await db().meeting.update({ where: { id: keynote.id }, data: { startsAt: addHours(keynote.startsAt, -1) } })
  await raiseDraft(db(), eventId)

  const { plan } = accepted(await planToPrint(actor, eventId, "latest"))
  expect(plan.people.map(({ name }) => name).filter((name) => /Reed|Vale/.test(name))).toEqual([
    "Tom Reed",
    "Tina Vale",
  ])
  expect(plan.meetings.find(({ id }) => id === keynote.id).startsAt).toBe(keynote.startsAt.toISOString())
  const changes = await listChanges(await event(), NOW, "en")
  expect(changes).toHaveLength(2)
  expect(heldAtFirst(changes, keynote.id)).toEqual([])
})

test("a registration leaves nothing to publish, and the registrant and their guest are on the printed lists", async () => {
  const { send, confirm, actor, eventId, event } = await registering()
  await send("Tom Reed", TOM, { answers: { Workshop: "Maps" }, "guest0.name": "Sam Reed" })
  await confirm(TOM)
  expect((await countUnpublished(actor, eventId, NOW)).count).toBe(0)
  expect((await draftSince(await event(), await latestPublished(db(), eventId))).changes).toBe(0)
  const { plan } = accepted(await planToPrint(actor, eventId, "latest"))
  const namesAt = (title) =>
    plan.meetings.find((own) => own.title === title).attend.map((id) => plan.people.find((own) => own.id === id).name)
  expect(namesAt("Maps")).toContain("Tom Reed")
  expect(namesAt("Keynote")).toContain("Sam Reed")
})

test("whoever confirms first gets the last place, of a session and of the event", async () => {
  const { send, confirm, table, openForm, mails } = await registering()
  await openForm({ places: 3 })
  const people = ["Tom Reed", "Eve Hill", "Ida Moss"]
  const emailOf = (name) => `${name.split(" ")[0].toLowerCase()}@example.org`
  for (const name of people) await send(name, emailOf(name), { answers: { Workshop: "Maps" } })
  for (const name of people.toReversed()) await confirm(emailOf(name))
  expect(await table()).toMatchObject({
    "Ida Moss": { Reply: "Coming", Workshop: "Maps" },
    "Eve Hill": { Reply: "Coming", Workshop: "Maps (waiting, no. 1)" },
    "Tom Reed": { Reply: "Waiting list" },
  })
  expect((await mails("eve@example.org")).at(-1).text).toContain("Maps (full: you are on its waiting list)")
})

test("a listed address gets the same answer as any other, and its record stays as it is", { tags: "ci" }, async () => {
  const forum = await registering()
  const { send, confirm, table, mails } = forum
  const before = [await table(), await db().person.findMany()]
  const typed = { answers: { Workshop: "Coins" } }
  expect(await send("Somebody Else", "ANN@example.org", typed)).toEqual(await send("Somebody Else", TOM, typed))
  expect((await confirm("ANN@example.org")).text).not.toContain("Ann Young")
  expect([await table(), await db().person.findMany()]).toEqual(before)
  expect((await mails("ann@example.org")).at(-1)).toMatchObject({ pageOf: await forum.idOf("Ann Young") })
})

test("neither a name nor an address joins a person of the directory", { tags: "ci" }, async () => {
  const { send, confirm, eventId } = await registering()
  const known = await db().person.create({ data: { name: "Tom Reed", email: TOM, unit: "Old Mill", keptFor: "" } })
  await send("Tom Reed", TOM, { unit: "New Mill" })
  await send("Ann Young", "other@example.org")
  await confirm(TOM)
  await confirm("other@example.org")
  expect(await db().person.findUnique({ where: { id: known.id }, include: { participations: true } })).toEqual({
    ...known,
    participations: [],
  })
  expect(await db().participation.count({ where: { eventId, person: { name: "Ann Young" } } })).toBe(2)
})

test("an unconfirmed entry expires, and is deleted with its mail", { tags: "ci" }, async () => {
  const { send, confirm, linkIn, request, mails } = await registering()
  await send("Tom Reed", TOM)
  await purgeRegistrations(addHours(NOW, LIMITS.hoursToConfirm - 1))
  const link = await linkIn(TOM)
  expect((await request(link)).status).toBe(200)
  vi.mocked(clock.now).mockReturnValue(addHours(NOW, LIMITS.hoursToConfirm))
  expect((await confirm(TOM)).status).toBe(404)
  await purgeRegistrations(clock.now())
  expect([await db().registration.count(), await mails(TOM)]).toEqual([0, []])
})

test.each([
  ["by choice", { needsApproval: true }, true],
  ["without mail", {}, false],
])("the organiser approves %s", { tags: "ci" }, async (_, settings, hasMail) => {
  if (!hasMail) vi.stubEnv("SMTP_URL", "")
  const forum = await registering(settings)
  const { actor, eventId, send, confirm, mails } = forum
  for (const [name, email] of [
    ["Tom Reed", TOM],
    ["Eve Hill", "eve@example.org"],
  ]) {
    await send(name, email)
    if (hasMail) await confirm(email)
  }
  expect(await namesIn(forum)).toEqual(["Ann Young"])
  const [tom, eve] = (await registrationFor(actor, eventId, NOW, "en")).pending
  const decide = ({ id }, isApproved) => editPlan(decideRegistrations)(actor, { eventId, ids: [id], isApproved }, NOW)
  accepted(await decide(tom, true))
  accepted(await decide(eve, false))
  expect(await decide(tom, true)).toMatchObject({ refusal: { code: "no_such_registration" } })
  expect(await namesIn(forum)).toEqual(["Ann Young", "Tom Reed"])
  expect((await mails("eve@example.org")).map(({ subject }) => subject).slice(1)).toEqual(
    hasMail ? ["Your registration: Forum"] : [],
  )
})

test("the link needs a privacy note, and closes with the form", { tags: "ci" }, async () => {
  const { path, request, setLink, openForm, send } = await registering()
  const { text } = await request(path)
  expect(text).toContain("Kept for a month.")
  expect(text).not.toContain("<script")
  expect(await setLink({ privacyNote: "" })).toMatchObject({ refusal: { code: "privacy_note_missing" } })
  await openForm({ lastDay: "2027-01-03" })
  expect((await send("Tom Reed", TOM)).text).toContain("Registration has closed")
  accepted(await setLink({ isOn: false }))
  expect([(await request(path)).status, await db().registration.count()]).toEqual([404, 0])
})

test("a refused form keeps what was typed", async () => {
  const { send } = await registering()
  const { status, text } = await send("Tom <Reed>", "tom at example", { diet: "vegan", "guest0.name": "Sam Reed" })
  expect(status).toBe(400)
  for (const kept of ["valid email address", "Tom &lt;Reed&gt;", "vegan", "Sam Reed"]) expect(text).toContain(kept)
})

test("one address gets few mails, and one IP address many forms but not any number", { tags: "ci" }, async () => {
  const { send, mails } = await registering()
  sent.set("x-forwarded-for", "192.0.2.1")
  for (const name of ["Tom", "Tom", "Tom A", "Tom B", "Tom C"]) expect((await send(name, TOM)).status).toBe(303)
  expect(await mails(TOM)).toHaveLength(LIMITS.perAddress)
  const { id: _, ...row } = await db().registration.findFirstOrThrow()
  const others = LIMITS.perSender - LIMITS.perAddress - 1
  await db().registration.createMany({ data: Array(others).fill({ ...row, tokenHash: null }) })
  expect((await send("Eve Hill", "eve@example.org")).status).toBe(303)
  expect((await send("Ida Moss", "ida@example.org")).status).toBe(429)
  sent.set("x-forwarded-for", "192.0.2.2")
  expect((await send("Ida Moss", "ida@example.org")).status).toBe(303)
})

test("the next version does not send a registrant an unchanged schedule, and a later one tells them of a change", async () => {
  const { send, confirm, mails, addPeople, publish, eventId } = await registering()
  await send("Tom Reed", TOM, { answers: { Workshop: "Maps" }, "guest0.name": "Sam Reed" })
  await confirm(TOM)
  const { length } = await mails(TOM)
  accepted(await addPeople("Name,Email\nEve Hill,eve@example.org"))
  await publish()
  expect([(await mails(TOM)).length, (await mails("eve@example.org")).length]).toEqual([length, 1])
  const keynote = await db().meeting.findFirstOrThrow({ where: { title: "Keynote" } })
  await db().meeting.update({ where: { id: keynote.id }, data: { startsAt: addHours(keynote.startsAt, -1) } })
  await raiseDraft(db(), eventId)
  await publish()
  expect((await mails(TOM))[length].subject).toBe("[Forum] New time: Keynote")
})

test("the page that confirms a registration says if a chosen session is full", async () => {
  const { send, confirm } = await registering()
  await send("Tom Reed", TOM, { answers: { Workshop: "Maps" } })
  await send("Eve Hill", "eve@example.org", { answers: { Workshop: "Maps" } })
  expect((await confirm(TOM)).text).not.toContain("waiting list")
  expect((await confirm("eve@example.org")).text).toMatch(/You are registered.*waiting list/)
})

test("an entry that is too long is refused with its field and its limit, and a missing name as missing", async () => {
  const { send } = await registering()
  expect((await send("N".repeat(NAME_LIMIT + 1), TOM)).text).toContain(
    `The name is too long: at most ${NAME_LIMIT} characters.`,
  )
  expect((await send("Tom Reed", `${"t".repeat(300)}@example.org`)).text).toContain("The email address is too long")
  expect((await send("Tom Reed", TOM, { unit: "U".repeat(999) })).text).toContain("The organisation is too long")
  expect((await send("Tom Reed", TOM, { diet: "D".repeat(9999) })).text).toContain("A text is too long")
  expect((await send(" ", TOM)).text).toContain("Enter a name.")
})

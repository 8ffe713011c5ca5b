// @module-tag long
import { addMinutes } from "date-fns"
import { expect, test } from "vitest"
import { deliveriesFor } from "@/lib/core/notices/queries/deliveries"
import { loadDerivedMails, lockUnchanged } from "@/lib/core/notices/store/derived-mail"
import { db, transaction } from "@/lib/platform/db"
import { changesSince } from "@/lib/session/itineraries/queries/changes-since"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { listChanges } from "@/lib/workflows/review/queries/changes"
import { previewInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { conference, NOW } from "@/tests/store/core/guest-list/conference"
import { deliver } from "@/tests/store/workflows/mailings/forum"
import { withMailAndClock } from "@/tests/store/workflows/registration/visitor"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "./flow"

freshDatabase({ forEachTest: true })
withMailAndClock()

const LATER = addMinutes(NOW, 2)
const letter = (nth: number): string => String.fromCharCode(97 + (nth % 26))
const NAMES = Array.from({ length: 60 }, (_, nth) => `Guest A${letter(Math.floor(nth / 26))}${letter(nth)}`)

async function largeForum() {
  const forum = await conference()
  accepted(await forum.addPeople(["Name,Email", ...NAMES.map((name, nth) => `${name},g${nth}@example.org`)].join("\n")))
  await forum.addProgramme()
  return {
    ...forum,
    review: async (name = "") =>
      accepted(await previewReview(forum.actor, previewInput.parse({ eventId: forum.eventId, name }), NOW, "en"))
        .messages,
    moveKeynote: () =>
      db().$executeRaw`UPDATE "Meeting" SET "startsAt" = "startsAt" + interval '5 minutes' WHERE title = 'Keynote'`,
    async send() {
      await rewordOutbox(LATER)
      return deliver(LATER)
    },
  }
}

const withoutLinks = (text: string): string => text.replace(/https:\S+/g, "")

test("a large round leaves only when the worker has worded it, and says what its preview showed", async () => {
  const forum = await largeForum()
  const { people, texts, more } = await forum.review()
  expect([people, texts.reduce((sum, { count }) => sum + count, more)]).toEqual([60, 60])
  expect(more).toBeGreaterThan(50)
  const [last] = (await forum.review(NAMES[59])).texts
  expect(await forum.publish()).toMatchObject({ mails: 60 })
  expect(await deliver(LATER)).toEqual([])
  const mails = await forum.send()
  expect(mails.map(({ text }) => text.includes("Closing plenary"))).toEqual(Array(60).fill(true))
  expect(withoutLinks(mails[59].text).trim()).toBe(withoutLinks(last.text).trim())
})

test("the preview of a change words one message for all who get the same", async () => {
  const forum = await largeForum()
  await forum.publish()
  await forum.send()
  await forum.moveKeynote()
  expect(await forum.review()).toMatchObject({ more: 0, texts: [{ count: 60, text: expect.stringContaining("9:35") }] })
})

test("a later message does not overtake one without words, but joins it", async () => {
  const forum = await largeForum()
  await forum.publish()
  const [participationId, { id: meetingId }] = [
    await forum.idOf(NAMES[0]),
    await db().meeting.findFirst({ where: { title: "Panel" } }),
  ]
  await db().meetingScope.create({ data: { meetingId, role: "SPEAK", kind: "PERSON", participationId } })
  expect(await forum.publish()).toMatchObject({ mails: 1 })
  expect(await deliver(LATER)).toEqual([])
  const own = (await forum.send()).filter(({ to }) => to === "g0@example.org")
  const { rounds } = await deliveriesFor(forum.actor, forum.eventId, { round: "", search: "" })
  const { round } = rounds.find(({ count }) => count === 59)
  expect(await deliveriesFor(forum.actor, forum.eventId, { round, search: "" })).toMatchObject({ joined: 1 })
  expect(own).toMatchObject([
    { subject: expect.stringContaining("Invitation"), text: expect.stringContaining("speak") },
  ])
})

test("the message of a small round leaves before those of a large one", async () => {
  const forum = await largeForum()
  await forum.publish()
  const participationId = await forum.idOf(NAMES[40])
  const { id: meetingId } = await db().meeting.findFirst({ where: { title: "Panel" } })
  await db().meetingScope.create({ data: { meetingId, role: "CHAIR", kind: "PERSON", participationId } })
  await forum.publish()
  expect((await forum.send())[0].to).toBe("g40@example.org")
})

test("the page of somebody whose invitation took a move in names no earlier time", async () => {
  const forum = await largeForum()
  await forum.publish()
  await forum.moveKeynote()
  await forum.publish()
  const participationId = await forum.idOf(NAMES[0])
  const reader = { kind: "delegate", eventId: forum.eventId, participationId, name: NAMES[0] }
  const shown = async () => (await changesSince(reader, await ownPart(reader), 0)).map(({ code }) => code)
  expect(await shown()).toEqual(["time_changed"])
  await forum.send()
  expect(await shown()).toEqual([])
})

test("somebody who leaves the list gets no empty mail", async () => {
  const forum = await largeForum()
  await forum.publish()
  await db().participation.update({ where: { id: await forum.idOf(NAMES[0]) }, data: { listedUntil: NOW } })
  expect(await forum.send()).toHaveLength(59)
  expect(await db().outboxMessage.count({ where: { sentAt: null } })).toBe(0)
})

test("words are not saved for somebody who has had a message added or sent meanwhile", async () => {
  const forum = await largeForum()
  await forum.publish()
  const ids = await Promise.all(NAMES.slice(0, 3).map(forum.idOf))
  const readers = { eventId: forum.eventId, ids, channels: ["mail"] }
  const mails = await loadDerivedMails(db(), readers, LATER)
  const [sent, repeated] = ids.map((id) => mails.find(({ participationId }) => participationId === id))
  await db().outboxMessage.update({ where: { id: sent.id }, data: { sentAt: LATER } })
  await db().outboxMessage.create({ data: { kind: "notice", dedupeKey: "another", payload: repeated.payload } })
  expect([...(await transaction((tx) => lockUnchanged(tx, readers, mails, LATER)))]).toEqual([ids[2]])
})

test("a session's chair and its other speaker hear of a new speaker, and the audience does not", async () => {
  const forum = await largeForum()
  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { title: "Keynote" } })
  const [chair, partner, former, next] = await Promise.all(NAMES.slice(0, 4).map(forum.idOf))
  const roles = { [chair]: "CHAIR", [partner]: "SPEAK", [former]: "SPEAK" }
  const data = Object.entries(roles).map(([participationId, role]) => ({
    meetingId,
    role,
    kind: "PERSON",
    participationId,
  }))
  await db().meetingScope.createMany({ data })
  await forum.publish()
  await forum.send()
  await db().meetingScope.updateMany({ where: { participationId: former }, data: { participationId: next } })
  const reviewed = await listChanges(await forum.event(), NOW, "en")
  expect(JSON.stringify(reviewed)).toContain(`Keynote change. New: ${NAMES[3]}. No longer: ${NAMES[2]}`)
  await forum.publish()
  const sentence = `Keynote on 14 Jan: ${NAMES[3]} is speaking in place of ${NAMES[2]}.`
  expect((await forum.send()).map(({ to, text }) => [to, text.includes(sentence) || text])).toMatchObject([
    ["g0@example.org", true],
    ["g1@example.org", true],
    ["g2@example.org", expect.stringContaining("no longer speaking")],
    ["g3@example.org", expect.stringContaining("speak")],
  ])
})

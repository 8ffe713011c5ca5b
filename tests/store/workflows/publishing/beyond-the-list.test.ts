// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { eventFor } from "@/lib/core/events/queries/access"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { createEvent } from "@/lib/core/events/store/create"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { giveUp } from "@/lib/core/notices/store/settle"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { endPresence, lockPresence } from "@/lib/core/presence/store/say"
import { Prisma } from "@/lib/generated/prisma/client"
import type { MailTransport } from "@/lib/platform/channels/sender"
import { clock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { publishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { mailNewAddresses } from "@/lib/workflows/publishing/store/new-addresses"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { switchOn } from "@/tests/store/core/channels/sending"
import { freshDatabase } from "@/tests/support/database"
import { makeChange, undoAndReview } from "@/tests/support/late-change"
import { LONDON } from "@/tests/support/office-profile"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { accepted, MONDAY, smallOffice } from "@/tests/support/small-office"

freshDatabase({ forEachTest: true })
let now = MONDAY
beforeEach(() => void vi.spyOn(clock, "now").mockImplementation(() => now))
afterEach(() => void vi.restoreAllMocks())

const PEOPLE = "Name,Email,Organisation\nAnn Young,ann@example.org,Acme\nTom Reed,tom@example.org,Acme\nEve Hill,,Acme"
const PROGRAMME = `Date,Start,End,Session,Room,Chair,Participants
2027-03-09,09:00,10:00,Maps,Studio,Ann Young,Ann Young; Tom Reed; Eve Hill
2027-03-09,11:00,12:00,Rivers,Studio,,Ann Young; Tom Reed
2027-03-09,14:00,15:00,Beavers,Studio,,Eve Hill`

/** The mails that leave in the next minutes, by address. */
async function sent() {
  now = new Date(now.getTime() + 120_000)
  await mailNewAddresses(now)
  await rewordOutbox(now)
  const mails: Parameters<MailTransport["send"]>[0][] = []
  const send: MailTransport["send"] = async (mail) => {
    mails.push(mail)
    return { sent: true }
  }
  await drainOutbox(() => now, { send, close: vi.fn() })
  return mails.sort((a, b) => a.to.localeCompare(b.to))
}

async function forum() {
  const { admin } = await smallOffice("Federation", [])
  await saveOfficeProfile(LONDON)
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: "office@example.org" })
  const details = { title: "Forum", shortTitle: "", startsOn: "2027-03-09", endsOn: "2027-03-09", zone: LONDON.zone }
  const { eventId } = accepted(await createEvent(admin, details, initialSettings()))
  const list = async (text: string) => accepted(await importRosterFile(admin, eventId, Buffer.from(text), "people.csv"))
  const schedule = async (text: string) =>
    accepted(await importScheduleFile(admin, eventId, Buffer.from(text), "programme.csv"))
  const event = async () => (await eventFor(admin, eventId)).event
  const publish = async () => {
    const number = ((await latestPublished(db(), eventId))?.number ?? 0) + 1
    const { draftRevision } = await event()
    return publishDraft(admin, { eventId, draftRevision, number, answerBy: null }, now)
  }
  const question = async () => JSON.stringify((await asEdit({ revision: null, own: [] }, publish)).question)
  const change = async (happened: object) => {
    const input = changeInput.parse({ eventId, happened })
    return accepted(await makeChange(admin, input, now))
  }
  const move = async (title: string, from: string) =>
    change({
      what: "time",
      meetingId: (await db().meeting.findFirstOrThrow({ where: { title } })).id,
      day: "2027-03-09",
      from,
    })
  const idOf = async (name: string) =>
    (await db().participation.findFirstOrThrow({ where: { eventId, person: { name } } })).id
  await list(PEOPLE)
  await schedule(PROGRAMME)
  // As releases up to 0.5 stored a speaker who is not on the list.
  const { id } = await db().meeting.findFirstOrThrow({ where: { title: "Maps" } })
  const unlisted = { role: "CHAIR", kind: "TEXT", ref: "Prof Ruth Adler", position: 9 }
  await db().meeting.update({
    where: { id },
    data: { chairText: "Ann Young; Prof Ruth Adler", scopes: { create: unlisted } },
  })
  accepted(await publish())
  await sent()
  return { admin, eventId, list, schedule, publish, question, change, move, idOf }
}

test("a changed, a bounced and a first address each get the programme once", async () => {
  const { list } = await forum()
  await giveUp(Prisma.sql`payload->>'to' = 'ann@example.org'`, "550", now)
  await list(PEOPLE.replaceAll("@", "2@").replace(",,", ",eve2@example.org,"))
  expect(await sent()).toMatchObject(
    ["ann2", "eve2", "tom2"].map((name) => ({
      to: `${name}@example.org`,
      text: expect.stringContaining("09:00 · Maps"),
    })),
  )
  expect(await sent()).toEqual([])
  expect(await db().handMessage.count({ where: { toldAt: null } })).toBe(0)
})

test("publishing tells those taken off the list, but not somebody who was added again", async () => {
  const { admin, eventId, list, publish, question, idOf } = await forum()
  const ids = await Promise.all(["Ann Young", "Tom Reed", "Eve Hill"].map(idOf))
  accepted(await deleteParticipants(admin, { eventId, ids }))
  await list("Name,Email\nAnn Young,ann@example.org")
  expect(await sent()).toEqual([])
  expect(await question()).toMatch(/tell them yourself: Eve Hill"/)
  accepted(await publish())
  const notices = (await sent()).filter(({ text }) => text.includes("no longer on the list for Forum"))
  expect(notices).toMatchObject([{ to: "tom@example.org" }])
  expect(await db().heardFact.count({ where: { part: "last-address" } })).toBe(0)
})

test("a substitute for a chair concerns two people, and so does the undo after a withdrawal", async () => {
  const { admin, eventId, change, move, idOf } = await forum()
  await move("Maps", "09:30")
  await sent()
  const who = await idOf("Ann Young")
  const substitute = { name: "Sam Lee", post: "Wye Trust", email: "sam@example.org" }
  const { changeId } = await change({ what: "substitute", who, scope: "event", ...substitute })
  expect(await db().person.findFirst({ where: substitute })).toMatchObject({ unit: "" })
  expect(new Set((await sent()).map(({ to }) => to))).toEqual(new Set(["ann@example.org", substitute.email]))
  const leave = await db().presence.findFirstOrThrow({ where: { participationId: who } })
  await transaction(async (tx) => endPresence(tx, admin, await lockPresence(tx, eventId, who), leave, now))
  accepted(await undoAndReview(admin, { eventId, changeId }, now))
  expect((await latestPublished(db(), eventId)).snapshot.meetings[0].chair).toEqual([who])
  const texts = (await sent()).map(({ text }) => text).join()
  expect(texts).toMatch(/Sam Lee,\s+You are no longer on the list/)
  expect(texts).toMatch(/You are (now )?leading Maps/)
  expect(texts).not.toContain("no longer leading")
})

test("a speaker who is only text is named when the session moves or is cancelled", async () => {
  const { eventId, move, question } = await forum()
  const line = "Maps: please tell Prof Ruth Adler yourself"
  await move("Maps", "09:30")
  expect(JSON.stringify((await db().lateChange.findFirstOrThrow()).record)).toContain(line)
  await db().meeting.updateMany({ where: { title: "Maps" }, data: { cancelledAt: now } })
  await raiseDraft(db(), eventId)
  expect(await question()).toContain(line)
})

test("two quick moves make one mail, and a switch of sessions brings the new calendar entry", async () => {
  const { move, publish, eventId, idOf } = await forum()
  const toTom = async () => (await sent()).filter(({ to }) => to === "tom@example.org")
  await move("Maps", "09:30")
  await move("Rivers", "11:30")
  expect(await toTom()).toHaveLength(1)
  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { title: "Beavers" } })
  const where = { participationId: await idOf("Tom Reed"), meeting: { title: "Rivers" } }
  await db().meetingScope.updateMany({ where, data: { meetingId } })
  await raiseDraft(db(), eventId)
  accepted(await publish())
  const files = (await toTom()).map(({ files }) => String(files.at(-1).content))
  expect(files).toEqual([expect.stringContaining("SUMMARY:Beavers")])
})

test("a removed person who is mailed is counted, and needs no second confirmation", async () => {
  const { admin, eventId, publish, idOf } = await forum()
  accepted(await deleteParticipants(admin, { eventId, ids: [await idOf("Tom Reed")] }))
  expect((await publishPageData(admin, eventId)).toTell).toBe(1)
  expect(await asEdit({ revision: null, own: [] }, publish)).toMatchObject({ value: { affected: 1, mails: 1 } })
  expect(await sent()).toMatchObject([{ to: "tom@example.org" }])
})

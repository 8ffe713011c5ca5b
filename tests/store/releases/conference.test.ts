import { readFileSync } from "node:fs"
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { eventFor } from "@/lib/core/events/queries/access"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { setOfficeProfile } from "@/lib/kernel/office-profile"
import { verifyBackup } from "@/lib/platform/backup/file"
import { clock } from "@/lib/platform/clock"
import { closeDb, db } from "@/lib/platform/db"
import { migrate } from "@/lib/platform/migrate"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { previewReturn } from "@/lib/workflows/editing/store/preview-return"
import { parseEventFile } from "@/lib/workflows/event-file/rules/read"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { noticePageData } from "@/lib/workflows/small-meetings/queries/notice"
import { makeDatabase } from "@/tests/support/clone"
import { forgetDatabase } from "@/tests/support/forget-database"
import { NEW_YORK } from "@/tests/support/office-profile"
import { readCalendar } from "@/tests/support/releases/read-calendar"
import { accessOf, backupOf, fileOf, RECORDED_AT, RECORDING, releasesAfter } from "@/tests/support/releases/recorded"
import { compareWithBackup } from "@/tests/support/releases/stored-rows"
import { act, actAs, get } from "@/tests/support/releases/visitor"
import { ask } from "@/tests/support/whole-state"

const database = await makeDatabase()
vi.stubEnv("DATABASE_URL", database.url)
vi.stubEnv("SMTP_URL", "smtp://localhost:25")

afterAll(async () => {
  await closeDb()
  await database.drop()
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

async function emptyDatabase(): Promise<void> {
  await closeDb()
  await ask(database.url, "DROP SCHEMA public CASCADE; CREATE SCHEMA public")
  forgetDatabase()
}

/** Restores an installation and signs in. Returns the cells that were lost. */
async function restore(release, prefix, profile): Promise<string[]> {
  const { secret, loginName } = accessOf(release, prefix)
  await emptyDatabase()
  vi.stubEnv("NEXTAUTH_SECRET", secret)
  vi.spyOn(clock, "now").mockReturnValue(RECORDED_AT)
  await loadBackup(database.url, backupOf(release, prefix))
  const { lost } = await compareWithBackup(database.url, backupOf(release, prefix))
  setOfficeProfile(profile)
  await actAs(loginName)
  return lost
}

if (RECORDING) {
  const { ACCESS } = await import("@/tests/support/releases/make-stored")
  vi.stubEnv("NEXTAUTH_SECRET", ACCESS.secret)
  await (await import("@/tests/support/releases/make-conference")).makeConference(RECORDING, database.url, ACCESS)
  await emptyDatabase()
  await migrate(database.url)
  await (await import("@/tests/support/releases/make-assembly")).makeAssembly(RECORDING, database.url, ACCESS.secret)
}

const KEYNOTE = "02-11T14:00 Opening Keynote"
const MAPS = "02-11T16:00 Old Maps"
const COINS = "02-11T16:00 Rare Coins"
const POSTERS = "02-11T19:00 Poster Walk"
const DINNER = "02-12T00:00 Conference Dinner"
const PANEL = "02-12T14:30 Closing Panel"

describe.each(releasesAfter("70fa522fa"))("the English conference of %s", (release) => {
  const { loginName, ids } = accessOf(release, "conference-")
  const scheduleOf = (name: string) => readCalendar(`/p/${ids[name]}/calendar.ics`)
  let lost: string[]

  beforeAll(async () => {
    lost = await restore(release, "conference-", NEW_YORK)
  })

  it("is restored with every cell", () => expect(lost).toEqual([]))

  it.each([
    ["Omar Haddad", "a speaker", [KEYNOTE, MAPS, POSTERS, DINNER, PANEL]],
    ["Ben Carver", "who declined the dinner", [KEYNOTE, COINS, POSTERS, PANEL]],
    ["Cleo Dunn", "with a ticket for Thursday", [KEYNOTE, MAPS, POSTERS, DINNER]],
    ["Dev Elliot", "with a ticket for Friday", [PANEL]],
    // Since 0.6.0 a workshop is an answer, which counts without publication.
    [
      "Eva Frost",
      "whose workshop was imported anew",
      [KEYNOTE, release === "36f3aca5a" ? COINS : MAPS, POSTERS, DINNER, PANEL],
    ],
  ])("keeps the published schedule of %s, %s", async (name, _, sessions) => {
    expect(await scheduleOf(name)).toEqual(sessions)
  })

  it("has the same attendees and days in its event file as in its database", async () => {
    const { tables } = parseEventFile(readFileSync(fileOf(release, "conference-event.json"), "utf8")).value
    const where = { eventId: ids.eventId }
    const scopes = await db().meetingScope.findMany({ where: { meeting: where } })
    const refs = (rows) => Object.fromEntries(rows.map(({ id, ref }) => [id, ref]))
    expect(refs(tables.MeetingScope)).toEqual(refs(scopes))
    expect(scopes.filter(({ kind, ref }) => kind === "PERSON" && ref !== "")).toEqual([])
    const days = (rows) => Object.fromEntries(rows.map(({ id, absentDays }) => [id, absentDays]))
    expect(days(tables.Participation)).toEqual(days(await db().participation.findMany({ where })))
    expect(tables.Participation.flatMap(({ absentDays }) => absentDays)).toContain("2027-02-11")
  })

  it("keeps the dinner's seats, with one reserved place named and one still open", async () => {
    const seats = await db().seatAssignment.findMany({
      where: { plan: { meetingId: ids.dinnerId } },
      include: { participation: { include: { person: true } } },
    })
    const people = seats.map(({ participation }) => participation.person)
    expect(people.map(({ name }) => name)).toEqual(expect.arrayContaining(["Nora Quinn", "Cleo Dunn", "Iris Jones"]))
    expect(people.filter(({ isPlaceholder }) => isPlaceholder)).toHaveLength(1)
  })

  it("keeps the booking series with its cancelled and its moved date", async () => {
    const { roomId } = await db().booking.findUniqueOrThrow({ where: { id: ids.bookingId } })
    const feed = /\/feeds\/[\w-]+/.exec(JSON.stringify(await act("createFeed", { kind: "ROOM", subjectId: roomId })))
    expect((await readCalendar(`${feed}/calendar.ics`)).filter((entry) => entry.includes("Staff"))).toEqual(
      ["02-23T14:00", "03-09T15:00", "03-16T13:00", "03-23T13:00", "03-30T13:00"].map((at) => `${at} Staff meeting`),
    )
  })

  it("shows no name, description, contact or registration on a programme link of an earlier release", async () => {
    const { eventId } = ids
    const token = "p".repeat(43)
    // Only the columns that those releases had, so the rest is filled as the migration fills it.
    await db().$executeRaw`INSERT INTO "FeedLink" (id, kind, "subjectId", "tokenHash", "createdById", "createdByName")
      VALUES ('programme', 'PROGRAMME', ${eventId}, ${linkTokenHash(token)}, '', '')`
    await db()
      .$executeRaw`UPDATE "Event" SET settings = settings || '{"contactName": "Helen Carter", "contactPhone": "555 0100"}'
      WHERE id = ${eventId}`
    await db().$executeRaw`UPDATE "PlanVersion" SET "snapshotStamp" = gen_random_uuid(),
      snapshot = jsonb_set(snapshot, '{meetings,0,description}', '"Private abstract"') WHERE "eventId" = ${eventId}`
    await db().registrationLink.create({ data: { eventId, isOn: true, key: "members-only" } })
    await db().replyForm.upsert({ where: { eventId }, create: { eventId, isOpen: true }, update: { isOpen: true } })
    const read = async () =>
      (await (await get(`/feeds/${token}`)).text()) + (await (await get(`/feeds/${token}/calendar.ics`)).text())
    const secrets = ["Nora Quinn", "Private abstract", "members-only"]
    const before = await read()
    expect(before).toContain("Opening Keynote")
    expect([...secrets, "Helen Carter", "555 0100"].filter((text) => before.includes(text))).toEqual([])
    await act("saveProgrammeChoices", { eventId, showsDetails: true, offersRegistration: true })
    const after = await read()
    expect(secrets.filter((text) => after.includes(text))).toEqual(secrets)
  })

  it("can still publish the late change that was waiting", async () => {
    const { id, displayName: name, role } = await db().user.findUniqueOrThrow({ where: { loginName } })
    const { event } = await eventFor({ kind: "user", id, name, role }, ids.eventId)
    await act("publishDraft", { eventId: event.id, draftRevision: event.draftRevision, number: 2, answerBy: null })
    expect(await scheduleOf("Dev Elliot")).toEqual(["02-12T18:00 Closing Panel"])
  })
})

const LONDON = { language: "en", country: "GB", zone: "Europe/London", organisation: "other" }

describe.each(releasesAfter("36f3aca5a"))("the English demo of %s, with unfinished work", (release) => {
  const { loginName, ids } = accessOf(release, "assembly-")
  const scheduleOf = (name: string) => readCalendar(`/p/${ids[name]}/calendar.ics`)
  let lost: string[]

  beforeAll(async () => {
    lost = await restore(release, "assembly-", LONDON)
  })

  it("is restored with every cell", () => expect(lost).toEqual([]))

  it("shows attendees neither the held-back move nor the new session, and keeps both for the organiser", async () => {
    const schedule = await scheduleOf("Martin Hale")
    expect(schedule).toContain("01-17T09:30 Annual General Meeting")
    expect(schedule.join()).not.toContain("Seed swap")
    expect(await db().meeting.findUnique({ where: { id: ids.heldId } })).toMatchObject({
      startsAt: new Date("2027-01-17T10:00:00Z"),
    })
    expect(await db().meeting.count({ where: { title: "Seed swap" } })).toBe(1)
  })

  it("keeps a deleted session, a removed person and the former seats in the published plan", async () => {
    const where = { eventId: ids.eventId, status: "PUBLISHED" } as const
    const { snapshot } = await db().planVersion.findFirstOrThrow({ where, orderBy: { number: "desc" } })
    expect(snapshot.meetings.map(({ id }) => id)).toContain(ids.deletedId)
    expect(snapshot.people.map(({ id }) => id)).toContain(ids.removedId)
    const drafted = await db().seatAssignment.findMany({ where: { planId: ids.dinnerPlanId } })
    const { seats } = snapshot.seating.find(({ meetingId }) => meetingId === ids.dinnerId)
    const isMoved = ({ participationId, seatId }) =>
      seats.some((seat) => seat.participationId === participationId && seat.seatId !== seatId)
    expect(drafted.filter(isMoved)).toHaveLength(2)
  })

  it("keeps the absent speaker's stand-in, and the substitute", async () => {
    expect(await scheduleOf("Fatima Noor")).toEqual([])
    const speakers = await db().meetingScope.findMany({
      where: { meetingId: ids.workshopId, role: "SPEAK" },
      include: { participation: { include: { person: true } } },
    })
    expect(speakers.map(({ participation }) => participation.person.name)).toEqual(["Nia Chaudhry"])
    expect(await scheduleOf("Grace Linley")).toContain("01-16T09:30 Opening plenary")
  })

  it("would give the absent speaker her talk back on her return", async () => {
    const where = { participation: { person: { name: "Fatima Noor" } }, decision: "APPROVED", endedAt: null }
    const { id, saidAt, participation } = await db().presence.findFirstOrThrow({
      where,
      include: { participation: true },
    })
    const preview = await previewReturn(THE_PROGRAM, { eventId: participation.eventId, id }, saidAt)
    expect(preview).toMatchObject({ value: { roles: [{ standIn: "Nia Chaudhry" }] } })
  })

  it("keeps the series with its skipped and its moved date", async () => {
    const dates = await db().meeting.findMany({ where: { title: "Grants panel" }, orderBy: { startsAt: "asc" } })
    expect(dates.map(({ startsAt }) => startsAt.toISOString().slice(5, 16))).toEqual([
      "01-20T15:00",
      "02-04T11:00",
      "02-10T15:00",
    ])
  })

  it("gives invitees the passcode, on their page and in the notice that is not sent yet", async () => {
    expect(await (await get(`/p/${ids.callLink}`)).text()).toContain("602417")
    const unsent = await db().outboxMessage.findMany({
      where: { sentAt: null, kind: "notice", payload: { path: ["eventId"], equals: ids.callEventId } },
    })
    expect(unsent.map(({ payload }) => payload.text.includes("602417"))).toEqual([true, true])
  })

  it("has the joining details in their fields, in the draft and in every published copy", async () => {
    const call = await db().meeting.findUniqueOrThrow({ where: { id: ids.callId } })
    expect(call).toMatchObject({
      note: "Please read the accounts first.",
      joinNumber: "841 0552 7396",
      joinPasscode: "602417",
      joinDialIn: "+12125550101,,84105527396#,,,,*602417# US (New York)",
    })
    const dates = await db().meeting.findMany({ where: { title: "Grants panel" } })
    expect(dates.map(({ note, joinPasscode }) => [note, joinPasscode])).toEqual(
      Array(3).fill(["Bring the 2026 figures.", "Lm4vK9"]),
    )
    const copies = [db().planVersion, db().noticeRecipient, db().step]
    const stored = JSON.stringify(await Promise.all(copies.map((table) => table.findMany())), (_, value) =>
      typeof value === "bigint" ? "" : value,
    )
    expect(stored).toContain('"joinPasscode":"771204"')
    expect(stored).not.toContain("Passcode: ")
    for (const format of ["xml", "json", "ics"]) {
      const text = await (await get(`/events/${ids.eventId}/schedule/export/${format}`)).text()
      expect([text.includes("Bring a budget"), text.includes("771204")]).toEqual([true, false])
    }
  })

  it("has no unpublished change and nothing to tell because of them", async () => {
    const { id, displayName: name, role } = await db().user.findUniqueOrThrow({ where: { loginName } })
    const organiser = { kind: "user", id, name, role } as const
    for (const meetingId of [ids.callId, ids.seriesMeetingId]) {
      const { state } = await noticePageData(organiser, await smallMeetingFor(organiser, meetingId))
      expect(state).toBe("sent")
    }
    const { event } = await eventFor(organiser, ids.eventId)
    const plans = [await draftPlan(db(), event), (await latestPublished(db(), event.id)).snapshot]
    const [drafted, published] = plans.map(({ meetings }) => meetings.find(({ id }) => id === ids.grantsId))
    for (const meeting of [drafted, published])
      expect(meeting).toMatchObject({ note: "Bring a budget.", joinPasscode: "771204" })
    const { tables } = await verifyBackup(backupOf(release, "assembly-"))
    expect(await db().outboxMessage.count()).toBe(tables.find(({ name }) => name === "OutboxMessage").rows)
  })

  it("has them in their fields when its event file is read", () => {
    const { value } = parseEventFile(readFileSync(fileOf(release, "assembly-call.json"), "utf8"))
    const { Meeting, PlanVersion } = value.tables
    for (const copy of [Meeting[0], PlanVersion[0].snapshot.meetings[0]])
      expect(copy).toMatchObject({ note: "Please read the accounts first.", joinPasscode: "602417" })
  })

  it("lets the checker approve the version that waits", async () => {
    const { id: versionId } = await db().planVersion.findFirstOrThrow({
      where: { eventId: ids.retreatId, number: null },
    })
    await actAs("checker")
    await act("check", { versionId })
    await actAs(loginName)
    await act("publish", { versionId, answerBy: null })
    expect(await db().planVersion.findUnique({ where: { id: versionId } })).toMatchObject({ number: 2 })
  })
})

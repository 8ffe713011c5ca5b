import { afterAll, beforeAll, describe, expect, it, vi } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { eventFor } from "@/lib/core/events/queries/access"
import { setOfficeProfile } from "@/lib/kernel/office-profile"
import { clock } from "@/lib/platform/clock"
import { closeDb, db } from "@/lib/platform/db"
import { makeDatabase } from "@/tests/support/clone"
import { forgetDatabase } from "@/tests/support/forget-database"
import { NEW_YORK } from "@/tests/support/office-profile"
import { readCalendar } from "@/tests/support/releases/read-calendar"
import { accessOf, backupOf, RECORDED_AT, RECORDING, releasesAfter } from "@/tests/support/releases/recorded"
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

if (RECORDING) {
  const { ACCESS } = await import("@/tests/support/releases/make-stored")
  vi.stubEnv("NEXTAUTH_SECRET", ACCESS.secret)
  await (await import("@/tests/support/releases/make-conference")).makeConference(RECORDING, database.url, ACCESS)
}

const KEYNOTE = "02-11T14:00 Opening Keynote"
const MAPS = "02-11T16:00 Old Maps"
const COINS = "02-11T16:00 Rare Coins"
const POSTERS = "02-11T19:00 Poster Walk"
const DINNER = "02-12T00:00 Conference Dinner"
const PANEL = "02-12T14:30 Closing Panel"

describe.each(releasesAfter("70fa522fa"))("the English conference of %s", (release) => {
  const { secret, loginName, ids } = accessOf(release, "conference-")
  const scheduleOf = (name: string) => readCalendar(`/p/${ids[name]}/calendar.ics`)
  let lost: string[]

  beforeAll(async () => {
    await closeDb()
    await ask(database.url, "DROP SCHEMA public CASCADE; CREATE SCHEMA public")
    forgetDatabase()
    vi.stubEnv("NEXTAUTH_SECRET", secret)
    vi.spyOn(clock, "now").mockReturnValue(RECORDED_AT)
    await loadBackup(database.url, backupOf(release, "conference-"))
    ;({ lost } = await compareWithBackup(database.url, backupOf(release, "conference-")))
    setOfficeProfile(NEW_YORK)
    await actAs(loginName)
  })

  it("is restored with every cell", () => expect(lost).toEqual([]))

  it.each([
    ["Omar Haddad", "a speaker", [KEYNOTE, MAPS, POSTERS, DINNER, PANEL]],
    ["Ben Carver", "who declined the dinner", [KEYNOTE, COINS, POSTERS, PANEL]],
    ["Cleo Dunn", "with a ticket for Thursday", [KEYNOTE, MAPS, POSTERS, DINNER]],
    ["Dev Elliot", "with a ticket for Friday", [PANEL]],
    ["Eva Frost", "whose new workshop is not published", [KEYNOTE, COINS, POSTERS, DINNER, PANEL]],
  ])("keeps the published schedule of %s, %s", async (name, _, sessions) => {
    expect(await scheduleOf(name)).toEqual(sessions)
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

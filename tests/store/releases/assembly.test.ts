import { readFileSync } from "node:fs"
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { eventFor } from "@/lib/core/events/queries/access"
import { setOfficeProfile } from "@/lib/kernel/office-profile"
import { verifyBackup } from "@/lib/platform/backup/file"
import { clock } from "@/lib/platform/clock"
import { closeDb, db } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { parseEventFile } from "@/lib/workflows/event-file/rules/read"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { noticePageData } from "@/lib/workflows/small-meetings/queries/notice"
import { makeDatabase } from "@/tests/support/clone"
import { forgetDatabase } from "@/tests/support/forget-database"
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

if (RECORDING) {
  const { ACCESS } = await import("@/tests/support/releases/make-stored")
  vi.stubEnv("NEXTAUTH_SECRET", ACCESS.secret)
  await (await import("@/tests/support/releases/make-assembly")).makeAssembly(RECORDING, database.url, ACCESS.secret)
}

describe.each(releasesAfter("36f3aca5a"))("the English demo of %s, with unfinished work", (release) => {
  const { secret, loginName, ids } = accessOf(release, "assembly-")
  const scheduleOf = (name: string) => readCalendar(`/p/${ids[name]}/calendar.ics`)
  let lost: string[]

  beforeAll(async () => {
    await closeDb()
    await ask(database.url, "DROP SCHEMA public CASCADE; CREATE SCHEMA public")
    forgetDatabase()
    vi.stubEnv("NEXTAUTH_SECRET", secret)
    vi.spyOn(clock, "now").mockReturnValue(RECORDED_AT)
    await loadBackup(database.url, backupOf(release, "assembly-"))
    ;({ lost } = await compareWithBackup(database.url, backupOf(release, "assembly-")))
    setOfficeProfile({ language: "en", country: "GB", zone: "Europe/London", organisation: "other" })
    await actAs(loginName)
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
    const copies = [db().planVersion, db().itinerary, db().noticeRecipient, db().step]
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
    const { Meeting, PlanVersion, Itinerary } = value.tables
    for (const copy of [Meeting[0], PlanVersion[0].snapshot.meetings[0], Itinerary[0].entries[0]])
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

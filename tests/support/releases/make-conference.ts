import { writeFileSync } from "node:fs"
import { vi } from "vitest"
import { importRoomsFile, importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { must } from "@/lib/cli/demo/must"
import { issueClaim } from "@/lib/core/accounts/store/claim"
import { sealAudit } from "@/lib/core/audit/store/seal"
import { eventFor } from "@/lib/core/events/queries/access"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { createEvent } from "@/lib/core/events/store/create"
import { beginNewOffice } from "@/lib/core/office/store/settings"
import type { UserActor } from "@/lib/kernel/actor"
import { setOfficeProfile } from "@/lib/kernel/office-profile"
import { writeBackup } from "@/lib/platform/backup/write"
import { clock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { productVersion } from "@/lib/platform/health"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { setUpOffice } from "@/lib/workflows/start/store/office"
import { NEW_YORK } from "../office-profile"
import { tokenIn } from "./make-plan"
import { type Access, fileOf, RECORDED_AT, writeRecord } from "./recorded"
import { act, actAs } from "./visitor"

const ROOMS = `Room,Capacity,Layout,Venue,Address
Auditorium,40,Theatre,Harbor Center,"5 Example Pier, Boston"
Terrace,24,Banquet,Harbor Center,"5 Example Pier, Boston"
Chart Room,12,Classroom,Harbor Center,"5 Example Pier, Boston"
Reading Room,12,Classroom,Harbor Center,"5 Example Pier, Boston"`

const PEOPLE = `Name,Email,Organization,Ticket type,Workshop,Dinner,Dinner guest,Dietary restrictions,Accessibility needs,T-shirt
Nora Quinn,nora@example.org,Bay Library,Speaker,,Yes,Sam Quinn,Vegetarian,,M
Omar Haddad,omar@example.org,Hill Archive,Speaker,,Yes,,,,L
Ada Brook,ada@example.org,Bay Library,Full conference,Old Maps,Yes,,Nut allergy,,S
Ben Carver,ben@example.org,Hill Archive,Full conference,Rare Coins,No,,,Wheelchair,M
Cleo Dunn,cleo@example.org,Mill Museum,Thursday only,Old Maps,Yes,+1,Vegan,,M
Dev Elliot,dev@example.org,Mill Museum,Friday only,,No,,,,L
Eva Frost,eva@example.org,Bay Library,Full conference,Rare Coins,Yes,,,,S
Finn Gale,finn@example.org,Hill Archive,Thursday only,Rare Coins,Maybe,,,,
Gia Holt,gia@example.org,Mill Museum,Full conference,Old Maps,Yes,,,,M
Hugo Ives,,Bay Library,Friday only,,,,,,XL
Lantern Press x2,desk@example.org,Lantern Press,Full conference,,Yes,,,,`

/** Ruth Okafor speaks but is not on the list. "Poster Walk" is open to all. */
const PROGRAMME = `Date,Start,End,Session,Room,Speakers,Attendees
2027-02-11,9:00,10:00,Opening Keynote,Auditorium,Nora Quinn,Everyone
2027-02-11,11:00,12:00,Old Maps,Chart Room,Omar Haddad,
2027-02-11,11:00,12:00,Rare Coins,Reading Room,Ruth Okafor,
2027-02-11,14:00,15:00,Poster Walk,Reading Room,,
2027-02-11,19:00,22:00,Conference Dinner,Terrace,,Dinner
2027-02-12,9:30,11:00,Closing Panel,Auditorium,Nora Quinn; Omar Haddad,Everyone`

const attendeeId = async (name: string): Promise<string> =>
  (await db().participation.findFirstOrThrow({ where: { person: { name } } })).id

async function setUp({ loginName, password }: Omit<Access, "ids">): Promise<UserActor> {
  await act("claim", { token: (await issueClaim())?.token, loginName, displayName: "Helen Carter", password })
  await actAs(loginName)
  const { id, displayName: name, role } = await db().user.findUniqueOrThrow({ where: { loginName } })
  const organiser = { kind: "user", id, name, role } as const
  await transaction((tx) => beginNewOffice(tx, NEW_YORK))
  setOfficeProfile(NEW_YORK)
  must("office", await setUpOffice(organiser, { name: "Society of Local Collections", settingUp: false }))
  return organiser
}

/** Six Tuesdays across the start of summer time. The second is cancelled, and the third is an hour later. */
async function bookSeries(): Promise<string> {
  const { id: roomId } = await db().room.findFirstOrThrow({ where: { name: "Chart Room" } })
  const booking = { roomId, title: "Staff meeting", from: "09:00", to: "10:00" }
  await act("createSeries", { ...booking, day: "2027-02-23", rule: "FREQ=WEEKLY;COUNT=6" })
  const [first, second, third] = await db().booking.findMany({ orderBy: { startsAt: "asc" } })
  await act("cancelBooking", { bookingId: second.id, revision: second.revision })
  const later = { day: "2027-03-09", from: "10:00", to: "11:00" }
  await act("updateBooking", { ...booking, ...later, bookingId: third.id, revision: third.revision })
  return first.id
}

/** An English installation with one published conference, answers to it, and changes that are not published yet. */
export async function makeConference(release: string, url: string, access: Omit<Access, "ids">): Promise<void> {
  const now = vi.spyOn(clock, "now").mockReturnValue(new Date("2027-01-05T15:00:00Z"))
  const organiser = await setUp(access)
  const details = { title: "Collections Forum", shortTitle: "Forum", startsOn: "2027-02-11", endsOn: "2027-02-12" }
  const { eventId } = must(
    "event",
    await createEvent(organiser, { ...details, zone: NEW_YORK.zone }, initialSettings()),
  )
  const readEvent = async () => must("event", (await eventFor(organiser, eventId)) ?? undefined).event
  must("rooms", await importRoomsFile(organiser, Buffer.from(ROOMS), "rooms.csv"))
  must("people", await importRosterFile(organiser, eventId, Buffer.from(PEOPLE), "people.csv"))
  must("programme", await importScheduleFile(organiser, eventId, Buffer.from(PROGRAMME), "programme.csv"))
  const meetingId = async (title: string) => (await db().meeting.findFirstOrThrow({ where: { title } })).id
  const reserved = await db().participation.findFirstOrThrow({ where: { person: { isPlaceholder: true } } })
  const person = { personId: null, name: "Iris Jones", post: "" }
  const naming = { kind: "name", id: reserved.id, was: "", person, inPlaceOf: "", reason: "" }
  await act("changePlaces", { eventId, changes: [naming] })
  await act("seatEverybody", { eventId })
  const shift = { title: "Front desk 8:00-10:00", standard: "", priority: 2, helperIds: [], dueAt: null }
  await act("createTask", {
    ...shift,
    eventId,
    meetingId: await meetingId("Opening Keynote"),
    ownerId: await attendeeId("Ada Brook"),
  })
  const { draftRevision } = await readEvent()
  await act("publishDraft", { eventId, draftRevision, number: 1, answerBy: null })

  for (const [name, answer] of [
    ["Ada Brook", { answer: "ATTEND" }],
    ["Gia Holt", { answer: "LEAVE", reason: "Travelling" }],
  ] as const) {
    const participationId = await attendeeId(name)
    const { id: recipientId } = await db().noticeRecipient.findFirstOrThrow({ where: { participationId } })
    await act("enterAnswer", { recipientId, ...answer })
  }
  const bookingId = await bookSeries()

  now.mockReturnValue(RECORDED_AT)
  const panelId = await meetingId("Closing Panel")
  const change = changeInput.parse({
    eventId,
    happened: { what: "time", meetingId: panelId, day: "2027-02-12", from: "13:00" },
  })
  const { changeId } = await act("reportChange", change)
  // A sign-up that was imported but not applied.
  const again = PEOPLE.replace("Rare Coins,Yes,,,,S", "Old Maps,Yes,,,,S").replace(/\nLantern.*/, "")
  must("people", await importRosterFile(organiser, eventId, Buffer.from(again), "people.csv"))

  const links: Record<string, string> = {}
  for (const name of PEOPLE.match(/^(?!Name|Lantern)[^,]+/gm) ?? [])
    links[name] = tokenIn(await act("showLink", { eventId, participationId: await attendeeId(name) }))
  const dinnerId = await meetingId("Conference Dinner")
  writeRecord(release, "conference-access.json", {
    ...access,
    ids: { eventId, dinnerId, panelId, changeId, bookingId, ...links },
  })
  const file = await exportEvent(organiser, eventId, { personalData: true, packed: false }, RECORDED_AT)
  writeFileSync(fileOf(release, "conference-event.json"), file?.bytes ?? "")
  await sealAudit(clock.now, 0)
  const about = { version: productVersion(), madeAt: RECORDED_AT, key: access.secret }
  await writeBackup(url, fileOf(release, "conference-backup.huiwu"), about)
}

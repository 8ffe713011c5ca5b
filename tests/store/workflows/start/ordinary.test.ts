import { expect, test } from "vitest"
import { importRoomsFile, importRosterFile } from "@/lib/cli/demo/import-files"
import { must } from "@/lib/cli/demo/must"
import { updateEvent } from "@/lib/core/events/store/update"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { KEYS } from "@/lib/core/imports/schema/preview"
import { previewSchedule } from "@/lib/core/meetings/queries/import"
import { importSchedule } from "@/lib/core/meetings/store/import"
import { previewVenues } from "@/lib/core/venues/queries/import"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { importVenues } from "@/lib/core/venues/store/import"
import { db } from "@/lib/platform/db"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { rankListFor } from "@/lib/workflows/start/queries/guide"
import { raisesNoDoubt, venueIn } from "@/lib/workflows/start/rules/imports"
import { createSession } from "@/lib/workflows/start/store/session"
import { freshDatabase } from "@/tests/support/database"
import { NEW_YORK } from "@/tests/support/office-profile"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const PEOPLE =
  "Name,Board Role,Breakout group,Dietary / Allergies\nAnn Young,Treasurer,Red,Vegan\nTom Reed,President,Blue\nEve Hill,,Red"
const ROOMS = "Room,Capacity,Setup\nTerrace,64,Rounds of 8\nLibrary,30,Theater"
const PROGRAMME = "Date,Start,End,Session,Room\n2027-03-02,9:00,11:00,Opening Plenary,Ballroom"

test("a list and a programme become a seated event, and no venue is invented", async () => {
  await saveOfficeProfile(NEW_YORK)
  const actor = await makeUser("organiser", "ORGANISER")
  const venue = venueIn("Town Hall, 1 High Street, Albany")
  const details = { title: "Forun", shortTitle: "", startsOn: "2027-03-02", endsOn: "2027-03-02", zone: NEW_YORK.zone }
  const { eventId } = must("event", await createSession(actor, { ...details, venue }))
  const input = (csv: string) => ({
    eventId,
    file: { name: "list.csv", bytes: Buffer.from(csv) },
    answers: { [KEYS.defaultVenue]: venue?.name ?? "" },
  })
  const people = must("people", await previewImport(actor, input(PEOPLE)))
  expect(people.fields).not.toContain("ethnicity")
  expect(raisesNoDoubt(people)).toBe(true)
  must("people", await importRosterFile(actor, eventId, Buffer.from(PEOPLE), "list.csv"))
  const programme = must("preview", await previewSchedule(actor, input(PROGRAMME)))
  expect(programme.notes).toContainEqual({ code: "rooms_assumed", data: { seats: 50, rooms: { list: ["Ballroom"] } } })
  expect(raisesNoDoubt(programme)).toBe(false)
  must("programme", await importSchedule(actor, { ...input(PROGRAMME), digest: programme.digest }))
  const misspelt = must("preview", await previewSchedule(actor, input(PROGRAMME.replace("Ballroom", "Balroom"))))
  expect(misspelt.questions.map(({ code }) => code)).toContain("room")
  const rooms = must("rooms", await previewVenues(actor, input(ROOMS)))
  expect(raisesNoDoubt(rooms)).toBe(true)
  must("rooms", await importVenues(actor, { ...input(ROOMS), digest: rooms.digest }))
  must("unplaced", await importRoomsFile(actor, Buffer.from("会场,容量,布置\n东厅,20,圆桌"), "list.csv"))
  expect((await plainRooms()).map(roomTitle)).toEqual([
    "Town Hall · Ballroom",
    "Town Hall · Terrace",
    "Town Hall · Library",
    "东厅",
  ])
  expect(await db().venue.count({ where: { address: "1 High Street, Albany" } })).toBe(1)
  const ranks = await rankListFor(actor, eventId)
  expect(ranks?.proposed.map((id) => ranks.others.find((line) => line.id === id)?.name)).toEqual([
    "Tom Reed",
    "Ann Young",
  ])
  expect(must("seats", await seatEverybody(actor, { eventId }))).toEqual({ meetings: 1 })
  must("title", await updateEvent(actor, eventId, { ...details, title: "Forum", shortTitle: "Forun" }))
  expect(await db().event.findUnique({ where: { id: eventId } })).toMatchObject({ shortTitle: "Forum" })
})

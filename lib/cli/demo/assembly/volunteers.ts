import type { EventHead } from "@/lib/core/events/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { dayAfter } from "@/lib/kernel/when/days"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { addHelpers } from "@/lib/session/shifts/store/helpers"
import { must } from "../must"
import { type DemoShift, planDemoRota } from "../steps/rota"

const VOLUNTEERS = [
  "Alice Trent",
  "Dev Malhotra",
  "Chloe Winter",
  "Ewan Price",
  "Gemma Oakes",
  "Hassan Karim",
  "Joyce Appiah",
  "Kit Salter",
  "Lucy Birch",
  "Marcus Webb",
  "Nora Fielding",
  "Owen Tate",
]

const DESK = { post: "Front desk", place: "Foyer", instructions: "Check people in and hand out their badges." }
const HOST = {
  post: "Room host",
  instructions: "Fill the water jugs, and warn the speaker five minutes before the end.",
}
const CLOAKROOM = { post: "Cloakroom", place: "Beside the main door", instructions: "Give one ticket for each coat." }

function listShifts(firstDay: string): DemoShift[] {
  const hours = (day: number, from: string, to: string): Pick<DemoShift, "from" | "to"> => ({
    from: `${dayAfter(firstDay, day)}T${from}`,
    to: `${dayAfter(firstDay, day)}T${to}`,
  })
  return [
    { ...DESK, ...hours(0, "08:30", "11:00"), holders: [0, 1, 2] },
    { ...DESK, ...hours(0, "11:00", "14:00"), holders: [3, 9] },
    { ...DESK, ...hours(1, "08:30", "10:00"), holders: [0], openPlaces: 1 },
    { ...HOST, ...hours(0, "09:15", "11:00"), follows: "1", holders: [4, 5] },
    { ...HOST, ...hours(0, "13:45", "15:30"), follows: "6", holders: [1] },
    { ...HOST, ...hours(0, "13:45", "15:30"), follows: "7", holders: [10] },
    { ...HOST, ...hours(1, "09:15", "12:00"), follows: "10", holders: [4, 8] },
    {
      ...CLOAKROOM,
      ...hours(0, "08:30", "13:00"),
      holders: [6, 7],
      problem: "The cloakroom is locked at weekends, and I have no key.",
    },
    { ...CLOAKROOM, ...hours(0, "13:00", "17:30"), holders: [8, 11] },
    { ...CLOAKROOM, ...hours(0, "18:30", "22:15"), holders: [5], openPlaces: 1 },
  ]
}

/** Twelve volunteers, who are not on the guest list, staff the front desk, the rooms and the cloakroom. */
export async function rosterVolunteers(organiser: UserActor, { id: eventId, startsOn }: EventHead): Promise<void> {
  const now = clock.now()
  const lines = VOLUNTEERS.map((name) => `${name} ${name.toLowerCase().replace(" ", ".")}@example.org`).join("\n")
  must("volunteers", await addHelpers(organiser, { eventId, personIds: [], lines }, now))
  const rows = await db().participation.findMany({
    where: { eventId, person: { name: { in: VOLUNTEERS } } },
    select: { id: true, person: { select: { name: true } } },
  })
  const helpers = VOLUNTEERS.map((name) => ({
    name,
    id: must(
      name,
      rows.find(({ person }) => person.name === name),
    ).id,
  }))
  await planDemoRota(organiser, { eventId, helpers, shifts: listShifts(startsOn) }, now)
}

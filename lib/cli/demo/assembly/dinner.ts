import { DOOR_SIZE } from "@/lib/core/venues/rules/floor-plan/convert"
import type { FloorEdit } from "@/lib/core/venues/schema/floor-plan"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { editLayout, saveNamedLayout, startLayout } from "@/lib/seating/store/layout"
import { must } from "../must"

const ROOM = { width: 40, height: 34 }

/** The top table comes first, and faces the dance floor. */
const TABLES = [
  { x: 20, y: 18.5, name: "Chair’s table" },
  { x: 7, y: 10, name: "Rosemary" },
  { x: 33, y: 10, name: "Lavender" },
  { x: 7, y: 18.5 },
  { x: 33, y: 18.5 },
  { x: 7, y: 27 },
  { x: 20, y: 27 },
  { x: 33, y: 27 },
]

const ITEMS = [
  { what: "stage", name: "Stage", x: 20, y: 2.5, width: 12, height: 4 },
  { what: "area", name: "Dance floor", x: 20, y: 9.5, width: 10, height: 7 },
  { what: "area", name: "Bar", x: 34, y: 2, width: 8, height: 2 },
  { what: "door", name: "Main door", x: 13.5, y: ROOM.height, ...DOOR_SIZE },
  { what: "door", name: "Terrace door", x: 0, y: 4, ...DOOR_SIZE },
] as const

/** A new object stands wherever there is space and may enlarge the room, so the room gets its size again after each. */
const EDITS: readonly FloorEdit[] = [
  { op: "room", ...ROOM },
  ...TABLES.flatMap(({ x, y, name }, at): FloorEdit[] => [
    { op: "move", id: `0/${at}`, x, y },
    ...(name ? [{ op: "rename", id: `0/${at}`, name } as const] : []),
  ]),
  { op: "main", id: "0/0", main: true },
  ...ITEMS.flatMap(({ what, name, ...place }, at): FloorEdit[] => [
    { op: "add", key: `i${at}`, what, name },
    { op: "place", id: `item:i${at}`, angle: 0, ...place },
    { op: "room", ...ROOM },
  ]),
]

/** Draws the floor plan of the dinner, at whose tables people sit already, and keeps it for the room. */
export async function drawDinner(organiser: UserActor, eventId: string): Promise<void> {
  const { id: planId } = await db().seatingPlan.findFirstOrThrow({
    where: { eventId, meeting: { title: "Annual dinner" } },
  })
  const plan = { eventId, planId }
  const from = { kind: "tables", guests: 10 * TABLES.length, size: 10 } as const
  must("dinner tables", await startLayout(organiser, { ...plan, from }))
  for (const edit of EDITS) must("floor plan", await editLayout(organiser, { ...plan, edit }))
  must("saved layout", await saveNamedLayout(organiser, { ...plan, name: "Dinner dance" }))
}

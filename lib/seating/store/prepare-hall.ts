import type { EventAccess } from "@/lib/core/events/queries/access"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { setRanks } from "@/lib/core/people/store/ranks"
import { leaderIdsOn } from "@/lib/core/rank/queries/leaders"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import { layOutTables } from "@/lib/core/venues/rules/floor-plan/first-layout"
import { diningLayout, usualTableSize } from "@/lib/core/venues/rules/usual-hall"
import type { HallDescription } from "@/lib/core/venues/schema"
import { MAX_TABLES } from "@/lib/core/venues/schema/floor-plan"
import { drawUsualHall } from "@/lib/core/venues/store/usual-hall"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { firstTables } from "../rules/first-tables"
import type { SeatingSituation } from "../rules/situation"
import { LONGEST_TOP_TABLE, topTablePeople } from "../rules/top-table"

/**
 * With an event's first plan, the office's leaders who have no rank get the next ones, in their order. The organiser can then see and
 * change them. Returns the new ranks; there are none if the actor may not edit people.
 */
async function rankLeaders(
  tx: Tx,
  actor: Actor,
  access: EventAccess,
  { participants }: SeatingSituation,
): Promise<ReadonlyMap<string, number>> {
  const { event } = access
  if ((await tx.seatingPlan.count({ where: { eventId: event.id } })) > 0) return new Map()
  const last = Math.max(0, ...participants.map(({ rank }) => rank ?? 0))
  const leaders = (await leaderIdsOn(event.startsOn, tx)).flatMap((leaderId) =>
    participants.filter(
      ({ personId, rank, category }) => personId === leaderId && rank === null && category !== "STAFF",
    ),
  )
  const ranks = new Map(leaders.map(({ id }, index) => [id, last + index + 1]))
  return (await setRanks(tx, actor, access, ranks)).ok ? ranks : new Map()
}

/** Ranks the office's leaders, and gives a room without a hall one that suits what the event holds in it. */
export async function prepareHall(
  tx: Tx,
  actor: Actor,
  access: EventAccess,
  situation: SeatingSituation,
): Promise<void> {
  const { meeting, participants, roomHallId } = situation
  const ranks = await rankLeaders(tx, actor, access, situation)
  const room = roomHallId === null && (await plainRooms(tx)).find(({ id }) => id === meeting.roomId)
  if (!room) return
  const meetings = (await meetingPlansOf(access.event.id, tx)).filter(
    ({ roomId, cancelled }) => roomId === room.id && !cancelled,
  )
  const people = participants.map((person) => ({ ...person, rank: ranks.get(person.id) ?? person.rank }))
  const needed = meetings.map(
    ({ scopes }) => topTablePeople(people, new Set(resolveScope(scopes, participants, ["CHAIR"])), 0).length,
  )
  // Without a top table, talks in the room of a dinner get no seats.
  const seated = people.some(({ rank }) => rank !== null) ? meetings : [meeting]
  await drawUsualHall(tx, actor, room, {
    isForMeals: seated.every(({ kind }) => kindRules(kind).meal === "isMeal"),
    atTopTable: Math.min(LONGEST_TOP_TABLE, Math.max(0, ...needed)),
  })
}

/**
 * The own layout with which a meal starts: round tables for its guests. Null if it is no meal, nobody comes yet, or the room was drawn with
 * tables to eat at. `before` and `after`: the meeting's seating before and after `prepareHall`.
 */
export async function mealLayout(
  tx: Tx,
  before: SeatingSituation,
  after: SeatingSituation,
): Promise<HallDescription | null> {
  const { meeting, attendIds, hall } = after
  if (kindRules(meeting.kind).meal !== "isMeal" || attendIds.length === 0 || !hall) return null
  const hasDesks = before.hall?.description.sections.some(({ layout }) => layout?.kind === "classroom")
  if (before.hall?.geometry.tables.length && !hasDesks) return null
  const usual = diningLayout((await plainRooms(tx)).find(({ id }) => id === meeting.roomId)?.layouts ?? [])
  const size = usualTableSize(usual ?? { layout: "", capacity: attendIds.length })
  const tables = firstTables(after, { guests: attendIds.length, size: Math.max(2, size) })
  return tables.length > MAX_TABLES ? null : layOutTables(hall.name, tables)
}

import type { EventSettings } from "@/lib/events/schema"
import type { Prisma } from "@/lib/generated/prisma/client"
import { meetingPlansOf } from "@/lib/meetings/queries/plan"
import { SEATED_ROLES } from "@/lib/meetings/rules/needs-seat"
import { resolveScope } from "@/lib/meetings/rules/resolve"
import { indexRoster } from "@/lib/meetings/rules/roster-index"
import type { MeetingPlan } from "@/lib/meetings/schema"
import { participantsOf } from "@/lib/people/queries/participants"
import type { Participant } from "@/lib/people/schema"
import { db, type Tx } from "@/lib/platform/db"
import { presenceOf } from "@/lib/presence/queries/presence"
import type { Presence } from "@/lib/presence/rules/at-meeting"
import { comingTo } from "@/lib/presence/rules/meeting-lists"
import { storedHall } from "@/lib/venues/queries/halls"
import { hallGeometry } from "@/lib/venues/rules/geometry"
import type { HallDescription, HallGeometry } from "@/lib/venues/schema"
import { withClosed } from "../rules/closed-seats"
import { openHolds } from "../rules/hold"
import { awayNow, type HallFrom, keptSeats } from "../rules/shared-hall"
import {
  planState,
  type SeatHallInput,
  type SeatHold,
  type SeatingSeat,
  type SeatingSettings,
  type SeatReserve,
  seatingSettings,
} from "../schema"
import { type Constraint, storedConstraints } from "../schema/constraint"
import type { TableSettings } from "../schema/table"
import { type ReasonsOf, storedSeats } from "./stored-seats"

export type StoredPlan = {
  id: string
  revision: number
  hallId: string
  settings: SeatingSettings
  holds: SeatHold[]
  reserves: SeatReserve[]
  constraints: Constraint[]
  tables: TableSettings
  /** Seats closed for this meeting. They are marked as out of use in `geometry`. */
  closed: string[]
  /** People whose seat in the followed plan stays empty at this meeting. */
  away: string[]
  seats: SeatingSeat[]
  /** The plan whose hall seats this one follows. */
  hallFrom: HallFrom | null
}

/** Everything needed for the seating of one meeting: participants, hall, current seats. */
export type SeatingSituation = {
  meeting: MeetingPlan
  participants: readonly Participant[]
  /** Who comes and needs a seat: without people on leave, with substitutes. */
  attendIds: string[]
  /** People on leave, or represented, who would need one. */
  awayIds: string[]
  presence: Presence
  /** The hall of the plan, or of the meeting's room while there is no plan; null when the room has none. */
  hall: { id: string; name: string; description: HallDescription; geometry: HallGeometry } | null
  /** The hall of the meeting's room. */
  roomHallId: string | null
  plan: StoredPlan | null
}

const withHall = {
  hall: { select: { id: true, name: true, description: true } },
  hallFrom: { select: { id: true, meeting: { select: { title: true } } } },
} satisfies Prisma.SeatingPlanInclude

type PlanRow = Prisma.SeatingPlanGetPayload<{ include: typeof withHall }>
type SeatsByPlan = ReadonlyMap<string, SeatingSeat[]>

/** Without the seats on the stage, which are never shared. */
function hallFromOf({ hallFrom }: PlanRow, geometry: HallGeometry, taken: SeatsByPlan): HallFrom | null {
  if (!hallFrom) return null
  const stage = new Set(geometry.seats.filter((seat) => seat.area === "stage").map((seat) => seat.id))
  const seats = (taken.get(hallFrom.id) ?? []).filter((one) => !stage.has(one.seatId))
  return { planId: hallFrom.id, title: hallFrom.meeting.title, seats }
}

function storedPlan(row: PlanRow, geometry: HallGeometry, taken: SeatsByPlan): StoredPlan {
  const { holds, reserves, tables, closed, away, ...settings } = planState.parse(row.settings)
  const hallFrom = hallFromOf(row, geometry, taken)
  const seats = taken.get(row.id) ?? []
  return {
    id: row.id,
    revision: row.revision,
    hallId: row.hallId,
    settings: seatingSettings.parse(settings),
    holds: openHolds(holds, seats),
    reserves: openHolds(reserves, seats),
    constraints: storedConstraints(row.constraints),
    tables,
    closed,
    away: awayNow(away, hallFrom, seats),
    seats,
    hallFrom,
  }
}

/**
 * The seating of all meetings with a hall or a plan, in the office's order. `meetingId`: only this meeting, with the
 * reasons for its seats. `people`: only these participants. Callers check permissions.
 */
export async function seatingSituations(
  eventId: string,
  meetingId: string | null = null,
  tx: Tx = db(),
  people?: readonly string[],
): Promise<SeatingSituation[]> {
  const participants = await participantsOf(eventId, tx, people)
  const meetings = await meetingPlansOf(eventId, tx, meetingId)
  const reasonsOf = meetingId === null ? [] : (people ?? "everybody")
  return situationsIn({ eventId, meetings, participants, reasonsOf }, meetingId, tx)
}

type Known = {
  eventId: string
  meetings: readonly MeetingPlan[]
  participants: readonly Participant[]
  /** Undefined: as stored. */
  presence?: Presence
  /** Undefined: nobody's. */
  reasonsOf?: ReasonsOf
}

/** The same for callers that have read the event's meetings and people already. */
export async function situationsIn(
  { eventId, meetings, participants, presence: known, reasonsOf = [] }: Known,
  meetingId: string | null,
  tx: Tx,
): Promise<SeatingSituation[]> {
  const chosen = meetings.filter((meeting) => (meetingId === null ? !meeting.cancelled : meeting.id === meetingId))
  const [rows, halls, presence] = await Promise.all([
    tx.seatingPlan.findMany({ where: { eventId, meetingId: { in: chosen.map(({ id }) => id) } }, include: withHall }),
    tx.hall.findMany({ where: { roomId: { in: chosen.flatMap((meeting) => meeting.roomId ?? []) } } }),
    known ?? presenceOf(eventId, tx),
  ])
  const taken = await storedSeats(
    tx,
    rows.flatMap(({ id, hallFromId }) => (hallFromId ? [id, hallFromId] : id)),
    reasonsOf,
  )
  const plans = new Map(rows.map((row) => [row.meetingId, row]))
  const hallOfRoom = new Map(halls.map((hall) => [hall.roomId, hall]))
  const drawn = new Map<string, { description: HallDescription; geometry: HallGeometry }>()
  const drawnOnce = (hall: { id: string; description: unknown }) => {
    const known = drawn.get(hall.id)
    if (known) return known
    const description = storedHall(hall.description)
    const made = { description, geometry: hallGeometry(description) }
    drawn.set(hall.id, made)
    return made
  }
  const roster = indexRoster(participants)
  return chosen.flatMap((meeting) => {
    const row = plans.get(meeting.id)
    const roomHall = meeting.roomId ? hallOfRoom.get(meeting.roomId) : undefined
    const hall = row?.hall ?? roomHall
    if (!hall && meetingId === null) return []
    const drawing = hall ? drawnOnce(hall) : null
    const plan = row && drawing ? storedPlan(row, drawing.geometry, taken) : null
    const attendIds = comingTo(meeting, roster, presence, SEATED_ROLES)
    const coming = new Set(attendIds)
    return {
      meeting,
      participants,
      attendIds,
      awayIds: [...resolveScope(meeting.scopes, roster, SEATED_ROLES)].filter((id) => !coming.has(id)),
      presence,
      hall:
        hall && drawing
          ? {
              id: hall.id,
              name: hall.name,
              description: drawing.description,
              geometry: withClosed(drawing.geometry, plan?.closed ?? []),
            }
          : null,
      roomHallId: roomHall?.id ?? null,
      plan,
    }
  })
}

/** The part of a situation that the engine and the checks need. */
export function engineInput(
  situation: SeatingSituation,
  geometry: HallGeometry,
  customs: EventSettings,
  settings: SeatingSettings,
): SeatHallInput {
  const { meeting, participants, attendIds, plan, presence } = situation
  const roster = indexRoster(participants)
  const away = new Set(plan?.away)
  const group = meeting.scopes.find((item) => item.role === "CHAIR" && item.kind === "EXECUTIVE_GROUP")
  const input = {
    geometry,
    participants,
    attendIds: away.size === 0 ? attendIds : attendIds.filter((id) => !away.has(id)),
    chairGroup: group?.ref || null,
    chairIds: comingTo(meeting, roster, presence, ["CHAIR"]),
    speakerIds: comingTo(meeting, roster, presence, ["SPEAK"]),
    kind: meeting.kind,
    settings,
    customs,
    constraints: plan?.constraints ?? [],
  }
  return { ...input, locked: keptSeats(plan, input) }
}

import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { groupsOf } from "@/lib/core/people/queries/participants"
import { storedHall } from "@/lib/core/venues/rules/stored"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { type RostrumAlarm, rostrumAlarmOf } from "../rules/release/difference"
import { freezeSeating } from "../rules/release/freeze"
import type { SeatingSituation } from "../rules/situation"
import { alarmsOf } from "../rules/states"
import type { ReleaseHead, ReleaseSnapshot } from "../schema/release"
import { releaseFormat } from "../schema/release-format"
import { seatingSituations } from "./situation"

const HEAD = {
  id: true,
  number: true,
  status: true,
  planRevision: true,
  note: true,
  authorId: true,
  authorName: true,
  submittedAt: true,
  checkerName: true,
  checkedAt: true,
  approverName: true,
  approvedAt: true,
  returnReason: true,
} as const

/** All releases of one meeting's plan, newest first, without their seats. Callers check permissions. */
export const releaseHeads = (tx: Tx, eventId: string, meetingId: string): Promise<ReleaseHead[]> =>
  tx.seatingRelease.findMany({
    where: { plan: { eventId, meetingId } },
    select: HEAD,
    orderBy: { number: "desc" },
    take: 200,
  })

/** The frozen seats of one release, or null. Callers check permissions. */
export async function frozenRelease(
  tx: Tx,
  eventId: string,
  meetingId: string,
  number: number,
): Promise<ReleaseSnapshot | null> {
  const row = await tx.seatingRelease.findFirst({
    where: { number, plan: { eventId, meetingId } },
    select: { snapshot: true },
  })
  return row && releaseFormat.open(row.snapshot)
}

/**
 * The current seats of one meeting in frozen form, with the plan they come from; null when the meeting has no plan.
 * Under the event's lock this is exactly one revision of the plan. Callers check permissions.
 */
export async function seatingNow(
  tx: Tx,
  event: EventHead,
  meetingId: string,
): Promise<{ planId: string; revision: number; snapshot: ReleaseSnapshot } | null> {
  const [situation] = await seatingSituations(event.id, meetingId, tx)
  const plan = situation?.plan
  if (!situation || !plan) return null
  const hall = await tx.hall.findUniqueOrThrow({ where: { id: plan.hallId } })
  const roomId = situation.meeting.roomId ?? hall.roomId
  const row = await tx.room.findUnique({ where: { id: roomId }, include: { venue: true } })
  const groups = await groupsOf(event.id, tx)
  const snapshot = freezeSeating({
    event,
    meeting: situation.meeting,
    participants: situation.participants,
    presence: situation.presence,
    seats: plan.seats,
    companions: plan.holds.map(({ seatId }) => seatId),
    groups,
    room: row && {
      id: row.id,
      name: row.name,
      floor: row.floor,
      venueId: row.venueId,
      venueName: row.venue.name,
      address: row.venue.address,
    },
    hall: {
      id: hall.id,
      roomId: hall.roomId,
      name: hall.name,
      description: plan.layout ?? storedHall(hall.description),
    },
  })
  return { planId: plan.id, revision: plan.revision, snapshot }
}

/** How the stage differs from the approved one (rostrumAlarmOf); null while none is. Callers check permissions. */
export async function rostrumAlarm(tx: Tx, event: EventHead, meetingId: string): Promise<RostrumAlarm | null> {
  const approved = await tx.seatingRelease.findFirst({
    where: { status: "APPROVED", plan: { eventId: event.id, meetingId } },
    orderBy: { number: "desc" },
    select: { number: true, snapshot: true },
  })
  const now = approved && (await seatingNow(tx, event, meetingId))
  if (!approved || !now) return null
  return rostrumAlarmOf(approved.number, releaseFormat.open(approved.snapshot), now.snapshot)
}

/** The same for a page; null also when the actor may not see the event. */
export async function rostrumAlarmFor(actor: Actor, eventId: string, meetingId: string): Promise<RostrumAlarm | null> {
  const access = await eventFor(actor, eventId)
  return access && rostrumAlarm(db(), access.event, meetingId)
}

/**
 * The alarms of an event by meeting id. `situations`: the event's seating, if it has been read already. Callers check
 * permissions.
 */
export async function rostrumAlarms(
  event: EventHead,
  situations: readonly SeatingSituation[],
  tx: Tx = db(),
): Promise<Map<string, RostrumAlarm>> {
  const approved = await tx.seatingRelease.findMany({
    where: { status: "APPROVED", plan: { eventId: event.id } },
    select: { planId: true, number: true, snapshot: true },
    distinct: ["planId"],
    orderBy: [{ planId: "asc" }, { number: "desc" }],
  })
  return alarmsOf(situations, approved, toMinutes(clock.now()))
}

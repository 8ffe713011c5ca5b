import type { EventHead } from "@/lib/core/events/schema"
import { type KnownPlan, readPlan } from "@/lib/core/meetings/queries/known-plan"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { plainPresence } from "@/lib/core/presence/rules/plain"
import { plainTravel } from "@/lib/core/venues/queries/rooms"
import { DAY } from "@/lib/kernel/day-minutes"
import { contains, type Interval, toMinutes } from "@/lib/kernel/interval"
import { instantOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { conflictSettings } from "../rules/settings"
import type { Confirmation, ConflictPlan, OutsideHold } from "../schema"
import { outsideHolds } from "./outside"

/** The period from the first to the last day of the event or of its meetings, plus one day on both sides. */
function reachOf(event: EventHead, meetings: readonly MeetingPlan[]): Interval {
  const times = meetings.flatMap(({ from, to }) => (from === null || to === null ? [] : [from, to]))
  for (const day of [event.startsOn, event.endsOn]) {
    const noon = instantOf(day, "12:00", event.zone)
    if (noon) times.push(toMinutes(noon))
  }
  return { from: Math.min(...times) - DAY, to: Math.max(...times) + DAY }
}

/** The approvals and refusals of rooms for the event's meetings. */
async function confirmationsOf(eventId: string, tx: Tx): Promise<Confirmation[]> {
  const rows = await tx.roomConfirmation.findMany({ where: { meeting: { eventId } }, orderBy: { meetingId: "asc" } })
  return rows.map(({ meetingId, roomId, startsAt, endsAt, status }) => ({
    meetingId,
    roomId,
    status,
    from: toMinutes(startsAt),
    to: toMinutes(endsAt),
  }))
}

/** For the facts: what takes the time of the event's rooms and people from outside. Callers check permissions. */
export const installation = (
  tx: Tx,
  {
    event,
    meetings,
    rooms,
    participants,
  }: { event: EventHead } & Pick<ConflictPlan, "meetings" | "rooms" | "participants">,
): Promise<OutsideHold[]> =>
  outsideHolds(tx, { eventId: event.id, within: reachOf(event, meetings), rooms, participants })

/** Everything the conflict engine needs of an event. Callers check permissions. */
export const conflictPlanOf = async (event: EventHead, tx: Tx = db()): Promise<ConflictPlan> =>
  conflictPlan(await readPlan(event, tx), tx)

/** The same for a plan that has been read already. */
export async function conflictPlan({ event, meetings, ...known }: KnownPlan, tx: Tx): Promise<ConflictPlan> {
  const [{ participants }, rooms, travel, office, confirmations, presence] = await Promise.all([
    known.roster(),
    known.rooms(),
    plainTravel(tx),
    officeSettingsOf(tx),
    confirmationsOf(event.id, tx),
    presenceOf(event.id, tx),
  ])
  const outside = await outsideHolds(tx, { eventId: event.id, within: reachOf(event, meetings), rooms, participants })
  return {
    zone: event.zone,
    meetings,
    participants,
    rooms,
    travel,
    outside,
    said: plainPresence(presence),
    settings: conflictSettings(event, office),
    confirmations,
  }
}

/**
 * The same plan with other meetings. Outside holds are read again only when the period has grown.
 */
export async function planWith(
  before: ConflictPlan,
  { event, meetings }: Pick<KnownPlan, "event" | "meetings">,
  tx: Tx,
): Promise<ConflictPlan> {
  const then = reachOf(event, before.meetings)
  const now = reachOf(event, meetings)
  if (contains(then, now)) return { ...before, meetings }
  const { rooms, participants } = before
  return {
    ...before,
    meetings,
    outside: await outsideHolds(tx, { eventId: event.id, within: now, rooms, participants }),
  }
}

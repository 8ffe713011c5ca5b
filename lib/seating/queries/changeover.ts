import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { displayNames } from "@/lib/core/people/rules/display-names"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { changeOver, type RoomTurn } from "../rules/change/change-over"
import type { SeatingSituation } from "../rules/situation"
import { seatingSituations } from "./situation"

export type ChangeOverPage = {
  event: EventHead
  title: string
  /** The changes before and after this meeting; null when the room has no other meeting. */
  turns: { into: RoomTurn | null; outOf: RoomTurn | null }
  geometry: HallGeometry | null
  /** Participation id → displayed name. */
  names: ReadonlyMap<string, string>
  /** Minutes the room needs to be cleared after a meeting. */
  clear: number
}

/** Null when the event or meeting does not exist or the actor may not see it. */
export async function changeOverFor(actor: Actor, eventId: string, meetingId: string): Promise<ChangeOverPage | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const all = await seatingSituations(eventId)
  const own =
    all.find((situation) => situation.meeting.id === meetingId) ?? (await seatingSituations(eventId, meetingId))[0]
  if (!own) return null
  const { meeting, hall } = own
  const room = meeting.roomId === null ? null : await db().room.findUnique({ where: { id: meeting.roomId } })
  const sameRoom = all
    .filter(
      (situation) =>
        situation.meeting.roomId === meeting.roomId &&
        situation.meeting.from !== null &&
        situation.meeting.id !== meetingId,
    )
    .sort((a, b) => (a.meeting.from ?? 0) - (b.meeting.from ?? 0))
  const at = meeting.from
  const earlier = at === null ? undefined : sameRoom.filter((situation) => (situation.meeting.from ?? 0) < at).at(-1)
  const later = at === null ? undefined : sameRoom.find((situation) => (situation.meeting.from ?? 0) >= at)
  return {
    event: access.event,
    title: meeting.title,
    turns: { into: earlier ? turn(earlier, own) : null, outOf: later ? turn(own, later) : null },
    geometry: hall?.geometry ?? null,
    names: displayNames(own.participants, assemblyOf(access.event)),
    clear: room?.clearAwayMinutes ?? 0,
  }
}

function turn(before: SeatingSituation, after: SeatingSituation): RoomTurn {
  const geometry = after.hall?.geometry
  const missing = [before, after].find((situation) => !situation.plan)?.meeting.title ?? ""
  return {
    before: { title: before.meeting.title, to: before.meeting.to },
    after: { title: after.meeting.title, from: after.meeting.from },
    change: before.plan && after.plan && geometry ? changeOver(before.plan.seats, after.plan.seats, geometry) : null,
    missing,
  }
}

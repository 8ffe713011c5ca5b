import type { EventHead } from "@/lib/core/events/schema"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import type { RoomDto } from "@/lib/core/venues/schema"
import { db, type Tx } from "@/lib/platform/db"
import type { MeetingPlan } from "../schema"
import { meetingPlansOf } from "./plan"
import { type MeetingRoster, rosterOf } from "./roster"

/** The plan of an event, read once per transaction and passed to everything that judges, freezes or changes it. */
export type KnownPlan = {
  readonly event: EventHead
  /** In the office's order. */
  readonly meetings: readonly MeetingPlan[]
  /** All participants and rooms, read on first use. */
  roster(): Promise<MeetingRoster>
  rooms(): Promise<readonly RoomDto[]>
}

/** Reads the plan of an event. Callers check permissions. */
export async function readPlan(event: EventHead, tx: Tx = db()): Promise<KnownPlan> {
  const meetings = await meetingPlansOf(event.id, tx)
  let roster: Promise<MeetingRoster> | undefined
  let rooms: Promise<readonly RoomDto[]> | undefined
  return {
    event,
    meetings,
    roster: () => {
      roster ??= rosterOf(event, tx)
      return roster
    },
    rooms: () => {
      rooms ??= plainRooms(tx)
      return rooms
    },
  }
}

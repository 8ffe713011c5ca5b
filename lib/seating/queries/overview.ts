import { mayEditArea, mayReadFindings } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { severitiesOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { chosenFindings } from "../checks"
import { sessionsToFillIn } from "../rules/change/fill-in"
import type { RostrumAlarm } from "../rules/release/difference"
import type { SeatingSituation } from "../rules/situation"
import { type SeatingState, statesOf } from "../rules/states"
import { seatsByGivenRank } from "../rules/top-table"
import { historyOf } from "./history"
import { rostrumAlarms } from "./release"
import { seatingSituations } from "./situation"
import { type UnseatedMeeting, unseatedMeetings } from "./unseated"

/**
 * The seating of all meetings in rooms with a hall, with its findings. Registration is included only if it has a plan.
 * `situations`: the event's seating, if it has been read already. Callers check permissions.
 */
export async function seatingStates(
  event: EventHead,
  tx: Tx = db(),
  situations?: readonly SeatingSituation[],
): Promise<SeatingState[]> {
  const all = situations ?? (await seatingSituations(event.id, null, tx))
  return statesOf(all, event.settings, await historyOf(event, { tx }))
}

export type SeatingOverview = {
  event: EventHead
  states: SeatingState[]
  /** Meetings whose stage has changed since it was approved. */
  alarms: ReadonlyMap<string, RostrumAlarm>
  /** In an ordinary event, the meetings that can still be seated. */
  unseated: UnseatedMeeting[]
  /** How many seated sessions have a free seat for somebody who lacks one. */
  incomplete: number
  mayEdit: boolean
}

/** Null when the actor may not see the event. */
export async function seatingOverviewFor(actor: Actor, eventId: string): Promise<SeatingOverview | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const mayEdit = mayEditArea(actor, access.membership, "seating")
  const { event } = access
  const reads = mayReadFindings(actor)
  const situations = await seatingSituations(eventId)
  const chosen = await severitiesOf(event)
  const states = (await seatingStates(event, db(), situations)).map(({ plan, ...state }) => ({
    ...state,
    plan: plan && { ...plan, findings: reads ? chosenFindings(plan.findings, chosen) : [] },
  }))
  const unseated = seatsByGivenRank(event.settings) ? await unseatedMeetings(eventId) : []
  return {
    event,
    states,
    unseated,
    incomplete: sessionsToFillIn(situations, event.settings).length,
    alarms: reads ? await rostrumAlarms(event, situations) : new Map(),
    mayEdit,
  }
}

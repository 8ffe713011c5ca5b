import { mayEditArea, mayReadFindings } from "@/lib/events/policy"
import { eventFor } from "@/lib/events/queries/access"
import type { EventHead } from "@/lib/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { oncePer } from "@/lib/kernel/recent"
import { kindRules } from "@/lib/meetings/schema/kinds"
import { officeSettingsOf } from "@/lib/office/queries/settings"
import { db, type Tx } from "@/lib/platform/db"
import { chosenFindings } from "../checks"
import { checkSeating } from "../rules/check"
import { deputyRanks } from "../rules/check-delegations"
import type { RostrumAlarm } from "../rules/release/difference"
import type { SeatingFinding } from "../schema"
import { historyOf } from "./history"
import { rostrumAlarms } from "./release"
import { engineInput, type SeatingSituation, seatingSituations } from "./situation"

/** The state of the seating of one meeting. */
export type SeatingState = {
  meetingId: string
  code: string
  title: string
  kind: string
  /** Minutes since the epoch (UTC); null = not scheduled yet. */
  from: number | null
  hallId: string
  hallName: string
  attending: number
  plan: { id: string; seated: number; unseated: number; locked: number; findings: SeatingFinding[] } | null
}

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
  const history = await historyOf(event, { tx })
  const ranksOf = oncePer((participants: SeatingSituation["participants"]) =>
    deputyRanks({ participants, customs: event.settings }),
  )
  return all.flatMap((situation) => {
    const { meeting, hall, plan, attendIds } = situation
    if (!hall || (!plan && !kindRules(meeting.kind).seated)) return []
    const seated = new Set(plan?.seats.map((seat) => seat.participationId))
    return {
      meetingId: meeting.id,
      code: meeting.code,
      title: meeting.title,
      kind: meeting.kind,
      from: meeting.from,
      hallId: hall.id,
      hallName: hall.name,
      attending: attendIds.length,
      plan: plan && {
        id: plan.id,
        seated: seated.size,
        unseated: attendIds.filter((id) => !seated.has(id)).length,
        locked: plan.seats.filter((seat) => seat.locked).length,
        findings: [
          ...strayPlan(situation),
          ...checkSeating({
            ...engineInput(situation, hall.geometry, event.settings, plan.settings),
            seats: plan.seats,
            holds: plan.holds,
            reserves: plan.reserves,
            history,
            nameRank: ranksOf(situation.participants),
          }),
        ],
      },
    }
  })
}

/** Seats planned for a hall the meeting has left. They are kept, to be carried over or arranged anew. */
const strayPlan = ({ meeting, plan, hall, roomHallId }: SeatingSituation): SeatingFinding[] =>
  plan && hall && plan.seats.length > 0 && meeting.roomId !== null && roomHallId !== plan.hallId
    ? [{ code: "other_hall", severity: "blocksPublishing", participationIds: [], seatIds: [], hall: hall.name }]
    : []

export type SeatingOverview = {
  event: EventHead
  states: SeatingState[]
  /** Meetings whose stage has changed since it was approved. */
  alarms: ReadonlyMap<string, RostrumAlarm>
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
  const chosen = { ...(await officeSettingsOf()).severities, ...event.settings.severities }
  const states = (await seatingStates(event, db(), situations)).map(({ plan, ...state }) => ({
    ...state,
    plan: plan && { ...plan, findings: reads ? chosenFindings(plan.findings, chosen) : [] },
  }))
  return { event, states, alarms: reads ? await rostrumAlarms(event, situations) : new Map(), mayEdit }
}

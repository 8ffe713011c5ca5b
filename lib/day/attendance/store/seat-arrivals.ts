import type { Writing } from "@/lib/core/contracts/change"
import { isMeetingOver } from "@/lib/core/events/rules/meeting-end"
import type { Seat } from "@/lib/core/venues/schema"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { seatingSituations } from "@/lib/seating/queries/situation"
import { partyIdsByMember } from "@/lib/seating/rules/parties"
import type { SeatingSituation } from "@/lib/seating/rules/situation"
import type { SeatMove } from "@/lib/seating/schema"
import { moveSeats } from "@/lib/seating/store/move"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { chooseChair } from "../rules/free-chair"

type Taken = { readonly participationId: string; readonly seatId: string }

/** A chair is free if nobody who comes has it, in the draft or as published. One that a person who stays away still has is taken last. */
function planMoves(situation: SeatingSituation, published: readonly Taken[], ids: readonly string[]): SeatMove[] {
  const { hall, plan, participants } = situation
  if (!hall || !plan || plan.seats.length === 0) return []
  const attending = new Set(situation.attendIds)
  const seatOf = new Map(plan.seats.map(({ participationId, seatId }) => [participationId, seatId]))
  const arriving = ids.filter((id) => attending.has(id) && !seatOf.has(id))
  const taken = new Set([
    ...[...plan.seats, ...published]
      .filter(({ participationId: id }) => attending.has(id) && seatOf.has(id))
      .map(({ seatId }) => seatId),
    ...[...plan.holds, ...plan.reserves, ...plan.seats.filter(({ locked }) => locked)].map(({ seatId }) => seatId),
  ])
  const parties = partyIdsByMember(participants)
  const seatsOf = (people: readonly string[]): Seat[] =>
    hall.geometry.seats.filter((seat) => people.some((id) => attending.has(id) && seatOf.get(id) === seat.id))
  return arriving.flatMap((id): SeatMove[] => {
    const unit = participants.find((person) => person.id === id)?.unit
    const ofParty = seatsOf(parties.get(id) ?? [])
    const colleagues = participants.filter((person) => unit && person.unit === unit).map((person) => person.id)
    const beside = ofParty.length > 0 ? ofParty : seatsOf(colleagues)
    const formerId = published.find(({ participationId }) => participationId === id)?.seatId
    const free = hall.geometry.seats.filter((seat) => !seat.blocked && seat.area !== "stage" && !taken.has(seat.id))
    const empty = free.filter((seat) => plan.seats.every(({ seatId }) => seatId !== seat.id))
    const chair = chooseChair(empty.length > 0 ? empty : free, { formerId, beside })
    if (!chair) return []
    taken.add(chair.id)
    seatOf.set(id, chair.id)
    const absent = plan.seats.filter(({ seatId }) => seatId === chair.id)
    return [
      ...absent.map(({ participationId }) => ({ participationId, from: chair.id, to: null, reason: null })),
      { participationId: id, from: null, to: chair.id, reason: { code: "late_change" } },
    ]
  })
}

/** Gives those who have arrived a free chair at each seated session of the day where they lack one. Nobody else moves. */
export async function seatArrivals(
  { tx, actor, event, now }: Writing,
  day: string,
  ids: readonly string[],
): Promise<Outcome<null>> {
  const lacksOne = ids.map((participationId) => ({ assignments: { none: { participationId } } }))
  const plans = await tx.seatingPlan.findMany({
    where: { eventId: event.id, meeting: { cancelledAt: null }, assignments: { some: {} }, OR: lacksOne },
    select: { id: true, meetingId: true, meeting: { select: { startsAt: true } } },
    orderBy: { id: "asc" },
  })
  const charts = plans.length > 0 ? (await latestPublished(tx, event.id))?.snapshot.seating : []
  for (const { id: planId, meetingId, meeting } of plans) {
    if (!meeting.startsAt || dayOf(meeting.startsAt, event.zone) !== day) continue
    const [situation] = await seatingSituations(event.id, meetingId, tx)
    if (!situation || isMeetingOver(situation.meeting, now)) continue
    const moves = planMoves(situation, charts?.find((chart) => chart.meetingId === meetingId)?.seats ?? [], ids)
    // Whoever keeps the door need not be allowed to edit seats. If the plan refuses, the check-in stands.
    if (moves.length > 0)
      await moveSeats(tx, { ...THE_PROGRAM, name: actor.name }, { eventId: event.id, planId, moves })
  }
  return accept(null)
}

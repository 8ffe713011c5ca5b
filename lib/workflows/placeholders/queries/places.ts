import { maySeePersonalData } from "@/lib/core/events/policy"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { isRemote } from "@/lib/core/meetings/rules/remote"
import { receiptLines } from "@/lib/core/notices/queries/receipts"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { withPastDetails } from "@/lib/core/people/queries/past-details"
import { TAKEN_OFF } from "@/lib/core/people/queries/taken-off"
import { maskedPhone } from "@/lib/core/people/rules/masked-phone"
import { mayReadLeaveReasons } from "@/lib/core/presence/policy"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { type Away, awayFrom } from "@/lib/core/presence/rules/at-meeting"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import { layoutOfPlan } from "@/lib/core/venues/rules/stored"
import { readLog } from "@/lib/day/attendance/queries/log"
import { readRoll } from "@/lib/day/attendance/queries/roll"
import { rollLines } from "@/lib/day/attendance/rules/tally"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"
import { placesKey } from "../rules/count-places"
import { asksForHead } from "../rules/expected-head"
import type { PlaceRow, PlaceState } from "../schema/place"

/** A small meeting's table has everybody who takes part. That of a larger event has only the units' places. */
export const inTable = (event: Pick<EventHead, "id" | "kind">): Prisma.ParticipationWhereInput => ({
  eventId: event.id,
  standsForId: null,
  ...ON_LIST,
  ...(isSmallMeeting(event)
    ? { category: { in: ["DEPUTY", "OBSERVER", "INVITED"] } }
    : { forUnit: { not: "" }, NOT: TAKEN_OFF }),
})

/** The ids of the places that units fill. Callers check permissions. */
export async function loadUnitPlaceIds(eventId: string, tx: Tx = db()): Promise<Set<string>> {
  const places = await tx.participation.findMany({ where: { eventId, forUnit: { not: "" } }, select: { id: true } })
  return new Set(places.map(({ id }) => id))
}

/** Whether any unit is asked to send somebody. Callers check permissions. */
export const hasUnitPlaces = async (eventId: string, tx: Tx = db()): Promise<boolean> =>
  (await tx.participation.count({ where: { eventId, forUnit: { not: "" }, NOT: TAKEN_OFF } })) > 0

/** `placesKey` of the table as it stands. Callers check permissions. */
export async function loadPlacesKey(tx: Tx, event: Pick<EventHead, "id" | "kind">): Promise<string> {
  const rows = await tx.participation.findMany({
    // Notices name those who come for an item beside the paragraph.
    where: { ...inTable(event), scopes: { none: { agendaItems: { isEmpty: false } } } },
    select: { forUnit: true, askedFor: true, person: { select: { name: true } } },
  })
  return placesKey(rows.map(({ person, ...place }) => ({ ...place, ...person })))
}

/** The organiser's own paragraph of attendees. `differs`: others have been invited since. Callers check permissions. */
export async function loadParagraph(
  tx: Tx,
  event: Pick<EventHead, "id" | "kind">,
): Promise<{ text: string; differs: boolean } | null> {
  const stored = await tx.attendeeParagraph.findUnique({ where: { eventId: event.id } })
  return stored && { text: stored.text, differs: stored.placesKey !== (await loadPlacesKey(tx, event)) }
}

type CheckIns = { readonly arrived: ReadonlySet<string>; readonly isCounted: boolean }
const NO_CHECK_INS: CheckIns = { arrived: new Set(), isCounted: false }

/** Nobody is absent before a head count or the end of the meeting, or at a meeting without any check-in. */
async function loadCheckIns(tx: Tx, eventId: string, meetingId: string, now: Date): Promise<CheckIns> {
  const { entries } = await readLog(meetingId, 0, tx)
  const roll = entries.length > 0 ? await readRoll({ eventId, meetingId }, now, tx) : null
  if (!roll) return NO_CHECK_INS
  const arrived = rollLines(roll, entries).filter(({ moves }) => moves.arrived)
  return {
    arrived: new Set(arrived.map(({ person }) => person.id)),
    isCounted: arrived.length > 0 && (roll.counted || roll.endedAt !== null || roll.endsAt <= now.getTime()),
  }
}

/** Each participation's first seat in the draft. */
async function loadSeats(tx: Tx, eventId: string): Promise<Map<string, PlaceRow["seat"]>> {
  const plans = await tx.seatingPlan.findMany({
    where: { meeting: { eventId, cancelledAt: null } },
    orderBy: { meeting: { startsAt: "desc" } },
    select: { hall: true, layout: true, assignments: { select: { participationId: true, seatId: true } } },
  })
  return new Map(
    plans.flatMap(({ assignments, ...plan }) => {
      const drawn = new Map(hallGeometry(layoutOfPlan(plan)).seats.map((seat) => [seat.id, seat]))
      return assignments.map(({ participationId, seatId }) => {
        const seat = drawn.get(seatId)
        return [participationId, seat ? seatValues(seatName(seat)) : null] as const
      })
    }),
  )
}

function stateOf(
  row: Pick<PlaceRow, "attendeeId" | "name" | "inPlaceOf">,
  away: Away | null,
  day: CheckIns,
): PlaceState {
  if (day.arrived.has(row.attendeeId)) return "present"
  if (away?.standing === "onLeave") return "leave"
  if (day.isCounted) return "absent"
  return row.name === "" ? "unnamed" : row.inPlaceOf === "" ? "named" : "substitute"
}

/**
 * The table of places, in the order of the list and with each unit's places together. Reasons and phone numbers are withheld from
 * an actor who may not read them. Callers check that the actor may see the event's people.
 */
export async function loadPlaces(
  actor: Actor,
  { event, membership }: EventAccess,
  now: Date,
  tx: Tx = db(),
): Promise<PlaceRow[]> {
  const eventId = event.id
  const stored = await tx.participation.findMany({
    where: inTable(event),
    orderBy: [{ listNumber: "asc" }, { id: "asc" }],
    include: { person: true },
  })
  const meeting = isSmallMeeting(event) ? await tx.meeting.findFirst({ where: { eventId } }) : null
  const current = stored.map(({ person, ...place }) => ({ ...person, ...place }))
  const { people } = meeting ? await withPastDetails({ people: current }, eventId, meeting.id, tx) : { people: current }
  const units = await tx.unit.findMany({
    where: { name: { in: people.map(({ forUnit }) => forUnit) } },
    select: {
      name: true,
      head: { select: { name: true, post: true, death: true } },
      liaison: { select: { name: true, phone: true } },
    },
  })
  const presence = await presenceOf(eventId, tx)
  const day = meeting ? await loadCheckIns(tx, eventId, meeting.id, now) : NO_CHECK_INS
  const seats = await loadSeats(tx, eventId)
  const online = await tx.participation.findMany({
    where: { eventId, attendsOnline: true },
    select: { id: true, attendsOnline: true },
  })
  const receipts = meeting && people.some(({ forUnit }) => forUnit === "") ? await receiptLines(tx, eventId, null) : []
  const standings = new Map(receipts.map(({ participationId, standing }) => [participationId, standing]))
  const occasion = meeting?.startsAt ? { meetingId: meeting.id, startsAt: meeting.startsAt } : now
  const rows = people.map((place): PlaceRow => {
    const { id, forUnit, askedFor, isPlaceholder } = place
    const away = awayFrom(presence, id, occasion)
    const who =
      away?.standing === "substituted"
        ? {
            attendeeId: away.substituteId ?? id,
            name: away.substituteName,
            post: away.substitutePost,
            inPlaceOf: place.name,
          }
        : {
            attendeeId: id,
            name: isPlaceholder ? "" : place.name,
            post: isPlaceholder ? "" : place.post,
            inPlaceOf: place.inPlaceOf,
          }
    const { liaison, head } = units.find(({ name }) => name === forUnit) ?? {}
    const isHeadsPlace =
      head &&
      !head.death &&
      asksForHead(askedFor, head) &&
      !people.some((other) => other !== place && other.name === head.name)
    const isAsking = away?.standing === "asksLeave" || away?.standing === "asksSubstitute"
    return {
      ...who,
      id,
      isUnitPlace: forUnit !== "",
      unit: forUnit || place.unit,
      askedFor,
      expectedName: isHeadsPlace ? head.name : "",
      expectedPost: isHeadsPlace ? head.post : "",
      isObserver: hasGuestList(event) ? place.category === "OBSERVER" : place.category !== "DEPUTY",
      isOnline:
        meeting !== null &&
        away?.standing !== "onLeave" &&
        isRemote(
          meeting,
          online.find((other) => other.id === who.attendeeId),
        ),
      reason: mayReadLeaveReasons(actor, membership) ? (away?.reason ?? place.inPlaceReason) : "",
      state: stateOf(who, away, day),
      request: isAsking
        ? { answer: away.standing === "asksLeave" ? "LEAVE" : "SUBSTITUTE", substituteName: away.substituteName }
        : null,
      ...(forUnit === "" && standings.has(id) && { hasAccepted: standings.get(id) === "attends" }),
      liaison: liaison
        ? { name: liaison.name, phone: maySeePersonalData(actor, membership) ? maskedPhone(liaison.phone) : "" }
        : null,
      seat: seats.get(who.attendeeId) ?? null,
    }
  })
  return [...groupedBy(rows, (row) => (row.isUnitPlace ? row.unit : row.id)).values()].flat()
}

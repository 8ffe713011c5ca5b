import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { loadSchedules } from "@/lib/session/itineraries/queries/schedules"
import { maySeeTrips } from "../policy"
import { type GivenRequest, timeFields } from "../rules/form"
import { type MeetingSlot, slotKey } from "../rules/meeting"
import type { Wish } from "../schema/request"
import { carRuleOf } from "./rule"

/** The slots of those of these meetings that take place, by id. */
export async function slotsOf(
  tx: Tx,
  meetingIds: readonly (string | null)[],
): Promise<Map<string | null, MeetingSlot>> {
  const ids = meetingIds.filter((id) => id !== null)
  if (ids.length === 0) return new Map()
  const meetings = await tx.meeting.findMany({
    where: { id: { in: ids }, cancelledAt: null },
    select: { id: true, startsAt: true, endsAt: true, room: { select: { venueId: true } } },
  })
  return new Map(
    meetings.flatMap(({ id, startsAt, endsAt, room }) =>
      startsAt && endsAt
        ? [[id, { from: toMinutes(startsAt), to: toMinutes(endsAt), venueId: room?.venueId ?? "" }]]
        : [],
    ),
  )
}

/** What ties a person's own ride to the one published meeting of theirs that it leads to on that day. Null for none, and for several. */
export async function meetingAtGoal(
  tx: Tx,
  personId: string,
  { toId, at, backAt }: Pick<Wish, "toId" | "at" | "backAt">,
): Promise<{ meetingId: string; originKey: string } | null> {
  const goal = await tx.place.findUniqueOrThrow({ where: { id: toId } })
  const places = await tx.participation.findMany({
    where: { personId, event: { archivedAt: null, endsOn: { gte: dayOf(fromMinutes(at - DAY), "UTC") } } },
    select: { id: true, event: { select: { zone: true } } },
  })
  const schedules = await loadSchedules(
    tx,
    places.map(({ id }) => id),
  )
  const thatDay = places.flatMap(({ id, event: { zone } }) =>
    (schedules.get(id)?.entries ?? [])
      .filter(({ cancelled, away }) => !cancelled && !away)
      .filter(({ startsAt }) => dayOf(new Date(startsAt), zone) === dayOf(fromMinutes(at), zone))
      .map((entry) => ({ ...entry, from: toMinutes(new Date(entry.startsAt)), to: toMinutes(new Date(entry.endsAt)) }))
      .filter(({ from }) => at <= from && from < (backAt ?? Infinity)),
  )
  const slots = await slotsOf(
    tx,
    thatDay.map(({ meetingId }) => meetingId),
  )
  const [found, other] = thatDay.flatMap(({ meetingId, venue, from, to }) => {
    const venueId = slots.get(meetingId)?.venueId
    const isThere = venueId && (goal.venueId === venueId || goal.name === venue)
    return isThere ? { meetingId, originKey: slotKey({ from, to, venueId }) } : []
  })
  return found && !other ? found : null
}

/** A meeting that the actor may see and that takes place. */
export async function meetingFor(tx: Tx, actor: Actor, meetingId: string) {
  const meeting = await tx.meeting.findUnique({ where: { id: meetingId }, select: { title: true, eventId: true } })
  const access = meeting && (await eventFor(actor, meeting.eventId, tx))
  const slot = (await slotsOf(tx, [meetingId])).get(meetingId)
  return meeting && access && slot ? { title: meeting.title, event: access.event, slot } : null
}

/** The form of a request for a meeting: there before it begins, and back when it ends. Null when the actor may not see it. */
export async function formOfMeeting(
  actor: Actor,
  meetingId: string,
): Promise<{ title: string; form: GivenRequest } | null> {
  const meeting = maySeeTrips(actor) ? await meetingFor(db(), actor, meetingId) : null
  if (!meeting) return null
  const { title, event, slot } = meeting
  const venue = await db().venue.findUnique({ where: { id: slot.venueId }, include: { place: true } })
  const form: GivenRequest = {
    ...timeFields(slot.from - event.settings.arriveEarlyMinutes, slot.to, event.zone),
    meetingId,
    riders: [],
    fromId: (await carRuleOf()).baseId ?? "",
    toId: venue?.place?.id ?? "",
    toName: venue && !venue.place ? venue.name.slice(0, 60) : "",
    shape: "RETURN",
    timeIs: "arrive",
    purpose: title.slice(0, 100),
    payer: `event:${event.id}`,
  }
  return { title, form }
}

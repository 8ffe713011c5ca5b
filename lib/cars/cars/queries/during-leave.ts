import { ABSENT } from "@/lib/core/holds/schema"
import { presenceOfPeople } from "@/lib/core/presence/queries/presence"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { scopeOf } from "@/lib/core/presence/rules/scope"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { isSame } from "@/lib/kernel/same"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { fallsInLeave, keptLeaveKey } from "../rules/leave"
import { isLive } from "../rules/rides"
import type { CarRequest } from "../schema/request"

/** Approved leave of a rider, or their absence from the office, by the id of its row. */
type RiderLeave = { readonly id: string; readonly personId: string; readonly covers: (ride: CarRequest) => boolean }

async function leaveFromEvents(rides: readonly CarRequest[], today: string): Promise<RiderLeave[]> {
  const running = { archivedAt: null, endsOn: { gte: today } }
  const participation = { personId: { in: rides.flatMap(({ riderIds }) => riderIds) }, event: running }
  const rows = await db().presence.findMany({
    where: { decision: "APPROVED", answer: { not: "ATTEND" }, endedAt: null, noticeId: null, participation },
    include: { participation: { select: { personId: true, event: true } } },
    orderBy: { id: "asc" },
  })
  if (rows.length === 0) return []
  const [presenceOf, meetings] = await Promise.all([
    presenceOfPeople(rows.map(({ participationId }) => participationId)),
    db().meeting.findMany({ where: { id: { in: rides.flatMap(({ meetingId }) => meetingId ?? []) } } }),
  ])
  return rows.map(({ participation: { personId, event }, ...row }) => ({
    id: row.id,
    personId,
    covers(ride) {
      const meeting = meetings.find(({ id, eventId }) => id === ride.meetingId && eventId === event.id)
      const { presence } = presenceOf(row.participationId)
      if (!meeting)
        return (
          fallsInLeave(scopeOf(row), event, ride.at) && !isHere(presence, row.participationId, fromMinutes(ride.at))
        )
      const [away] = absentOf([row.participationId], presence, { meetingId: meeting.id, startsAt: meeting.startsAt })
      return away !== undefined && isSame(away.scope, scopeOf(row))
    },
  }))
}

async function absencesFromOffice(rides: readonly CarRequest[], now: Date): Promise<RiderLeave[]> {
  const subjectId = { in: rides.flatMap(({ riderIds }) => riderIds) }
  const holds = await db().occupancy.findMany({
    where: { subjectKind: "PERSON", subjectId, role: ABSENT, to: { gt: now } },
    orderBy: { id: "asc" },
  })
  return holds.map(({ id, subjectId: personId, from, to }) => ({
    id,
    personId,
    covers: ({ at }) => toMinutes(from) <= at && at < toMinutes(to),
  }))
}

/**
 * By request id, the leave that covers a ride to come and about which nobody has decided. A decision holds for one time of the ride
 * and for the leave that stood then. The caller checks the right.
 */
export async function undecidedLeave(
  requests: readonly CarRequest[],
  zone: string,
  now: Date,
): Promise<Map<string, RiderLeave[]>> {
  const rides = requests.filter((request) => isLive(request) && request.at > toMinutes(now))
  if (rides.length === 0) return new Map()
  const all = (await Promise.all([leaveFromEvents(rides, dayOf(now, zone)), absencesFromOffice(rides, now)])).flat()
  if (all.length === 0) return new Map()
  const decisions = await db().carRequest.findMany({
    where: { id: { in: rides.map(({ id }) => id) } },
    select: { id: true, keptLeaveKeys: true },
  })
  const isDecided = (leaveId: string, ride: CarRequest): boolean =>
    decisions.some(({ id, keptLeaveKeys }) => id === ride.id && keptLeaveKeys.includes(keptLeaveKey(leaveId, ride.at)))
  return new Map(
    rides.map((ride) => [
      ride.id,
      all.filter(
        ({ id, personId, covers }) => ride.riderIds.includes(personId) && covers(ride) && !isDecided(id, ride),
      ),
    ]),
  )
}

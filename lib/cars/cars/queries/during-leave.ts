import { z } from "zod"
import { presenceOfPeople } from "@/lib/core/presence/queries/presence"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { scopeOf } from "@/lib/core/presence/rules/scope"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { isSame } from "@/lib/kernel/same"
import { db } from "@/lib/platform/db"
import { fallsInLeave } from "../rules/leave"
import { dayIn, isLive } from "../rules/rides"
import type { CarRequest } from "../schema/request"

/** The action under which the log has the dispatcher's decision that a ride stays. */
export const KEEP_RIDE = "car_request.keep"
const keptRide = z.object({ startsAt: z.string(), _leaveIds: z.array(z.string()) })

/** Approved leave of a rider, by the id of its row. */
export type RiderLeave = { readonly id: string; readonly personId: string }

/**
 * By request id, the leave that covers a ride to come and about which nobody has decided. A decision holds for one time of the ride
 * and for the leave that stood then. The caller checks the right.
 */
export async function undecidedLeave(
  requests: readonly CarRequest[],
  zone: string,
  now: Date,
): Promise<Map<string, RiderLeave[]>> {
  const toCome = requests.filter((request) => isLive(request) && request.at > toMinutes(now))
  if (toCome.length === 0) return new Map()
  const running = { archivedAt: null, endsOn: { gte: dayIn({ zone }, toMinutes(now)) } }
  const participation = { personId: { in: toCome.flatMap(({ riderIds }) => riderIds) }, event: running }
  const rows = await db().presence.findMany({
    where: { decision: "APPROVED", answer: { not: "ATTEND" }, endedAt: null, noticeId: null, participation },
    include: { participation: { select: { personId: true, event: true } } },
    orderBy: { id: "asc" },
  })
  if (rows.length === 0) return new Map()
  const [presenceOf, meetings, decisions] = await Promise.all([
    presenceOfPeople(rows.map(({ participationId }) => participationId)),
    db().meeting.findMany({ where: { id: { in: toCome.flatMap(({ meetingId }) => meetingId ?? []) } } }),
    db().auditEntry.findMany({
      where: { subjectKind: "car_request", subjectId: { in: toCome.map(({ id }) => id) }, action: KEEP_RIDE },
    }),
  ])
  const covers = (row: (typeof rows)[number], request: CarRequest): boolean => {
    const { personId, event } = row.participation
    if (!request.riderIds.includes(personId)) return false
    const scope = scopeOf(row)
    const meeting = meetings.find(({ id, eventId }) => id === request.meetingId && eventId === event.id)
    if (!meeting) return fallsInLeave(scope, event, request.at)
    const { presence } = presenceOf(row.participationId)
    const [away] = absentOf([row.participationId], presence, { meetingId: meeting.id, startsAt: meeting.startsAt })
    return isSame(away?.scope, scope)
  }
  const isDecided = (leaveId: string, { id, at }: CarRequest): boolean =>
    decisions.some(({ subjectId, after }) => {
      const kept = keptRide.safeParse(after).data
      return subjectId === id && kept?.startsAt === fromMinutes(at).toISOString() && kept._leaveIds.includes(leaveId)
    })
  return new Map(
    toCome.map((request) => [
      request.id,
      rows
        .filter((row) => covers(row, request) && !isDecided(row.id, request))
        .map(({ id, participation: { personId } }) => ({ id, personId })),
    ]),
  )
}

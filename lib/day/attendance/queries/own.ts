import type { LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { closedAt } from "@/lib/core/meeting-state/rules"
import type { MeetingStates } from "@/lib/core/meeting-state/schema"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import type { OwnPart } from "@/lib/session/itineraries/queries/own"
import { publishedKinds } from "@/lib/session/itineraries/queries/published-hall"
import { checkInCode } from "../rules/codes"
import { dayStanding, minutesLate, NO_MOVEMENTS, replay } from "../rules/fold"
import { graceAt } from "../rules/roll"
import { logsOfPeople } from "./log"

/** A delegate's check-in code, and where they stand at their meetings of today and at any for which they have an entry today. */
export async function ownCheckIn(delegate: LinkedDelegate, part: OwnPart, now: Date) {
  const { eventId, participationId, linkId } = delegate
  const kinds = part.version && (await publishedKinds(delegate, part.version.id))
  const { zone, settings } = part.event
  const [link, logs, registers, counts, stateOf] = await Promise.all([
    db().personalLink.findUniqueOrThrow({ where: { id: linkId }, select: { tokenHash: true } }),
    logsOfPeople([participationId]),
    db().register.findMany({ where: { eventId }, select: { meetingId: true, endedAt: true } }),
    db().headCount.findMany({ where: { eventId }, select: { meetingId: true } }),
    meetingStates({ eventId }),
  ])
  const isToday = (at: number): boolean => dayOf(new Date(at), zone) === dayOf(now, zone)
  const today = part.entries.flatMap(({ meetingId, title, away, cancelled, ...entry }) => {
    const own = logs.get(meetingId) ?? []
    const startsAt = Date.parse(entry.startsAt)
    if (cancelled || !(isToday(startsAt) || own.some(({ at }) => isToday(at)))) return []
    const times = {
      startsAt,
      // Nobody is absent from a meeting at which no register was kept.
      endedAt: registers.find((register) => register.meetingId === meetingId)?.endedAt?.getTime() ?? null,
      counted: counts.some((count) => count.meetingId === meetingId),
      lateMinutes: graceAt(kinds?.get(meetingId) ?? "", settings),
    }
    const moves = replay(own, closedAt(stateOf(meetingId))).get(participationId) ?? NO_MOVEMENTS
    return {
      meetingId,
      title,
      arrived: moves.arrived,
      standing: dayStanding(away, moves, times),
      late: minutesLate(moves, times),
    }
  })
  return { code: checkInCode(link.tokenHash), today }
}

/** The ids of the meetings at which somebody was checked in. Callers check permissions. */
export async function meetingsCameTo(participationId: string, stateOf: MeetingStates): Promise<Set<string>> {
  const logs = [...(await logsOfPeople([participationId]))]
  const came = logs.filter(([id, entries]) => replay(entries, closedAt(stateOf(id))).get(participationId)?.arrived)
  return new Set(came.map(([id]) => id))
}

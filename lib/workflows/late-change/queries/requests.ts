import type { EventHead } from "@/lib/core/events/schema"
import { leaveMarks, mayApproveAlone } from "@/lib/core/leave/queries/marks"
import { seatedPeople } from "@/lib/core/meetings/rules/needs-seat"
import { type PresenceScope, scopeCovers, scopeOf } from "@/lib/core/presence/rules/scope"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { sitsOrSpeaks } from "../rules/sits-or-speaks"

const WAITING = { decision: "PENDING", noticeId: null, endedAt: null } as const

/** Whom a request names to come instead. They have an `id` on the list once it is approved. */
export type NamedSubstitute = {
  readonly id: string | null
  readonly name: string
  readonly post: string
  readonly hasEmail: boolean
}

/** A request for leave or a substitute. `title`: of its meeting, or "". */
export type LeaveRequest = {
  readonly id: string
  readonly scope: PresenceScope
  readonly title: string
  readonly reason: string
  readonly beginsAt: Date | null
  readonly saidAt: Date
  readonly saidById: string
  readonly substitute: NamedSubstitute | null
}

/** This person's request with this id. Null when it is another's, or waits no longer. An approved substitute still waits for a seat. */
export async function waitingRequest(
  id: string,
  { who: participationId, what }: { who: string; what: "leave" | "substitute" },
  tx: Tx,
): Promise<LeaveRequest | null> {
  const answer = what === "leave" ? "LEAVE" : "SUBSTITUTE"
  const approved = { ...WAITING, decision: "APPROVED", substituteId: { not: null } } as const
  const row = await tx.presence.findFirst({
    where: { id, participationId, answer, OR: [WAITING, approved] },
    include: { meeting: { select: { title: true } } },
  })
  if (!row) return null
  const { reason, beginsAt, saidAt, saidById } = row
  const substitute =
    what === "leave"
      ? null
      : {
          id: row.substituteId,
          name: row.substituteName,
          post: row.substitutePost,
          hasEmail: row.substituteEmail !== "",
        }
  return { id, scope: scopeOf(row), title: row.meeting?.title ?? "", reason, beginsAt, saidAt, saidById, substitute }
}

/** Whether the rules let this user only enter the approval of somebody else. */
export async function needsOtherApprover(
  actor: Actor,
  event: EventHead,
  { id, saidById }: LeaveRequest,
  tx: Tx = db(),
): Promise<boolean> {
  const { approver } = (await leaveMarks(event, tx)).get(id) ?? {}
  return !mayApproveAlone(actorId(actor), event, saidById, { approver })
}

/**
 * The address of the desk, by the id of each waiting request that is approved there: its person has a seat, chairs or speaks at a
 * published meeting to come that it covers, or attends it and names a substitute who is to be mailed.
 * `closedIds`: the closed meetings. Callers check that the user may use the desk.
 */
export async function requestsForDesk(
  eventId: string,
  closedIds: readonly string[],
  now: Date,
): Promise<Map<string, string>> {
  const rows = await db().presence.findMany({ where: { participation: { eventId }, ...WAITING } })
  const plan = rows.length === 0 ? undefined : (await latestPublished(db(), eventId))?.snapshot
  if (!plan) return new Map()
  const coming = plan.meetings.filter(
    ({ id, cancelled, endsAt }) => !cancelled && !closedIds.includes(id) && endsAt !== null && new Date(endsAt) > now,
  )
  const touchesPlan = (row: (typeof rows)[number]): boolean =>
    coming
      .filter(({ id, startsAt }) => scopeCovers(scopeOf(row), { meetingId: id, startsAt: new Date(startsAt ?? 0) }))
      .filter(({ away = [] }) => away.every(({ participationId }) => participationId !== row.participationId))
      .some(
        (meeting) =>
          sitsOrSpeaks(plan, meeting, row.participationId) ||
          (row.substituteEmail !== "" && seatedPeople(meeting).has(row.participationId)),
      )
  return new Map(
    rows
      .filter(touchesPlan)
      .map(({ id: requestId, participationId: who, answer }) => [
        requestId,
        `/events/${eventId}/change?${new URLSearchParams({ what: answer.toLowerCase(), who, requestId })}`,
      ]),
  )
}

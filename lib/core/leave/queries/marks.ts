import type { EventHead } from "@/lib/core/events/schema"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { isHead } from "@/lib/core/people/rules/heads"
import { mayDecidePresence } from "@/lib/core/presence/policy"
import { judgeLeave } from "@/lib/core/presence/rules/leave-rules"
import { scopeOf } from "@/lib/core/presence/rules/scope"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"

/** The users who may decide on leave in an event. Callers check permissions. */
export async function leaveApprovers(eventId: string, tx: Tx = db()): Promise<{ id: string; name: string }[]> {
  const users = await tx.user.findMany({
    where: { disabledAt: null },
    select: { id: true, displayName: true, role: true, memberships: { where: { eventId }, select: { areas: true } } },
    orderBy: { displayName: "asc" },
  })
  return users.flatMap(({ id, displayName: name, role, memberships }) =>
    mayDecidePresence({ kind: "user", id, name, role }, memberships[0] ?? null) ? { id, name } : [],
  )
}

/** `approver`: who alone may approve it; undefined = any organiser. */
export type LeaveMarks = {
  readonly late: boolean
  readonly unlisted: boolean
  /** The head of delegation has yet to agree. */
  readonly awaitsHead: boolean
  readonly approver?: { readonly id: string; readonly name: string }
}

/** Whether a user may approve a request in their own name, as it stands. `saidById`: who entered it. */
export function mayApproveAlone(
  userId: string,
  { settings }: EventHead,
  saidById: string,
  { awaitsHead, approver }: Partial<LeaveMarks> = {},
): boolean {
  if (awaitsHead || (settings.leaveNeedsSecondPerson && saidById === userId)) return false
  return !approver || approver.id === userId || approver.id === saidById
}

/** How each request for leave in an event stands to its rules, by id. Callers check permissions. */
export async function leaveMarks(event: EventHead, tx: Tx = db()): Promise<Map<string, LeaveMarks>> {
  const rows = await tx.presence.findMany({
    where: { participation: { eventId: event.id }, answer: "LEAVE", endedAt: null, noticeId: null },
    include: { meeting: { select: { startsAt: true } } },
  })
  const withHeads = new Set((await awaitingHeads(event, tx)).map(({ id }) => id))
  const named = event.settings.attendance.longLeaveApproverId
  const approver = named === "" ? undefined : (await leaveApprovers(event.id, tx)).find(({ id }) => id === named)
  const requests = rows.map((row) => ({ ...row, scope: scopeOf(row), meetingStart: row.meeting?.startsAt ?? null }))
  const granted = groupedBy(
    requests.filter(({ decision }) => decision === "APPROVED"),
    (request) => request.participationId,
  )
  return new Map(
    requests.map((request) => {
      const { long, ...marks } = judgeLeave(request, granted.get(request.participationId) ?? [], event)
      return [request.id, { ...marks, awaitsHead: withHeads.has(request.id), approver: long ? approver : undefined }]
    }),
  )
}

/**
 * The requests for leave that a delegation has to agree to first, each with those who may: its head, and whoever acts for the head.
 * A head's own go straight to the secretariat. Callers check permissions.
 */
export async function awaitingHeads({ id: eventId, settings }: EventHead, tx: Tx = db()) {
  if (!settings.notices.headsFirst) return []
  const rows = await tx.presence.findMany({
    where: {
      participation: { eventId },
      answer: "LEAVE",
      decision: "PENDING",
      endorsedBy: "",
      endedAt: null,
      noticeId: null,
    },
    include: { meeting: { select: { title: true } } },
    orderBy: { id: "asc" },
  })
  if (rows.length === 0) return []
  const [people, agents] = await Promise.all([
    participantsOf(eventId, tx),
    tx.unitAgent.findMany({ where: { eventId, role: "approver" } }),
  ])
  const heads = stillListed(people).filter(isHead)
  return rows.flatMap((row) => {
    const person = listedAs(people, row.participationId)
    const head = person?.groupId && heads.find(({ groupId }) => groupId === person.groupId)
    if (!person || !head || head === person) return []
    const acting = agents.flatMap(({ unit, participationId }) =>
      unit === person.groupName && participationId !== person.id ? participationId : [],
    )
    return { ...row, name: person.name, unit: person.groupName, head: head.name, approvers: [head.id, ...acting] }
  })
}

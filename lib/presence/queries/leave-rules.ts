import type { EventHead } from "@/lib/events/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"
import { mayDecidePresence } from "../policy"
import { judgeLeave } from "../rules/leave-rules"
import { scopeOf } from "../rules/scope"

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
  readonly approver?: { readonly id: string; readonly name: string }
}

/** How each request for leave in an event stands to its rules, by id. Callers check permissions. */
export async function leaveMarks(event: EventHead, tx: Tx = db()): Promise<Map<string, LeaveMarks>> {
  const rows = await tx.presence.findMany({
    where: { participation: { eventId: event.id }, answer: "LEAVE", endedAt: null, noticeId: null },
    include: { meeting: { select: { startsAt: true } } },
  })
  const named = event.settings.attendance.longLeaveApproverId
  const approver = named === "" ? undefined : (await leaveApprovers(event.id, tx)).find(({ id }) => id === named)
  const requests = rows.map((row) => ({ ...row, scope: scopeOf(row), meetingStart: row.meeting?.startsAt ?? null }))
  const granted = groupedBy(
    requests.filter(({ decision }) => decision === "APPROVED"),
    (one) => one.participationId,
  )
  return new Map(
    requests.map((request) => {
      const { long, ...marks } = judgeLeave(request, granted.get(request.participationId) ?? [], event)
      return [request.id, { ...marks, approver: long ? approver : undefined }]
    }),
  )
}

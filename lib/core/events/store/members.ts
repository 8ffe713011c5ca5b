import { writeAudit } from "@/lib/core/audit/store"
import { type Actor, isOfficer } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayCreateEvent, mayRunEvent, RUNS_EVENT } from "../policy"
import { eventFor } from "../queries/access"
import type { MemberInput } from "../schema"
import { lockToRun, type RunRefusal } from "./running"

export type MemberRefusal = RunRefusal | { readonly code: "no_such_account" } | { readonly code: "not_yourself" }

/** Adds an account to the event, or changes its areas (used for clerks only). */
export function putMember(actor: Actor, input: MemberInput): Promise<Outcome<{ userId: string }, MemberRefusal>> {
  return inTransaction(async (tx) => {
    const running = await lockToRun(tx, actor, input.eventId)
    if (!running.ok) return running
    // That area reaches beyond the event, to all rooms of the office: a clerk who runs a small meeting cannot give it.
    if (input.areas.includes("venues") && !mayCreateEvent(actor)) return refuse({ code: "not_allowed" })
    const user = await tx.user.findUnique({
      where: { id: input.userId },
      select: { displayName: true, disabledAt: true, role: true },
    })
    if (!user || user.disabledAt || isOfficer(user.role)) return refuse({ code: "no_such_account" })
    const where = { eventId_userId: { eventId: input.eventId, userId: input.userId } }
    const before = await tx.eventMember.findUnique({ where, select: { areas: true } })
    const runs = before?.areas.includes(RUNS_EVENT) ? [RUNS_EVENT] : []
    const areas = [...new Set([...input.areas, ...runs])].sort()
    await tx.eventMember.upsert({
      where,
      create: { eventId: input.eventId, userId: input.userId, areas },
      update: { areas },
    })
    await writeAudit(tx, actor, {
      eventId: input.eventId,
      action: before ? "event.member_update" : "event.member_add",
      subject: { kind: "account", id: input.userId, title: user.displayName },
      before,
      after: { areas },
    })
    return accept({ userId: input.userId })
  })
}

/** Removes a member, who then no longer sees the event. Members cannot remove themselves. */
export function removeMember(
  actor: Actor,
  input: { eventId: string; userId: string },
): Promise<Outcome<{ userId: string }, MemberRefusal>> {
  return inTransaction(async (tx) => {
    const running = await lockToRun(tx, actor, input.eventId)
    if (!running.ok) return running
    if (actor.kind === "user" && actor.id === input.userId) return refuse({ code: "not_yourself" })
    const where = { eventId_userId: { eventId: input.eventId, userId: input.userId } }
    const member = await tx.eventMember.findUnique({ where, include: { user: { select: { displayName: true } } } })
    if (!member) return refuse({ code: "no_such_account" })
    await tx.eventMember.delete({ where })
    await writeAudit(tx, actor, {
      eventId: input.eventId,
      action: "event.member_remove",
      subject: { kind: "account", id: input.userId, title: member.user.displayName },
      before: { areas: member.areas },
    })
    return accept({ userId: input.userId })
  })
}

/** Makes the checkers of an event members of its copy. Nothing happens unless the actor runs that event in this installation. */
export async function keepCheckers(tx: Tx, actor: Actor, sourceId: string, eventId: string): Promise<void> {
  const source = await eventFor(actor, sourceId, tx)
  if (!source || !mayRunEvent(actor, source.membership)) return
  const checkers = await tx.user.findMany({
    where: { role: "CHECKER", disabledAt: null, memberships: { some: { eventId: sourceId } } },
    select: { id: true, displayName: true },
  })
  for (const { id, displayName } of checkers) {
    await tx.eventMember.create({ data: { eventId, userId: id } })
    await writeAudit(tx, actor, {
      eventId,
      action: "event.member_add",
      subject: { kind: "account", id, title: displayName },
      after: { areas: [] },
    })
  }
}

import { writeAudit } from "@/lib/core/audit/store"
import { type DraftRefusal, openDraft } from "@/lib/core/events/store/draft"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { shortNameOf, tidyGroupName } from "../rules/groups"
import type { GroupInput } from "../schema"

export type GroupRefusal =
  | DraftRefusal
  | { readonly code: "no_such_group" }
  | { readonly code: "group_name_taken"; readonly name: string }

/** What can be entered of a group. The audit log keeps all of it. */
const ENTERED = { kind: true, name: true, shortName: true } as const satisfies Record<keyof GroupInput, true>

const cleaned = ({ kind, name, shortName }: GroupInput): Required<GroupInput> => ({
  kind,
  name: tidyGroupName(name),
  shortName: shortName === "" ? shortNameOf(name, kind) : shortName,
})

const sameNamed = (tx: Tx, eventId: string, group: GroupInput, notId: string) =>
  tx.group.findFirst({
    where: { eventId, kind: group.kind, name: group.name, id: { not: notId } },
    select: { id: true },
  })

/**
 * Adds a delegation or work group after the others of its kind. Refusals: no_such_event, not_allowed, group_name_taken.
 */
export const createGroup = (actor: Actor, input: GroupInput & { eventId: string }) =>
  inTransaction<Outcome<{ id: string }, GroupRefusal>>(async (tx) => {
    const { eventId } = input
    const opened = await openDraft(tx, actor, eventId, "people")
    if (!opened.ok) return opened
    const data = cleaned(input)
    if (await sameNamed(tx, eventId, data, "")) return refuse({ code: "group_name_taken", name: data.name })
    const last = await tx.group.aggregate({ where: { eventId }, _max: { position: true } })
    const group = await tx.group.create({ data: { eventId, ...data, position: (last._max.position ?? 0) + 1 } })
    const subject = { kind: "group", id: group.id, title: data.name }
    await writeAudit(tx, actor, { eventId, action: "group.create", subject, after: data })
    return accept({ id: group.id })
  })

/** The meetings of a group follow its name, also in the words that say who attends. */
async function renameInMeetings(tx: Tx, eventId: string, from: string, to: string): Promise<void> {
  const named = { kind: "GROUP", ref: from }
  const where = { eventId, scopes: { some: named } }
  for (const { id, scopeText } of await tx.meeting.findMany({ where, select: { id: true, scopeText: true } })) {
    const reworded = scopeText
      .split(/([;；,，、/\n])/)
      .map((item) => (item.trim() === from ? item.replace(from, () => to) : item))
      .join("")
    await tx.meeting.update({ where: { id }, data: { scopeText: reworded, revision: { increment: 1 } } })
  }
  await tx.meetingScope.updateMany({ where: { ...named, meeting: { eventId } }, data: { ref: to } })
}

/** Renames a group, also in the scopes of meetings that name it. Refusals as in createGroup, and no_such_group. */
export const updateGroup = (actor: Actor, input: GroupInput & { eventId: string; id: string }) =>
  inTransaction<Outcome<{ id: string }, GroupRefusal>>(async (tx) => {
    const { eventId, id } = input
    const opened = await openDraft(tx, actor, eventId, "people")
    if (!opened.ok) return opened
    const before = await tx.group.findFirst({ where: { id, eventId }, select: ENTERED })
    if (!before) return refuse({ code: "no_such_group" })
    const after = cleaned({ ...input, kind: before.kind })
    if (await sameNamed(tx, eventId, after, id)) return refuse({ code: "group_name_taken", name: after.name })
    await tx.group.update({ where: { id }, data: after })
    if (after.name !== before.name) await renameInMeetings(tx, eventId, before.name, after.name)
    await writeAudit(tx, actor, {
      eventId,
      action: "group.update",
      subject: { kind: "group", id, title: after.name },
      before,
      after,
    })
    return accept({ id })
  })

/** Sets the order of the event's groups (all ids of one kind). Refusals: no_such_event, not_allowed, no_such_group. */
export const orderGroups = (actor: Actor, input: { eventId: string; ids: string[] }) =>
  inTransaction<Outcome<{ count: number }, GroupRefusal>>(async (tx) => {
    const { eventId, ids } = input
    const opened = await openDraft(tx, actor, eventId, "people")
    if (!opened.ok) return opened
    const groups = await tx.group.findMany({
      where: { eventId, id: { in: ids } },
      select: { id: true, name: true, position: true },
    })
    if (groups.length === 0 || groups.length !== new Set(ids).size) return refuse({ code: "no_such_group" })
    const places = groups.map(({ position }) => position).sort((a, b) => a - b)
    for (const [index, id] of ids.entries())
      await tx.group.update({ where: { id }, data: { position: places[index] ?? index } })
    const names = (order: readonly string[]) => order.map((id) => groups.find((group) => group.id === id)?.name ?? "")
    const before = [...groups].sort((a, b) => a.position - b.position).map(({ name }) => name)
    const subject = { kind: "event", id: eventId, title: opened.value.event.title }
    await writeAudit(tx, actor, { eventId, action: "group.order", subject, before, after: names(ids) })
    return accept({ count: ids.length })
  })

/**
 * Deletes a group. Its people stay on the list without a group. Refusals: no_such_event, not_allowed, no_such_group.
 */
export const deleteGroup = (actor: Actor, input: { eventId: string; id: string }) =>
  inTransaction<Outcome<{ people: number }, GroupRefusal>>(async (tx) => {
    const { eventId, id } = input
    const opened = await openDraft(tx, actor, eventId, "people")
    if (!opened.ok) return opened
    const group = await tx.group.findFirst({ where: { id, eventId }, select: ENTERED })
    if (!group) return refuse({ code: "no_such_group" })
    const people = await tx.participation.count({ where: { eventId, groupId: id } })
    await tx.group.delete({ where: { id } })
    const subject = { kind: "group", id, title: group.name }
    await writeAudit(tx, actor, {
      eventId,
      action: "group.delete",
      subject,
      before: { ...group, people },
    })
    return accept({ people })
  })

import { writeAudit } from "@/lib/core/audit/store"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { findTaskOwner } from "@/lib/core/people/queries/task-owner"
import { cleanValues } from "@/lib/core/people/rules/clean"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { WORKING_ACCOUNTS } from "../queries/owners"
import type { OwnerContact } from "../rules/line-new-name"
import { parseUnlistedId, type UnlistedOwner } from "../schema/choices"

/** Ties an account that has no record to one. */
export async function tieAccount(tx: Tx, actor: Actor, userId: string, personId: string): Promise<void> {
  const { loginName } = await tx.user.update({ where: { id: userId }, data: { personId } })
  const subject = { kind: "account", id: userId, title: loginName }
  await writeAudit(tx, actor, { action: "account.update", subject, before: { personId: null }, after: { personId } })
}

async function findOrCreatePerson(
  tx: Tx,
  actor: Actor,
  eventId: string,
  { kind, key }: UnlistedOwner,
  contact?: OwnerContact,
): Promise<Outcome<{ id: string; name: string }>> {
  if (kind === "person") {
    const visible = [{ AND: await joinablePersons(tx, actor) }, { participations: { some: { eventId } } }]
    const person = await tx.person.findFirst({ where: { id: key, OR: visible } })
    return person ? accept(person) : refuse({ code: "no_such_person" })
  }
  if (kind === "new") {
    const cleaned = cleanValues({ name: key, phone: "", email: "", unit: "", ...contact })
    if (!cleaned.ok) return cleaned
    return accept(
      (await findTaskOwner(tx, eventId, cleaned.value)) ?? (await tx.person.create({ data: cleaned.value })),
    )
  }
  const user = await tx.user.findFirst({ where: { id: key, ...WORKING_ACCOUNTS } })
  if (!user) return refuse({ code: "no_such_person" })
  const details = { name: user.displayName, email: user.email ?? "", phone: "", unit: "" }
  if (user.personId) {
    const own = await findOrCreatePerson(tx, actor, eventId, { kind: "person", key: user.personId })
    if (own.ok) return own
    // An entry for a hidden record would show its details to the organiser, so the task goes to the account's name.
    return accept((await findTaskOwner(tx, eventId, details)) ?? (await tx.person.create({ data: details })))
  }
  // The record is shared with the office, so that other organisers can still give this colleague a task.
  const person = await tx.person.create({ data: { ...details, keptFor: "" } })
  await tieAccount(tx, actor, user.id, person.id)
  return accept(person)
}

/** The participation id for an owner from a form. Somebody who is not on the list gets an entry for tasks only. Callers check permissions. */
export async function resolveOwner(
  tx: Tx,
  actor: Actor,
  eventId: string,
  ownerId: string,
  contact?: OwnerContact,
): Promise<Outcome<string>> {
  const unlisted = parseUnlistedId(ownerId)
  if (!unlisted) return accept(ownerId)
  const person = await findOrCreatePerson(tx, actor, eventId, unlisted, contact)
  if (!person.ok) return person
  const { id: personId, name } = person.value
  const listed = await tx.participation.findFirst({ where: { eventId, personId }, select: { id: true } })
  if (listed) return accept(listed.id)
  const { id } = await tx.participation.create({ data: { eventId, personId, category: "STAFF", tasksOnly: true } })
  const subject = { kind: "participation", id, title: name }
  await writeAudit(tx, actor, { eventId, action: "task.add_owner", subject, after: { name } })
  return accept(id)
}

type Staffed = { ownerId: string | null; backupId: string | null; leaderId: string | null; helperIds?: string[] }

/** `resolveOwner` for all people of these tasks or areas. */
export async function resolveOwners<Row extends Staffed>(
  tx: Tx,
  actor: Actor,
  eventId: string,
  rows: readonly Row[],
): Promise<Outcome<Row[]>> {
  const ids = new Map<string, string>()
  const named = rows.flatMap((row) => [row.ownerId, row.backupId, row.leaderId, ...(row.helperIds ?? [])])
  for (const id of new Set(named.filter((given) => given !== null))) {
    const resolved = await resolveOwner(tx, actor, eventId, id)
    if (!resolved.ok) return resolved
    ids.set(id, resolved.value)
  }
  const resolve = (id: string): string => ids.get(id) ?? id
  return accept(
    rows.map((row) => ({
      ...row,
      ownerId: row.ownerId && resolve(row.ownerId),
      backupId: row.backupId && resolve(row.backupId),
      leaderId: row.leaderId && resolve(row.leaderId),
      ...(row.helperIds && { helperIds: [...new Set(row.helperIds.map(resolve))].sort() }),
    })),
  )
}

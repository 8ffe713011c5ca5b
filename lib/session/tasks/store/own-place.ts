import { mayManageAccounts } from "@/lib/core/accounts/policy"
import { writeAudit } from "@/lib/core/audit/store"
import { enlistPersons } from "@/lib/core/directory/store/enlist"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { addParticipant } from "@/lib/core/people/store/edit"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { hasSecretariat, ownerPlaceOf } from "../queries/staff"
import { peopleOfTask } from "../rules/task"
import type { TaskRecord } from "../schema"
import { UNLISTED_SELF } from "../schema/choices"

/** Ties an account that has no record to one. */
export async function tieAccount(tx: Tx, actor: UserActor, userId: string, personId: string): Promise<void> {
  const { loginName } = await tx.user.update({ where: { id: userId }, data: { personId } })
  const subject = { kind: "account", id: userId, title: loginName }
  await writeAudit(tx, actor, { action: "account.update", subject, before: { personId: null }, after: { personId } })
}

/** The user's participation id. One who has none is listed as staff who attend nothing. */
async function listSelf(tx: Tx, actor: Actor, eventId: string): Promise<Outcome<string>> {
  if (actor.kind !== "user" || (await hasSecretariat(eventId, tx))) return refuse({ code: "no_such_person" })
  const listedId = await ownerPlaceOf(actor, eventId, tx)
  if (listedId) return accept(listedId)
  const { personId, email } = await tx.user.findUniqueOrThrow({ where: { id: actor.id } })
  if (personId) {
    const enlisted = await enlistPersons(tx, actor, { eventId, people: [{ personId, category: "STAFF" }] })
    if (!enlisted.ok) return enlisted
    const where = { eventId_personId: { eventId, personId } }
    return accept((await tx.participation.update({ where, data: { tasksOnly: true } })).id)
  }
  const { groupName: _, ...blank } = BLANK_PERSON
  const added = await addParticipant(tx, actor, {
    ...blank,
    eventId,
    name: actor.name,
    email: email ?? "",
    category: "STAFF",
    groupId: "",
  })
  if (!added.ok) return added
  const place = await tx.participation.update({ where: { id: added.value.id }, data: { tasksOnly: true } })
  await tieAccount(tx, actor, actor.id, place.personId)
  return accept(place.id)
}

/** An administrator who gives a task to their only namesake is that person. Other users may not link accounts. */
async function linkToOwner(tx: Tx, actor: Actor, eventId: string, tasks: readonly TaskRecord[]): Promise<void> {
  if (actor.kind !== "user" || !mayManageAccounts(actor) || (await hasSecretariat(eventId, tx))) return
  const id = await ownerPlaceOf(actor, eventId, tx)
  if (!tasks.some(({ ownerId }) => ownerId === id)) return
  const unlinked = await tx.participation.findFirst({ where: { id, person: { users: { none: {} } } } })
  if (unlinked) await tieAccount(tx, actor, actor.id, unlinked.personId)
}

/** The tasks with the user's participation id in the place of `UNLISTED_SELF`. */
export async function withSelfListed(
  tx: Tx,
  actor: Actor,
  eventId: string,
  tasks: readonly TaskRecord[],
): Promise<Outcome<readonly TaskRecord[]>> {
  await linkToOwner(tx, actor, eventId, tasks)
  if (!tasks.some((task) => peopleOfTask(task).includes(UNLISTED_SELF))) return accept(tasks)
  const place = await listSelf(tx, actor, eventId)
  if (!place.ok) return place
  const resolve = (id: string): string => (id === UNLISTED_SELF ? place.value : id)
  return accept(
    tasks.map((task) => ({
      ...task,
      ownerId: task.ownerId && resolve(task.ownerId),
      backupId: task.backupId && resolve(task.backupId),
      helperIds: [...new Set(task.helperIds.map(resolve))],
    })),
  )
}

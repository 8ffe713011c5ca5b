import type { z } from "zod"
import { type AuditRecord, writeAudit } from "@/lib/core/audit/store"
import { officeShares } from "@/lib/core/office/queries/settings"
import { KEEPER_ROLES } from "@/lib/core/people/schema"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { mayRunDirectory } from "../policy"
import { bodiesOf, bodyFor, bodyHeadOf } from "../queries/bodies"
import type { BodyHead, BodySettings } from "../schema/body"
import type {
  archiveBodyInput,
  bodySettingsInput,
  createBodyInput,
  oneBodyInput,
  updateBodyInput,
} from "../schema/inputs"
import { inDirectory } from "./open"
import { deleteUnusedPersons } from "./unused"

type BodyDetails = z.output<typeof createBodyInput>

export const bodySubject = ({ id, name }: BodyHead): AuditRecord["subject"] => ({ kind: "body", id, title: name })

/**
 * Locks a body, so that its writers take turns. "keep": for all its keepers; "run": only for organisers and administrators among
 * them. Refusals: no_such_body, not_allowed.
 */
export async function lockBody(
  tx: Tx,
  actor: Actor,
  bodyId: string,
  right: "keep" | "run",
): Promise<Outcome<BodyHead>> {
  await tx.$queryRaw`SELECT 1 FROM "Body" WHERE id = ${bodyId} FOR NO KEY UPDATE`
  const body = await bodyFor(actor, bodyId, tx)
  if (!body) return refuse({ code: "no_such_body" })
  return right === "run" && !mayRunDirectory(actor) ? refuse({ code: "not_allowed" }) : accept(body)
}

/** Makes these accounts and the actor the keepers of a body. Returns their names. */
export async function writeKeepers(
  tx: Tx,
  actor: Actor,
  bodyId: string,
  keeperIds: readonly string[],
): Promise<string[]> {
  const users = await tx.user.findMany({
    where: {
      OR: [{ id: actorId(actor) }, { id: { in: [...keeperIds] }, role: { in: [...KEEPER_ROLES] }, disabledAt: null }],
    },
    select: { id: true, displayName: true },
    orderBy: { id: "asc" },
  })
  await tx.bodyKeeper.deleteMany({ where: { bodyId } })
  await tx.bodyKeeper.createMany({ data: users.map(({ id }) => ({ bodyId, userId: id })) })
  return users.map(({ displayName }) => displayName)
}

/** Two bodies that the actor could not tell apart in a list. The same name in another term is another body. */
const isNameTaken = async (tx: Tx, actor: Actor, { name, term }: BodyDetails, except = ""): Promise<boolean> =>
  (await bodiesOf(actor, tx)).some((body) => body.id !== except && body.name === name && body.term === term)

/** Makes a body in the caller's transaction. Callers check the right. Refuses body_name_taken. */
export async function insertBody(tx: Tx, actor: Actor, input: BodyDetails): Promise<Outcome<BodyHead>> {
  if (await isNameTaken(tx, actor, input)) return refuse({ code: "body_name_taken", input: "name", name: input.name })
  const details = { ...pick(input, ["name", "kind", "term"]), shared: !input.restricted && (await officeShares(tx)) }
  const body = bodyHeadOf(await tx.body.create({ data: details }))
  const keepers = await writeKeepers(tx, actor, body.id, input.keeperIds)
  await writeAudit(tx, actor, {
    action: "directory.body_create",
    subject: bodySubject(body),
    after: { ...details, keepers },
  })
  return accept(body)
}

/** Makes a body that the actor and the chosen accounts keep. Refusals: not_allowed, body_name_taken. */
export const createBody = (actor: Actor, input: BodyDetails) =>
  inDirectory<Outcome<{ bodyId: string }>>(actor, async (tx) => {
    if (!mayRunDirectory(actor)) return refuse({ code: "not_allowed" })
    const made = await insertBody(tx, actor, input)
    return made.ok ? accept({ bodyId: made.value.id }) : made
  })

/** Refusals: as `lockBody`, body_name_taken, roll_is_restricted. */
export const updateBody = (actor: Actor, input: z.output<typeof updateBodyInput>) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    const body = await lockBody(tx, actor, input.bodyId, "run")
    if (!body.ok) return body
    if (await isNameTaken(tx, actor, input, input.bodyId))
      return refuse({ code: "body_name_taken", input: "name", name: input.name })
    const shared = !(input.restricted ?? body.value.restricted) && (await officeShares(tx))
    if (shared && (await tx.veteranRoll.count({ where: { bodyId: input.bodyId } })) > 0)
      return refuse({ code: "roll_is_restricted" })
    const details = { ...pick(input, ["name", "kind", "term"]), shared }
    await tx.body.update({ where: { id: input.bodyId }, data: details })
    // Its meetings would tell who its members are.
    if (!shared) await tx.event.updateMany({ where: { bodyId: input.bodyId }, data: { shared } })
    const keepers = await writeKeepers(tx, actor, input.bodyId, input.keeperIds)
    const before = { ...pick(body.value, ["name", "kind", "term"]), shared: !body.value.restricted }
    await writeAudit(tx, actor, {
      action: "directory.body_update",
      subject: bodySubject(body.value),
      before,
      after: { ...details, keepers },
    })
    return accept(null)
  })

/** Replaces some of a body's settings, in the caller's transaction. Callers have locked the body. */
export async function writeBodySettings(
  tx: Tx,
  actor: Actor,
  body: BodyHead,
  part: Partial<BodySettings>,
): Promise<void> {
  const after = { ...body.settings, ...part }
  await tx.body.update({ where: { id: body.id }, data: { settings: after } })
  await writeAudit(tx, actor, {
    action: "directory.body_update",
    subject: bodySubject(body),
    before: body.settings,
    after,
  })
}

/** Sets what the body's next meetings start with. Refusals: as `lockBody`, no_such_room, no_such_account. */
export const saveBodySettings = (actor: Actor, { bodyId, settings }: z.output<typeof bodySettingsInput>) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    const body = await lockBody(tx, actor, bodyId, "run")
    if (!body.ok) return body
    const { roomId, checkerId } = settings
    if (roomId && (await tx.room.count({ where: { id: roomId } })) === 0) return refuse({ code: "no_such_room" })
    if (checkerId && (await tx.user.count({ where: { id: checkerId, disabledAt: null } })) === 0)
      return refuse({ code: "no_such_account" })
    await writeBodySettings(tx, actor, body.value, settings)
    return accept(null)
  })

export const archiveBody = (actor: Actor, { bodyId, archived }: z.output<typeof archiveBodyInput>, now: Date) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    const body = await lockBody(tx, actor, bodyId, "run")
    if (!body.ok) return body
    if (body.value.archived === archived) return accept(null)
    if ((await tx.body.count({ where: { previousId: bodyId } })) > 0) return refuse({ code: "term_has_successor" })
    await tx.body.update({ where: { id: bodyId }, data: { archivedAt: archived ? now : null, lastDay: null } })
    const action = archived ? "directory.body_archive" : "directory.body_unarchive"
    await writeAudit(tx, actor, { action, subject: bodySubject(body.value) })
    return accept(null)
  })

/** Deletes a body that has held no meeting, and those of its members whom nothing else needs. Refusals: body_has_meetings, roll_has_rounds. */
export const deleteBody = (actor: Actor, { bodyId }: z.output<typeof oneBodyInput>) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    const body = await lockBody(tx, actor, bodyId, "run")
    if (!body.ok) return body
    if ((await tx.event.count({ where: { bodyId } })) > 0) return refuse({ code: "body_has_meetings" })
    if ((await tx.round.count({ where: { roll: { bodyId } } })) > 0) return refuse({ code: "roll_has_rounds" })
    const members = await tx.bodyMember.findMany({ where: { bodyId }, select: { personId: true } })
    await tx.body.delete({ where: { id: bodyId } })
    await deleteUnusedPersons(
      tx,
      members.map(({ personId }) => personId),
    )
    await writeAudit(tx, actor, {
      action: "directory.body_delete",
      subject: bodySubject(body.value),
      before: { people: members.length },
    })
    return accept(null)
  })

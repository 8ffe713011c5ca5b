import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { bodySubject } from "@/lib/core/directory/store/bodies"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { healthReaderChoices, readsHealth } from "../queries/roll"
import {
  type healthInput,
  type healthReadersInput,
  type oneVeteranInput,
  ROLL_ID,
  type Veteran,
} from "../schema/veteran"
import { onRoll, onVeteran, personSubject } from "./open"

/** `seen` tells whether the remarks have changed since. */
export type HealthLook = { readonly text: string; readonly seen: string }

/** Names the accounts that see health remarks. Only keepers of the roll can be named, and the audit log has who named whom. */
export const saveHealthReaders = (actor: Actor, { userIds }: z.output<typeof healthReadersInput>, now: Date) =>
  onRoll<null>(actor, now, async ({ tx, body }) => {
    if (!mayRunDirectory(actor)) return refuse({ code: "not_allowed" })
    const choices = await healthReaderChoices(body.id, tx)
    const readers = choices.filter(({ id }) => userIds.includes(id))
    await tx.healthReader.deleteMany()
    await tx.healthReader.createMany({ data: readers.map(({ id }) => ({ userId: id, rollId: ROLL_ID })) })
    await writeAudit(tx, actor, {
      action: "veterans.health_readers",
      subject: bodySubject(body),
      before: { names: choices.filter(({ named }) => named).map(({ name }) => name) },
      after: { names: readers.map(({ name }) => name) },
    })
    return accept(null)
  })

/** Refuses not_allowed for everybody who is not named, whatever their role. */
const onHealth = <T>(
  actor: Actor,
  personId: string,
  now: Date,
  work: (tx: Tx, veteran: Veteran, look: HealthLook) => Promise<Outcome<T>>,
) =>
  onVeteran<T>(actor, personId, now, async ({ tx }, veteran) => {
    if (!(await readsHealth(actor, tx))) return refuse({ code: "not_allowed" })
    const rows = await tx.healthRemark.findMany({ where: { personId }, orderBy: { id: "asc" } })
    return work(tx, veteran, { text: rows.map(({ text }) => text).join("\n"), seen: rows.at(-1)?.id ?? "" })
  })

/** The only way by which health remarks reach a reader. Each call is in the audit log. */
export const lookAtHealth = (actor: Actor, { personId }: z.output<typeof oneVeteranInput>, now: Date) =>
  onHealth<HealthLook>(actor, personId, now, async (tx, veteran, look) => {
    await writeAudit(tx, actor, { action: "veterans.health_look", subject: personSubject(veteran) })
    return accept(look)
  })

/** Replaces somebody's health remarks. The audit log has that it was done, and no word of them. Refuses changed_meanwhile. */
export const saveHealth = (actor: Actor, { personId, text, seen }: z.output<typeof healthInput>, now: Date) =>
  onHealth<null>(actor, personId, now, async (tx, veteran, look) => {
    if (look.seen !== seen) return refuse({ code: "changed_meanwhile" })
    if (look.text === text) return accept(null)
    await tx.healthRemark.deleteMany({ where: { personId } })
    if (text !== "") await tx.healthRemark.create({ data: { personId, text } })
    await writeAudit(tx, actor, { action: "veterans.health_write", subject: personSubject(veteran) })
    return accept(null)
  })

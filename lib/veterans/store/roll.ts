import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { bodySubject, insertBody, lockBody, writeKeepers } from "@/lib/core/directory/store/bodies"
import type { Actor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { ROLL_ID, type setUpRollInput } from "../schema/veteran"

/**
 * Makes a body of the directory the office's roll: a new one, or one that exists. While the roll has no rounds, those who run it can
 * choose another. Refusals: not_allowed, roll_exists, as `lockBody` and `insertBody`.
 */
export const setUpRoll = (actor: Actor, { bodyId, keeperIds }: z.output<typeof setUpRollInput>) =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!mayRunDirectory(actor)) return refuse({ code: "not_allowed" })
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('veteran-roll'))`
    const roll = await tx.veteranRoll.findUnique({ where: { id: ROLL_ID } })
    if (roll && !(await lockBody(tx, actor, roll.bodyId, "run")).ok) return refuse({ code: "not_allowed" })
    if ((await tx.round.count()) > 0) return refuse({ code: "roll_exists" })
    const name = wordsFor(officeLocale(), "veterans")("title")
    const body = bodyId
      ? await lockBody(tx, actor, bodyId, "run")
      : await insertBody(tx, actor, { name, kind: "list", term: "", keeperIds, restricted: true })
    if (!body.ok) return body
    // Whoever keeps the body sees the veterans' homes.
    await tx.body.update({ where: { id: body.value.id }, data: { shared: false } })
    if (!body.value.restricted) await writeKeepers(tx, actor, body.value.id, keeperIds)
    const data = { bodyId: body.value.id }
    await tx.veteranRoll.upsert({ where: { id: ROLL_ID }, create: { ...data, id: ROLL_ID }, update: data })
    await writeAudit(tx, actor, { action: "veterans.set_up", subject: bodySubject(body.value) })
    return accept(null)
  })

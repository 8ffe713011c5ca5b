import type { z } from "zod"
import { lockForDay } from "@/lib/core/events/store/lock"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import type { Received } from "@/lib/kernel/offline"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { numberedFor, type OneMaterial } from "../queries/copy-desk"
import { isBroughtByOther, judgeDeed } from "../rules/copies"
import { givenTo } from "../schema"
import type { CopyDeed } from "../schema/desk"
import type { signMissingInput } from "../schema/inputs"
import { auditMaterial, type OpenMaterial, withMaterial } from "./open"

const NOT_BACK = { backAt: null, backNonce: "", broughtBy: "", backDoor: "" } as const
const UNSIGNED = { signedBy: "", signedReason: "" } as const
const ACTIONS = { out: "hand_over", back: "collect", undoOut: "undo_hand_over", undoBack: "undo_collect" } as const

async function writeDeed(open: OpenMaterial, { nonce, at, deed }: Received<CopyDeed>): Promise<Outcome<null>> {
  const { tx, material } = open
  const materialId = material.id
  const rows = await tx.materialCopy.findMany({
    where: { materialId },
    include: { holder: { select: { person: { select: { name: true } } } } },
    orderBy: { number: "asc" },
  })
  if (rows.some(({ outNonce, backNonce }) => outNonce === nonce || backNonce === nonce)) return accept(null)
  const copies = rows.map(({ number, holder, givenTo: given, outAt, backAt }) => ({
    number,
    name: holder?.person.name ?? (outAt ? givenTo.parse(given).name : ""),
    out: outAt !== null,
    back: backAt !== null,
    // One door's entries can arrive after another door has taken the copy back.
    isOvertaken: deed.kind === "out" && backAt !== null && at <= backAt,
  }))
  const judged = judgeDeed(copies, deed)
  if (!judged.ok) return judged
  const changed = judged.value.filter(({ isOvertaken }) => !isOvertaken)
  const numbers = changed.map(({ number }) => number)
  const where = { materialId, number: { in: numbers } }
  const broughtBy = changed.some((copy) => isBroughtByOther(copy, deed)) ? deed.by : ""
  const data = {
    out: { ...NOT_BACK, ...UNSIGNED, outAt: at, outNonce: nonce },
    back: { backAt: at, backNonce: nonce, broughtBy, backDoor: deed.door },
    undoOut: { ...UNSIGNED, outAt: null, outNonce: "" },
    undoBack: NOT_BACK,
  }[deed.kind]
  if (deed.kind === "back") await tx.materialCopy.updateMany({ where: { ...where, outAt: null }, data: { outAt: at } })
  await tx.materialCopy.updateMany({ where, data })
  const waiting = { materialId, holderId: { not: null }, OR: [{ outAt: null }, { version: { lt: material.version } }] }
  if (deed.kind === "out" && material.state === "printed" && (await tx.materialCopy.count({ where: waiting })) === 0)
    await tx.material.update({ where: { id: materialId }, data: { state: "handedOut" } })
  if (numbers.length > 0) await auditMaterial(open, `material.${ACTIONS[deed.kind]}`, { copyNumbers: numbers })
  return accept(null)
}

/** Takes one entry of a door. An entry that was taken before changes nothing. Refusals: no_such_material, event_archived, `judgeDeed`. */
export const takeCopyDeed = (actor: Actor, input: OneMaterial, entry: Received<CopyDeed>): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    const locked = await lockForDay(tx, THE_PROGRAM, input.eventId, () => true)
    const found = await numberedFor(actor, input, tx)
    if (!found) return refuse({ code: "no_such_material" })
    return locked.ok ? writeDeed({ tx, actor, material: found.material }, entry) : locked
  })

/**
 * The user answers by name for these missing copies, so that their meeting can be closed. They stay missing until they come back,
 * and one that is signed for already keeps its signature.
 */
export const signForMissing = (actor: Actor, input: z.output<typeof signMissingInput>) =>
  withMaterial(actor, input, async (open) => {
    const { materialId, numbers, reason } = input
    await open.tx.materialCopy.updateMany({
      where: { materialId, number: { in: numbers }, outAt: { not: null }, backAt: null, signedBy: "" },
      data: { signedBy: actor.name, signedReason: reason },
    })
    await auditMaterial(open, "material.sign_missing", { copyNumbers: numbers, reason })
    return accept(null)
  })

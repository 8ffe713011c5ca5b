import type { z } from "zod"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { materialsOf } from "../queries/materials"
import { placedPeople } from "../queries/places"
import { currentVersion, hasReached, isMissing, materialStateOf } from "../rules/standing"
import { MATERIAL_LIMITS } from "../schema"
import type { holdersInput, materialStateInput } from "../schema/inputs"
import { auditMaterial, type OpenMaterial, withMaterial, writeVersion } from "./open"

/** Stands for the entry of copies that were handed out all at once, from the office. */
const ALL_AT_ONCE = "all"

/** Sets a number aside for each of these people who has none, in their order: spare ones first, then new ones up to `total`. */
async function numberCopies({ tx, material }: OpenMaterial, ids: readonly string[], total = 0): Promise<void> {
  const { id: materialId, eventId, copies, version } = material
  const holders = new Set(copies.map(({ holderId }) => holderId))
  const wanting = ids.filter((id) => !holders.has(id))
  const names = new Map((await participantsOf(eventId, tx, wanting)).map(({ id, name }) => [id, name]))
  const spare = copies.filter(({ holderId, outAt }) => holderId === null && outAt === null).map(({ number }) => number)
  const added = Math.max(0, wanting.length - spare.length, total - copies.length)
  const last = copies.at(-1)?.number ?? 0
  const numbers = [...spare, ...Array.from({ length: added }, (_, at) => last + 1 + at)]
  await tx.materialCopy.deleteMany({ where: { materialId, number: { in: spare } } })
  await tx.materialCopy.createMany({
    data: numbers.map((number, at) => {
      const holderId = wanting[at] ?? null
      return {
        materialId,
        number,
        version,
        holderId,
        givenTo: holderId ? { id: holderId, name: names.get(holderId) ?? "" } : {},
      }
    }),
  })
}

/** Gives these people the current version, in the caller's transaction. A numbered copy is set aside, and handed out at the door. */
export async function supply(open: OpenMaterial, ids: readonly string[]): Promise<void> {
  const { tx, material } = open
  if (ids.length === 0) return
  if (material.form === "numbered") {
    await numberCopies(open, ids)
    const where = { materialId: material.id, holderId: { in: [...ids] }, backAt: null }
    await tx.materialCopy.updateMany({ where, data: { version: material.version } })
  } else await writeVersion(open, { holderIds: [...new Set([...currentVersion(material).holderIds, ...ids])] })
  await auditMaterial(open, "material.supply", { people: ids.length, version: material.version })
}

/** Makes the copies of these people spare, in the caller's transaction. A numbered copy that is out has to come back at the door. */
export async function release(open: OpenMaterial, ids: readonly string[]): Promise<void> {
  const { tx, material } = open
  if (ids.length === 0) return
  const gone = new Set(ids)
  for (const { number, holderIds } of material.versions)
    await writeVersion(open, { holderIds: holderIds.filter((id) => !gone.has(id)) }, number)
  await tx.materialCopy.updateMany({
    where: { materialId: material.id, holderId: { in: [...ids] }, outAt: null },
    data: { holderId: null, givenTo: {} },
  })
  await auditMaterial(open, "material.release", { people: ids.length })
}

/** `supply` from the office's page. Refusals: material_not_printed, no_such_person. */
export const supplyPeople = (actor: Actor, input: z.output<typeof holdersInput>) =>
  withMaterial(actor, input, async (open) => {
    const ids = [...new Set(input.ids)]
    if (open.material.form === "screen" || !hasReached(open.material, "printed"))
      return refuse({ code: "material_not_printed" })
    if (ids.length === 0) return refuse({ code: "material_nobody_ticked" })
    if ((await participantsOf(input.eventId, open.tx, ids)).length < ids.length)
      return refuse({ code: "no_such_person" })
    await supply(open, ids)
    return accept(null)
  })

/** `release` from the office's page. Refuses copies_still_out. */
export const releasePeople = (actor: Actor, input: z.output<typeof holdersInput>) =>
  withMaterial(actor, input, async (open) => {
    const count = open.material.copies.filter(
      (copy) => isMissing(copy) && input.ids.includes(copy.holderId ?? ""),
    ).length
    if (input.ids.length === 0) return refuse({ code: "material_nobody_ticked" })
    if (count > 0) return refuse({ code: "copies_still_out", count })
    await release(open, input.ids)
    return accept(null)
  })

async function reopened(open: OpenMaterial): Promise<OpenMaterial> {
  const [material = open.material] = await materialsOf(open.material.eventId, open.tx, open.material.id)
  return { ...open, material }
}

/** Takes back what the steps after `state` have recorded. Copies that went out at a door stay out. Refuses copies_still_out. */
async function stepBack(open: OpenMaterial, state: "printed" | "earlier"): Promise<Outcome<null>> {
  const { tx, material } = open
  const materialId = material.id
  await writeVersion(open, { holderIds: [], ...(state === "earlier" ? { printed: 0 } : {}) })
  await tx.materialCopy.updateMany({
    where: { materialId, outNonce: `${ALL_AT_ONCE} ${material.version}`, backAt: null },
    data: { outAt: null, outNonce: "", signedBy: "", signedReason: "" },
  })
  if (state === "printed") return accept(null)
  const { copies } = (await reopened(open)).material
  const count = copies.filter((copy) => isMissing(copy) && copy.version === material.version).length
  if (count > 0) return refuse({ code: "copies_still_out", count })
  if (copies.every(({ outAt }) => outAt === null)) await tx.materialCopy.deleteMany({ where: { materialId } })
  return accept(null)
}

/** Records the print run, numbers the copies in the walking order of the seats, and with `handOut` gives everybody theirs. */
async function stepOn(open: OpenMaterial, input: z.output<typeof materialStateInput>, now: Date): Promise<void> {
  const { tx, material } = open
  const state = await stateOfEvent(material.eventId, tx)
  const { due, needed, outdated } = materialStateOf(material, state)
  const printed = Math.min(input.printed ?? (currentVersion(material).printed || needed), MATERIAL_LIMITS.copies)
  const coming = new Set(due)
  await writeVersion(open, { printed })
  if (material.form === "numbered") {
    const walked = (await placedPeople(material, state.participants, tx)).filter(({ id }) => coming.has(id))
    await numberCopies(
      open,
      walked.map(({ id }) => id),
      printed,
    )
    await tx.materialCopy.updateMany({
      where: { materialId: material.id, outAt: null },
      data: { version: material.version },
    })
  }
  if (input.state !== "handedOut") return
  await supply(await reopened(open), [...new Set([...due, ...(material.form === "numbered" ? outdated : [])])])
  await tx.materialCopy.updateMany({
    where: { materialId: material.id, holderId: { in: [...due] }, outAt: null },
    data: { outAt: now, outNonce: `${ALL_AT_ONCE} ${material.version}` },
  })
}

/** Sets the state of a paper, forwards or back, with all that the state means for its copies. Refuses copies_still_out. */
export const setMaterialState = (actor: Actor, input: z.output<typeof materialStateInput>, now: Date) =>
  withMaterial(actor, input, async (open) => {
    const { tx, material } = open
    const { state } = input
    if (material.form !== "screen") {
      if (hasReached(material, "printed") && !hasReached(input, material.state)) {
        const taken = await stepBack(open, state === "printed" ? state : "earlier")
        if (!taken.ok) return taken
      }
      // A further print run does not say that those who came later have their copy.
      if (state === "handedOut" && material.state === state) await stepOn(open, { ...input, state: "printed" }, now)
      else if (hasReached(input, "printed")) await stepOn(await reopened(open), input, now)
    }
    await tx.material.update({ where: { id: material.id }, data: { state } })
    await auditMaterial(open, `material.${state === "handedOut" ? "handed_out" : state}`, { version: material.version })
    return accept(null)
  })

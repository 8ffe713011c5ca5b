import { type AuditRecord, writeAudit } from "@/lib/core/audit/store"
import type { EventHead } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayEditMaterials } from "../policy"
import type { OneMaterial } from "../queries/copy-desk"
import { materialsOf } from "../queries/materials"
import { labelOf } from "../rules/words"
import type { Material } from "../schema"

/** A paper in a transaction that has locked its event. */
export type OpenMaterial = { readonly tx: Tx; readonly actor: Actor; readonly material: Material }

/**
 * Runs `work` on one paper in one transaction. With a `version`, that must still be the paper's. Refusals: no_such_material,
 * changed_meanwhile, and those of `inEventAs`.
 */
export const withMaterial = <T>(
  actor: Actor,
  { eventId, materialId, version }: OneMaterial & { readonly version?: number },
  work: (open: OpenMaterial, event: EventHead) => Promise<Outcome<T>>,
): Promise<Outcome<T>> =>
  inEventAs(actor, eventId, mayEditMaterials, async (tx, event) => {
    const [material] = await materialsOf(eventId, tx, materialId)
    if (!material) return refuse({ code: "no_such_material" })
    if (version !== undefined && version !== material.version) return refuse({ code: "changed_meanwhile" })
    return work({ tx, actor, material }, event)
  })

export const auditMaterial = (
  {
    tx,
    actor,
    material,
  }: Omit<OpenMaterial, "material"> & { material: Pick<Material, "id" | "eventId" | "title" | "number"> },
  action: string,
  after?: AuditRecord["after"],
): Promise<void> =>
  writeAudit(tx, actor, {
    eventId: material.eventId,
    action,
    subject: { kind: "material", id: material.id, title: labelOf(material) },
    after,
  })

/** Writes to the row of a version, which is made if need be. Returns its id. */
export async function writeVersion(
  { tx, material }: OpenMaterial,
  data: { note?: string; printed?: number; holderIds?: string[] },
  number: number = material.version,
): Promise<string> {
  const key = { materialId: material.id, number }
  const row = await tx.materialVersion.upsert({
    where: { materialId_number: key },
    create: { ...key, ...data },
    update: data,
  })
  return row.id
}

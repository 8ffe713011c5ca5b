import { mayTakeFiles } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { PlanSnapshot } from "../schema"
import { draftPlan } from "./draft-plan"
import { latestPublished } from "./versions"

export const EXPORTED = ["published", "draft"] as const
export type Exported = (typeof EXPORTED)[number]

/** A plan to export: the latest published version (`number`), or the current draft (null). */
export type ExportedPlan = { snapshot: PlanSnapshot; number: number | null; stamp: Date }

/**
 * The plan to export. Null when the actor may not take files of the event, or when nothing has been published. The draft is
 * marked as such in the file.
 */
export async function exportedPlan(
  actor: Actor,
  eventId: string,
  which: Exported,
  now: Date,
): Promise<ExportedPlan | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayTakeFiles(actor)) return null
  if (which === "draft") return { snapshot: await draftPlan(db(), access.event), number: null, stamp: now }
  const version = await latestPublished(db(), eventId)
  return version && { snapshot: version.snapshot, number: version.number, stamp: version.publishedAt }
}

/** Whether a version has been published, for the menu. */
export const hasPublished = async (eventId: string): Promise<boolean> =>
  (await db().planVersion.count({ where: { eventId, status: "PUBLISHED" } })) > 0

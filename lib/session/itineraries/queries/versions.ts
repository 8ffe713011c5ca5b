import type { Tx } from "@/lib/platform/db"
import type { VersionStatus } from "../rules/flow"
import type { PlanSnapshot } from "../schema"
import { PLAN_KEY, storedPlan } from "./stored-plan"

export type VersionHead = {
  id: string
  number: number | null
  status: VersionStatus
  draftRevision: number
  note: string
  authorId: string
  coAuthorIds: string[]
  authorName: string
  proposedAt: Date
  checkerName: string | null
  checkedAt: Date | null
  returnReason: string | null
  publishedAt: Date | null
  /** Only these meetings differ from the version before; none: the whole draft. */
  meetingIds: string[]
  /** Whoever checks it also publishes it. */
  urgent: boolean
}

const HEAD = {
  id: true,
  number: true,
  status: true,
  draftRevision: true,
  note: true,
  authorId: true,
  coAuthorIds: true,
  authorName: true,
  proposedAt: true,
  checkerName: true,
  checkedAt: true,
  returnReason: true,
  publishedAt: true,
  meetingIds: true,
  urgent: true,
} as const

/** All versions and proposals of an event, newest first, without their plans. Callers check permissions. */
export const versionHeads = (tx: Tx, eventId: string): Promise<VersionHead[]> =>
  tx.planVersion.findMany({
    where: { eventId },
    select: HEAD,
    orderBy: [{ proposedAt: "desc" }, { id: "desc" }],
    take: 200,
  })

/** The frozen plan of a version of this event; null when there is none. Callers check permissions. */
export async function frozenPlan(tx: Tx, eventId: string, versionId: string): Promise<PlanSnapshot | null> {
  const row = await tx.planVersion.findFirst({ where: { id: versionId, eventId }, select: PLAN_KEY })
  return row && storedPlan(tx, row)
}

/** The latest published version with its plan, for documents and checks; null before the first. */
export async function latestPublished(
  tx: Tx,
  eventId: string,
): Promise<{ id: string; number: number; publishedAt: Date; draftRevision: number; snapshot: PlanSnapshot } | null> {
  const row = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { ...PLAN_KEY, number: true, publishedAt: true, draftRevision: true },
  })
  if (!row?.number || !row.publishedAt) return null
  const { id, number, publishedAt, draftRevision } = row
  return { id, number, publishedAt, draftRevision, snapshot: await storedPlan(tx, row) }
}

/** The plan that was published under this number; null when there is none. Callers check permissions. */
export async function publishedPlan(tx: Tx, eventId: string, number: number): Promise<PlanSnapshot | null> {
  const row = await tx.planVersion.findFirst({ where: { eventId, status: "PUBLISHED", number }, select: PLAN_KEY })
  return row && storedPlan(tx, row)
}

import { z } from "zod"
import type { Answer, Told } from "@/lib/core/contracts/change"
import type { Tx } from "@/lib/platform/db"
import type { Change } from "@/lib/session/itineraries/schema"
import { storedLines } from "../schema/told"

const remarks = storedLines.default([])
/** What publishing reads of LateChange.record. Its first two versions have neither field. */
const ofRecord = z.object({ told: remarks, undo: z.object({ told: remarks }).nullish() })

/**
 * What these late changes tell people beyond their schedules: of a change that has been taken back, what its
 * undo tells. People who have left the list are left out. Callers check permissions.
 */
export async function toldByLateChanges(tx: Tx, ids: readonly string[]): Promise<(Told & { changeId: string })[]> {
  if (ids.length === 0) return []
  const rows = await tx.lateChange.findMany({
    where: { id: { in: [...ids] } },
    select: { id: true, record: true, undoneAt: true },
    orderBy: [{ at: "asc" }, { id: "asc" }],
  })
  const all = rows.flatMap(({ id: changeId, record, undoneAt }) => {
    const read = ofRecord.parse(record)
    return ((undoneAt ? read.undo : read)?.told ?? []).map((line) => ({ ends: undoneAt !== null, ...line, changeId }))
  })
  const listed = await tx.participation.findMany({
    where: { id: { in: all.map(({ id }) => id) } },
    select: { id: true },
  })
  const listedIds = new Set(listed.map(({ id }) => id))
  return all.filter(({ id }) => listedIds.has(id))
}

/** What an answer will tell, for counting people before it is applied. Its first line stands in for the differences. */
export const expectedLines = ({ lines: [first], told = [], affectedIds = [] }: Answer): Told[] => [
  ...told,
  ...(first ? [...new Set(affectedIds)].map((id) => ({ id, words: first.words })) : []),
]

/** Adds these lines to what people are told. */
export function withTold(
  known: Map<string, Change[]>,
  lines: readonly (Told & { changeId?: string })[],
): Map<string, Change[]> {
  for (const { id, words, about, part, changeId } of lines)
    known.set(id, [...(known.get(id) ?? []), { code: "late_change", words, about, part, changeId }])
  return known
}

/** Late changes that the next version takes along. `isArranged`: only those that need no review. */
export async function unpublishedChanges(tx: Tx, eventId: string, isArranged = false): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT c.id FROM "LateChange" c, LATERAL (
      SELECT count(*) AS times FROM "PlanVersion" v
      WHERE v."eventId" = c."eventId" AND v.status = 'PUBLISHED' AND c.id = ANY(v."lateChangeIds")) published
    -- A change is published once, and once more when it is taken back.
    WHERE c."eventId" = ${eventId} AND published.times = (c."undoneAt" IS NOT NULL)::int
      AND NOT (${isArranged} AND c.record->'toArrange' IS NOT NULL) ORDER BY c.at, c.id`
  return rows.map(({ id }) => id)
}

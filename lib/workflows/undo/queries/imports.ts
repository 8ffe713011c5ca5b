import { OFFICE_ID } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { headsOf } from "@/lib/core/undo-steps/queries/undoable"
import type { StepArea, StepHead } from "@/lib/core/undo-steps/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { reachIn } from "./list"

/** So many past imports are listed. Older ones are in the history. */
const LISTED = 10

/** `isFinal`: it has changed more rows than a step keeps. */
export type PastImport = {
  readonly step: StepHead
  readonly at: Date
  readonly byName: string
  readonly undoneByName: string | null
  readonly created: number
  readonly updated: number
  readonly isFinal: boolean
  readonly mayUndo: boolean
}

type Row = Omit<PastImport, "step" | "mayUndo"> & { id: bigint; words: unknown; byId: string }

/**
 * The latest imports of a list that the actor may see, by the action that the list declares. Without an event, the list is the office's.
 * `list`: its name, where others share its action. An import that names no list is found under each of them.
 */
export async function pastImportsFor(
  actor: UserActor,
  area: StepArea,
  action: string,
  eventId: string = OFFICE_ID,
  list = "",
): Promise<{ zone: string; imports: PastImport[] }> {
  const reach = await reachIn(actor, area, eventId)
  const rows = await db().$queryRaw<Row[]>`
    SELECT step.id, step.at, words, "byId", "byName", "undoneByName", coalesce(data->'rows' = 'null', false) AS "isFinal",
      coalesce((coalesce(entry.after, data->'counts')->>'created')::int, 0) AS created, coalesce((coalesce(entry.after, data->'counts')->>'updated')::int, 0) AS updated
    FROM (SELECT * FROM "Step" WHERE "eventId" = ${eventId} AND area = ${area} AND words->>'action' = ${action}
      AND (${list === ""} OR coalesce(substring(data->'subject'->>'id' FROM '^(.*):'), ${list}) = ${list})
      AND ${reach !== "none"} AND (${reach !== "own"} OR "byId" = ${actor.id}) ORDER BY id DESC LIMIT ${LISTED}) step
    LEFT JOIN "AuditEntry" entry ON entry.id = (data->'entries'->>-1)::bigint ORDER BY step.id DESC`
  const heads = await headsOf(rows)
  const imports = rows.flatMap(({ id: _id, words: _words, byId, ...row }, at) => {
    const step = heads[at]
    const mayUndo = !row.isFinal && row.undoneByName === null && (reach === "all" || byId === actor.id)
    return step ? [{ ...row, step, mayUndo }] : []
  })
  return { zone: (await officeSettingsOf()).zone, imports }
}

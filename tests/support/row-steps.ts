import { expect } from "vitest"
import { COUNTERS } from "@/lib/core/undo-steps/rules/rows"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"

type Step = { id: bigint; eventId: string }

export const turnStep = (actor: UserActor, { id, eventId }: Step, redo = false) =>
  editPlan(undoOrRedo)(actor, { eventId, stepId: String(id), redo })

export const newestStep = () => db().step.findFirstOrThrow({ where: { undoneAt: null }, orderBy: { id: "desc" } })

export const undoNewest = async (actor: UserActor) => turnStep(actor, await newestStep())

/** The tables whose rows a step can hold. */
export async function notedTables(): Promise<string[]> {
  const found = await db().$queryRaw<{ name: string }[]>`
    SELECT relname::text AS name FROM pg_trigger JOIN pg_class ON pg_class.oid = tgrelid WHERE tgname = 'note_row' ORDER BY 1`
  return found.map(({ name }) => name)
}

/** Every row that undo answers for, without counters and `passed` columns. Holds get new ids whenever they are made anew. */
export async function notedRows(passed: readonly string[] = []): Promise<Record<string, unknown>> {
  const each = (await notedTables())
    .filter((name) => name !== "AuditEntry")
    .map((name) => {
      const without = [...COUNTERS, "updatedAt", ...passed, ...(name === "Occupancy" ? ["id", "createdAt"] : [])]
      const row = `to_jsonb(stored) - '{${without}}'::text[]`
      return `SELECT '${name}' AS name, jsonb_agg(${row} ORDER BY (${row})::text) AS rows FROM "${name}" stored`
    })
  const found = await db().$queryRawUnsafe<{ name: string; rows: unknown }[]>(each.join(" UNION ALL "))
  return Object.fromEntries(found.map(({ name, rows }) => [name, rows]))
}

/** The same for cars. A trip that was taken back stays as a cancelled ticket, and whoever was told stays on the office's list. */
export async function carRows(): Promise<unknown> {
  const { Trip, Participation, Event, ...rows } = await notedRows()
  return { rows, trips: ((Trip ?? []) as { state: string }[]).filter(({ state }) => state !== "CANCELLED") }
}

/** Makes the changes in turn. Each must leave one step, undo must lead back through every state, and redo forward again. */
export async function expectWayBack(
  actor: UserActor,
  changes: readonly (() => Promise<{ ok: boolean }>)[],
  state: () => Promise<unknown> = notedRows,
): Promise<void> {
  const made = []
  for (const change of changes) {
    const before = await state()
    const known = await db().step.count()
    expect(await change(), String(change)).toMatchObject({ ok: true })
    expect(await db().step.count(), String(change)).toBe(known + 1)
    made.push({ what: String(change), before, after: await state(), step: await newestStep() })
  }
  for (const { what, before, step } of made.toReversed()) {
    expect(await turnStep(actor, step), what).toMatchObject({ ok: true })
    expect(await state(), what).toEqual(before)
  }
  for (const { what, after, step } of made) {
    expect(await turnStep(actor, step, true), what).toMatchObject({ ok: true })
    expect(await state(), what).toEqual(after)
  }
}

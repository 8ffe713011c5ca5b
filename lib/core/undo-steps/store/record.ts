import { type Actor, actorId } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { type MadeStep, type StepArea, type StepWords, stepWords } from "../schema"
import { takeRemoved } from "./remove-rows"

/** Of one event. Older ones can no longer be taken back. */
const KEPT = 500
/** Old steps are removed with every so many new ones. */
const SWEPT = 50
/** More people than this are not named. */
const NAMED = 3

export type NewStep = {
  eventId: string
  area: StepArea
  planId?: string
  words: Partial<Omit<StepWords, "who">> & Pick<StepWords, "code">
  /** The people it is about. */
  who?: readonly { id: string; name: string }[]
  /** Ids of everything it changed. */
  touched: readonly string[]
  /** The old and the new state, in a frozen format of the noun. */
  data: object
}

const withoutSteps = new WeakSet<Tx>()

/**
 * Changes made in this transaction from now on leave no steps of their own: they are parts of a larger change that is taken
 * back as a whole, or take a step back themselves.
 */
export const keepNoSteps = (tx: Tx): void => void withoutSteps.add(tx)

/**
 * Records how a change is taken back, in its transaction. Call this after the change. Only what users do is recorded. The step
 * holds what `removeRows` has removed before it. Returns the step for the answer to the user; null when there is none.
 */
export async function recordUndoStep(tx: Tx, actor: Actor, step: NewStep): Promise<MadeStep> {
  if (actor.kind !== "user" || withoutSteps.has(tx)) return null
  const named = (step.who ?? []).slice(0, NAMED)
  const words = stepWords.parse({ ...step.words, who: named.map(({ id }) => id) })
  const at = clock.now()
  const { eventId, area, planId = "" } = step
  const [row] = await tx.$queryRaw<{ id: bigint; revision: number }[]>`
    INSERT INTO "Step" ("eventId", area, "planId", at, "byId", "byName", words, touched, data)
    VALUES (${eventId}, ${area}, ${planId}, ${at}, ${actorId(actor)}, ${actor.name},
      ${JSON.stringify(words)}::jsonb, ${[...step.touched]}::text[], ${JSON.stringify({ ...step.data, removed: takeRemoved(tx) })}::jsonb)
    RETURNING id, (SELECT "draftRevision" FROM "Event" WHERE id = ${eventId}) AS revision`
  if (!row) return null
  if (row.id % BigInt(SWEPT) === 0n) await sweep(tx, eventId)
  const head = { ...words, id: String(row.id), at: toMinutes(at), who: named.map(({ name }) => name) }
  return { revision: row.revision, step: head }
}

/** What is kept of an absence stays as long as the absence does. */
const sweep = (tx: Tx, eventId: string): Promise<number> => tx.$executeRaw`
  DELETE FROM "Step" WHERE "eventId" = ${eventId} AND area <> 'absence' AND id <= (
    SELECT id FROM "Step" WHERE "eventId" = ${eventId} ORDER BY id DESC OFFSET ${KEPT} LIMIT 1)`

/** Forgets the steps of a seating plan: it was deleted, or its seats are those of another hall. */
export const forgetSteps = (tx: Tx, eventId: string, planId: string) =>
  tx.step.deleteMany({ where: { eventId, planId } })

import { officeLocale } from "@/lib/kernel/office-profile"
import { textIn } from "@/lib/kernel/worded"
import { dayOf, stampOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { needsOf } from "../rules/needs"
import { stepWords } from "../schema"
import { headsOf } from "./undoable"

/** A later change stands in the way: by whom, when, what was done and to what. */
type Overtaken = {
  readonly code: "step_overtaken"
  readonly name: string
  readonly time: string
  readonly what: string
  readonly subject: readonly string[]
}

export const timeWords = (at: Date, zone: Zone): string =>
  dayOf(at, zone) === dayOf(clock.now(), zone) ? timeOf(at, zone) : stampOf(at, zone)

type Step = { id: bigint; eventId: string; touched: readonly string[] }

/** What a step is about: its title, else its people, else what it did. */
async function subjectOf(step: { id: bigint; at: Date; words: unknown }, tx: Tx): Promise<string[]> {
  const [{ title = "", who = [], act } = {}] = await headsOf([step], tx)
  if (title !== "") return [title]
  return act ? [textIn(act, officeLocale())] : who
}

/** The newest later change that still stands and has touched the same. Null when there is none. */
export async function laterStep(step: Step, zone: Zone, tx: Tx): Promise<Overtaken | null> {
  const row = await tx.step.findFirst({
    where: {
      eventId: step.eventId,
      id: { gt: step.id },
      undoneAt: null,
      touched: { hasSome: needsOf(step.touched) },
    },
    orderBy: { id: "desc" },
    select: { id: true, at: true, byName: true, words: true },
  })
  if (!row) return null
  const subject = await subjectOf(row, tx)
  return {
    code: "step_overtaken",
    name: row.byName,
    time: timeWords(row.at, zone),
    what: stepWords.parse(row.words).code,
    subject,
  }
}

/** Something is no longer as the step left it, and nobody knows by whom. */
export type ChangedSince = { readonly code: "changed_since"; readonly id: string; readonly title: string }

/**
 * The same for a change that left no step, e.g. an arrangement: the newest entry of the audit log about the subject, if it was
 * written after the step.
 */
export async function laterEntry(
  { id, title }: ChangedSince,
  step: { at: Date; undoneAt: Date | null },
  zone: Zone,
  tx: Tx,
): Promise<Overtaken | ChangedSince> {
  const entry = await tx.auditEntry.findFirst({
    where: { subjectId: id, at: { gt: step.undoneAt ?? step.at } },
    orderBy: { id: "desc" },
    select: { at: true, actorName: true },
  })
  if (!entry) return { code: "changed_since", id, title }
  const time = timeWords(entry.at, zone)
  return { code: "step_overtaken", name: entry.actorName, time, what: "other", subject: [title] }
}

import type { Reporting, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { eventFor } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { lockForDay } from "@/lib/core/events/store/lock"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { askFirst } from "@/lib/platform/editing"
import { type CarriedOut, callLines } from "@/lib/workflows/publishing/store/carry-out"
import { tellLines } from "@/lib/workflows/publishing/store/tell-lines"

const say = wordsOf("lateChange")
export type Done = Pick<CarriedOut, "parts" | "told">

/**
 * Whoever may enter an absence need not be allowed to change beds or shifts, so the program does that in their name. Null for an
 * event that is gone or archived.
 */
export async function writingIn({ tx, actor, now }: Reporting, eventId: string): Promise<Writing | null> {
  const program = { ...THE_PROGRAM, name: actor.name }
  const access = await lockForDay(tx, program, eventId, () => true)
  return access.ok ? { tx, actor: program, event: access.value.event, now } : null
}

/** Tells people, and has the user agree. Of an event that is not theirs, a user reads only that something follows. */
export async function announce({ tx, actor }: Reporting, writing: Writing, { parts, told }: Done): Promise<void> {
  const calls = callLines(await tellLines({ ...writing, actor }, "change", told)).map(({ words }) => words)
  if (parts.length === 0) return
  const { id } = writing.event
  const maySee = id === OFFICE_ID || (await eventFor(actor, id, tx)) !== null
  const ofCalls = calls.length > 0 ? [{ title: say((t) => t("atOnce.telling")), lines: calls }] : []
  const unseen = { title: say((t) => t("atOnce.others")), lines: [say((t) => t("atOnce.unseen"))] }
  askFirst(tx, maySee ? [...parts, ...ofCalls] : [unseen])
}

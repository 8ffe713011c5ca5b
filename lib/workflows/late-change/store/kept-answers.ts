import { z } from "zod"
import type { Named, Told, Writing } from "@/lib/core/contracts/change"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { actorId } from "@/lib/kernel/actor"
import { attempt, type CarriedOut, leftUndone } from "@/lib/workflows/publishing/store/carry-out"
import { RESPONDERS } from "../queries/answers"

// What the answers to an absence keep for their undo lies in the table of steps, in areas that no history lists. So it is erased with
// the people whom it names, and goes when its event is archived.

/** `key` names the leave, the hold, or the place on the list. */
export type KeptPlace = { readonly area: "absence" | "removal"; readonly key: string }

/** It is stored: only add to it, with defaults. A list, because the database does not keep the order of an object's keys. */
const keptAnswers = z.object({
  subject: z.object({ id: z.string(), name: z.string() }),
  answers: z.array(z.object({ by: z.string(), kept: z.json() })),
})

const markOf = ({ area, key }: KeptPlace): string => `${area} ${key}`

/** The words of the audit log for the change that the answers have followed. */
const actionOf = ({ area }: KeptPlace, eventId: string): string =>
  area === "removal" ? "change.gone" : eventId === OFFICE_ID ? "appointment.create" : "presence.decide"

/** `touched`: the rows that the answers have changed. By them the undo of an earlier step finds what is in its way. */
export async function keepAnswers(
  { tx, actor, event, now }: Writing,
  place: KeptPlace,
  { id, name }: Named,
  kept: CarriedOut["kept"],
  touched: readonly string[],
): Promise<void> {
  const answers = Object.entries(kept).map(([by, value]) => ({ by, kept: value ?? null }))
  if (answers.length === 0) return
  await tx.step.create({
    data: {
      eventId: event.id,
      area: place.area,
      at: now,
      byId: actorId(actor),
      byName: actor.name,
      words: { code: "other", action: actionOf(place, event.id), title: name },
      touched: [markOf(place), ...touched],
      data: keptAnswers.parse(JSON.parse(JSON.stringify({ subject: { id, name }, answers }))),
    },
    select: { id: true },
  })
}

/** Lets each noun take back what it has done for these absences, the last one first. Null when nothing is kept of them. */
export async function giveBack(
  writing: Writing,
  places: readonly KeptPlace[],
): Promise<Pick<CarriedOut, "parts" | "told"> | null> {
  const { tx, event } = writing
  const where = { eventId: event.id, touched: { hasSome: places.map(markOf) } }
  const rows = await tx.step.findMany({ where, orderBy: { id: "desc" }, select: { data: true } })
  if (rows.length === 0) return null
  await tx.step.deleteMany({ where })
  const parts: CarriedOut["parts"] = []
  const notices: Told[] = []
  for (const { subject, answers } of rows.map(({ data }) => keptAnswers.parse(data)))
    for (const { by, kept } of answers.toReversed()) {
      const { undo, title } = RESPONDERS.get(by) ?? {}
      if (!undo || !title) continue
      const undoing = { ...writing, subject, renaming: null, cards: [], published: true }
      const undone = await attempt(tx, () => undo(undoing, kept))
      const lines = undone.ok ? undone.value.lines.map(({ words }) => words) : [leftUndone()]
      if (lines.length > 0) parts.unshift({ title: title(), lines })
      if (undone.ok) notices.unshift(...(undone.value.told ?? []))
    }
  return { parts, told: notices }
}

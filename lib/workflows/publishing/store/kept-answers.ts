import { z } from "zod"
import type { CardsToMove, Named, Told, Writing } from "@/lib/core/contracts/change"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { actorId } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { RESPONDERS } from "../queries/responders"
import { attempt, type CarriedOut, leftUndone } from "./carry-out"

// What the answers to an absence or to another delegation keep for their undo lies in the table of steps, in areas that no history
// lists. So it is erased with the people whom it names, and goes when its event is archived.

/** `key` names the leave, the hold, the place on the list, the meeting, or who goes from which delegation to which. */
export type KeptPlace = { readonly area: "absence" | "removal" | "regrouping" | "reseating"; readonly key: string }

/** It is stored: only add to it, with defaults. A list, because the database does not keep the order of an object's keys. */
const keptAnswers = z.object({
  subject: z.object({ id: z.string(), name: z.string() }),
  answers: z.array(z.object({ by: z.string(), kept: z.json() })),
})

const markOf = ({ area, key }: KeptPlace): string => `${area} ${key}`

/** The words of the audit log for the change that the answers have followed. */
const actionOf = ({ area }: KeptPlace, eventId: string): string =>
  area === "absence"
    ? eventId === OFFICE_ID
      ? "appointment.create"
      : "presence.decide"
    : area === "removal"
      ? "change.gone"
      : "people.update"

/** `touched`: the rows that the answers have changed. By them the undo of an earlier step finds what is in its way. */
export async function keepAnswers(
  { tx, actor, event, now }: Writing,
  place: KeptPlace,
  { id, name }: Named,
  kept: CarriedOut["kept"],
  touched: readonly string[] = [],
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

/** The keys of what is kept in an area, the last one first. */
export async function keptKeys(tx: Tx, eventId: string, area: KeptPlace["area"]): Promise<string[]> {
  const rows = await tx.step.findMany({ where: { eventId, area }, orderBy: { id: "desc" }, select: { touched: true } })
  return rows.map(({ touched: [mark = ""] }) => mark.slice(area.length + 1))
}

/** Whether anything is kept in these places. */
export const keptAmong = async (tx: Tx, eventId: string, places: readonly KeptPlace[]): Promise<boolean> =>
  places.length > 0 && (await tx.step.count({ where: { eventId, touched: { hasSome: places.map(markOf) } } })) > 0

/** Removes what is kept in these places and returns it, the last one first. */
export async function takeKept(
  { tx, event }: Writing,
  places: readonly KeptPlace[],
): Promise<z.output<typeof keptAnswers>[]> {
  const where = { eventId: event.id, touched: { hasSome: places.map(markOf) } }
  const rows = await tx.step.findMany({ where, orderBy: { id: "desc" }, select: { data: true } })
  if (rows.length > 0) await tx.step.deleteMany({ where })
  return rows.map(({ data }) => keptAnswers.parse(data))
}

/**
 * Lets each noun take back what it has done for these changes, the last one first. Null when nothing is kept of them. `cards`: those
 * that move with the way back.
 */
export async function giveBack(
  writing: Writing,
  places: readonly KeptPlace[],
  cards: readonly CardsToMove[] = [],
): Promise<Pick<CarriedOut, "parts" | "told"> | null> {
  const { tx } = writing
  const rows = await takeKept(writing, places)
  if (rows.length === 0) return null
  const parts: CarriedOut["parts"] = []
  const notices: Told[] = []
  for (const { subject, answers } of rows)
    for (const { by, kept } of answers.toReversed()) {
      const { undo, title } = RESPONDERS.get(by) ?? {}
      if (!undo || !title) continue
      const undoing = { ...writing, subject, renaming: null, cards }
      const undone = await attempt(tx, () => undo(undoing, kept))
      const lines = undone.ok ? undone.value.lines.map(({ words }) => words) : [leftUndone()]
      if (lines.length > 0) parts.unshift({ title: title(), lines })
      if (undone.ok) notices.unshift(...(undone.value.told ?? []).map((line) => ({ ends: true, ...line })))
    }
  return { parts, told: notices }
}

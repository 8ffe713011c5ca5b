import { writeAudit } from "@/lib/core/audit/store"
import type { EventSettings } from "@/lib/core/events/schema"
import { type DraftRefusal, openDraft } from "@/lib/core/events/store/draft"
import { normaliseName } from "@/lib/core/names/rules/normalise"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import type { SortAsInput, StrokesInput } from "../schema/name-order"

type Statement = { subject: { kind: string; id: string; title: string }; action: string; before: string; after: string }

/** Saves changed settings with one audit row. Writes nothing when nothing changed. */
async function state(
  tx: Tx,
  actor: Actor,
  eventId: string,
  settings: EventSettings,
  statement: Statement,
): Promise<void> {
  if (statement.before === statement.after) return
  await tx.event.update({ where: { id: eventId }, data: { settings } })
  const { subject, action, before, after } = statement
  const key = action === "people.strokes" ? "strokes" : "spelling"
  await writeAudit(tx, actor, { eventId, action, subject, before: { [key]: before }, after: { [key]: after } })
}

const without = <V>(record: Readonly<Record<string, V>>, key: string): Record<string, V> =>
  Object.fromEntries(Object.entries(record).filter(([name]) => name !== key))

/**
 * Sets the strokes of one character (asked for, never guessed); null removes them. Requires the area
 * "people". Refusals: no_such_event, not_allowed, event_archived.
 */
export const setStrokes = (
  actor: Actor,
  { eventId, character, strokes }: StrokesInput,
): Promise<Outcome<{ character: string }, DraftRefusal>> =>
  inTransaction<Outcome<{ character: string }, DraftRefusal>>(async (tx) => {
    const draft = await openDraft(tx, actor, eventId, "people")
    if (!draft.ok) return draft
    const { settings } = draft.value.event
    const others = without(settings.strokeOverrides, character)
    const strokeOverrides = strokes === null ? others : { ...others, [character]: { strokes } }
    await state(
      tx,
      actor,
      eventId,
      { ...settings, strokeOverrides },
      {
        action: "people.strokes",
        subject: { kind: "character", id: character, title: character },
        before: settings.strokeOverrides[character]?.strokes ?? "",
        after: strokes ?? "",
      },
    )
    return accept({ character })
  })

export type SortAsRefusal = DraftRefusal | { readonly code: "no_such_person" }

/**
 * 排序用名: sorts one person by another spelling than the name (a variant character, a former name). An empty text or
 * the name itself removes it. Requires the area "people". Refusals: no_such_event, not_allowed, event_archived,
 * no_such_person.
 */
export const setSortAs = (
  actor: Actor,
  { eventId, participationId, spelling }: SortAsInput,
): Promise<Outcome<{ spelling: string }, SortAsRefusal>> =>
  inTransaction<Outcome<{ spelling: string }, SortAsRefusal>>(async (tx) => {
    const draft = await openDraft(tx, actor, eventId, "people")
    if (!draft.ok) return draft
    const row = await tx.participation.findFirst({
      where: { id: participationId, eventId },
      select: { person: { select: { name: true } } },
    })
    if (!row) return refuse({ code: "no_such_person" })
    const { settings } = draft.value.event
    const wanted = normaliseName(spelling)
    const own = wanted === row.person.name ? "" : wanted
    const others = without(settings.sortAs, participationId)
    const sortAs = own === "" ? others : { ...others, [participationId]: own }
    await state(
      tx,
      actor,
      eventId,
      { ...settings, sortAs },
      {
        action: "people.sort_as",
        subject: { kind: "participation", id: participationId, title: row.person.name },
        before: settings.sortAs[participationId] ?? "",
        after: own,
      },
    )
    return accept({ spelling: own })
  })

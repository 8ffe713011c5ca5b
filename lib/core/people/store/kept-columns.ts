import { writeAudit } from "@/lib/core/audit/store"
import { updateKept } from "@/lib/core/imports/rules/kept"
import { type KeptColumns, keptColumns } from "@/lib/core/imports/schema/kept"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { KEPT_PREFIX, type PersonChange, type SentValues } from "../schema/step"

/**
 * Sets these further columns of a person on the list. An empty text clears its column. Returns the change for its undo step,
 * or null if nothing differs. The caller has opened the draft.
 */
export async function writeKeptColumns(
  tx: Tx,
  actor: Actor,
  { eventId, id }: { eventId: string; id: string },
  edited: KeptColumns,
  action = "people.update",
): Promise<PersonChange | null> {
  const row = await tx.participation.findFirstOrThrow({
    where: { eventId, id },
    select: { personId: true, keptColumns: true, person: { select: { name: true } } },
  })
  const stored = keptColumns.parse(row.keptColumns)
  const storedText = (heading: string): string => stored.find((cell) => cell.heading === heading)?.text ?? ""
  const changed = edited.filter(({ heading, text }) => storedText(heading) !== text)
  if (changed.length === 0) return null
  const { kept } = updateKept(stored, changed)
  await tx.participation.update({ where: { id }, data: { keptColumns: kept.filter(({ text }) => text !== "") } })
  const { name } = row.person
  const before = Object.fromEntries(changed.map(({ heading }) => [heading, storedText(heading)]))
  const after = Object.fromEntries(changed.map(({ heading, text }) => [heading, text]))
  const subject = { kind: "participation", id, title: name }
  await writeAudit(tx, actor, {
    eventId,
    action,
    subject,
    before: { keptColumns: before },
    after: { keptColumns: after },
  })
  const prefixed = (texts: typeof before): typeof before =>
    Object.fromEntries(Object.entries(texts).map(([heading, text]) => [KEPT_PREFIX + heading, text]))
  return { id, personId: row.personId, name, before: prefixed(before), after: prefixed(after) }
}

/** The further columns among the values of an undo step. */
export const readKeptValues = (values: SentValues | null): KeptColumns =>
  Object.entries(values ?? {}).flatMap(([field, text]) =>
    field.startsWith(KEPT_PREFIX) ? { heading: field.slice(KEPT_PREFIX.length), text: String(text) } : [],
  )

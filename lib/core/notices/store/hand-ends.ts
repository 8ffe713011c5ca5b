import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { handWords } from "../schema/by-hand"

/** The lines `about` something are worth telling `until` this minute: to one person, or else to all. */
export type HandEnd = { readonly about: string; readonly until: number; readonly personId?: string }

type Row = { key: string; personId: string; words: unknown; toldAt: Date | null }

/**
 * Gives lines on the list 待通知 another end, in the caller's transaction. One that is over stays over. `knownAt`: their readers knew of
 * it then, so later messages are left alone, and one that says nothing else counts as confirmed. Returns the ids of the persons
 * who had not been told of a line that is changed.
 */
export async function endHandLines(
  tx: Tx,
  { kind, ends, knownAt }: { kind: string; ends: readonly HandEnd[]; knownAt?: Date },
  now: Date,
): Promise<string[]> {
  if (ends.length === 0) return []
  const minute = toMinutes(now)
  const endsOf = groupedBy(ends, ({ about }) => about)
  const rows = await tx.$queryRaw<Row[]>`
    SELECT m.key, place."personId", m.words, m."toldAt" FROM "HandMessage" m JOIN "Participation" place ON place.id = m."participationId"
    WHERE m.kind = ${kind} AND m."createdAt" <= ${knownAt ?? now} AND EXISTS (SELECT FROM jsonb_array_elements(m.words->'lines') line
      WHERE line->>'about' = ANY(${[...endsOf.keys()]}) AND coalesce((line->>'until')::float8 > ${minute}, true))`
  const unaware: string[] = []
  for (const { key, personId, toldAt, ...row } of rows) {
    const words = handWords.parse(row.words)
    const lines = words.lines.map((line) => {
      const end = endsOf.get(line.about ?? "")?.find((asked) => (asked.personId ?? personId) === personId)
      return end && (line.until ?? Infinity) > minute ? { ...line, until: end.until } : line
    })
    if (isSame(lines, words.lines)) continue
    const isKnown = knownAt && !toldAt && lines.every(({ until = Infinity }) => until <= minute)
    const data = { words: { ...words, lines }, ...(isKnown && { toldAt: knownAt, how: "receipt" }) }
    await tx.handMessage.updateMany({ where: { key }, data })
    if (!toldAt) unaware.push(personId)
  }
  return unaware
}

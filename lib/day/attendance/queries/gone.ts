import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { mandatesAmong } from "@/lib/core/presence/queries/mandates"
import { outOfOffice } from "@/lib/core/presence/rules/mandates"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"

/** A person in one body, or a death. `id`: their place at the event that last recorded a change of that mandate, or else their own id. */
type Seat = { personId: string; bodyId: string | null; id: string; hasChanged: boolean }

const seatsOf = (tx: Tx, personIds: readonly string[]): Promise<Seat[]> => tx.$queryRaw`
  SELECT DISTINCT ON ("personId", "bodyId") "personId", "bodyId", id, "hasChanged" FROM (
    SELECT place."personId", e."bodyId", place.id, change.at, true AS "hasChanged"
    FROM "MandateChange" change JOIN "Participation" place ON place.id = change."participationId" JOIN "Event" e ON e.id = place."eventId"
    UNION ALL SELECT "personId", "bodyId", "personId", NULL, coalesce("untilDay", "lastDay") IS NOT NULL
    FROM "BodyMember" member JOIN "Body" body ON body.id = member."bodyId" WHERE body.kind = 'congress' AND member.category = 'DEPUTY'
    UNION ALL SELECT "personId", NULL, "personId", NULL, true FROM "Death"
  ) seat WHERE "personId" = ANY(${[...personIds]}) ORDER BY "personId", "bodyId", at DESC NULLS LAST, "hasChanged" DESC`

/** When a change of term ends the mandates of a congress; null if none does. */
async function endOfTerm(tx: Tx, bodyId: string | null): Promise<Date | null> {
  const body = await tx.body.findFirst({ where: { id: bodyId ?? "", kind: "congress" }, select: { lastDay: true } })
  return body?.lastDay ? instantOf(dayAfter(body.lastDay, 1), "00:00", (await officeSettingsOf(tx)).zone) : null
}

/**
 * Those of these persons who by an instant have died, or have lost every mandate that they had, each with since when. It is for the
 * records of the office, which belong to no one congress. Callers check permissions.
 */
export async function goneAmong(tx: Tx, personIds: readonly string[], at: Date): Promise<Map<string, Date>> {
  const seats = personIds.length === 0 ? [] : await seatsOf(tx, personIds)
  const changed = new Set(seats.filter(({ hasChanged }) => hasChanged).map(({ personId }) => personId))
  const asked = seats.filter(({ personId }) => changed.has(personId))
  const gone = new Map<string, Date>()
  const staying = new Set<string>()
  for (const [bodyId, holders] of groupedBy(asked, (seat) => seat.bodyId)) {
    const changes = await mandatesAmong(tx, bodyId, holders)
    const out = outOfOffice(changes, at)
    const termEnd = await endOfTerm(tx, bodyId)
    for (const { id, personId } of holders) {
      const last = changes.findLast((change) => change.participationId === id && change.at <= at)
      // A death that is still to come says nothing of a mandate.
      const isOnlyDeath = bodyId === null && id === personId
      const since = last && out.has(id) ? last.at : termEnd
      if (!since || since > at) {
        if (!isOnlyDeath) staying.add(personId)
      } else if (since > (gone.get(personId) ?? new Date(0))) gone.set(personId, since)
    }
  }
  return new Map([...gone].filter(([personId]) => !staying.has(personId)))
}

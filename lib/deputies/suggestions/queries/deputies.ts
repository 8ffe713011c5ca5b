import { lastsUntil } from "@/lib/core/directory/queries/bodies"
import { officeDay } from "@/lib/core/directory/queries/today"
import { loadTerms } from "@/lib/core/events/queries/terms"
import { termIdOn } from "@/lib/core/events/rules/terms"
import { mandatesAmong } from "@/lib/core/presence/queries/mandates"
import { barredAt } from "@/lib/core/presence/rules/mandates"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import { countedAt, countMotion } from "../rules/signers"
import type { Intake, ListedDeputy } from "../schema/intake"
import type { Item, MotionCount } from "../schema/item"

type Row = Omit<ListedDeputy, "inOffice"> & { hasJoined: boolean; placeId: string | null; bodyId: string | null }

/** The deputies on a session's list. */
const ofSession = (tx: Tx, eventId: string, only: readonly string[] | null) => tx.$queryRaw<Row[]>`
  SELECT person.id AS "personId", person.name, person.unit, person.post,
    coalesce(delegation.name, '') AS delegation, place.id AS "placeId", e."bodyId", true AS "hasJoined"
  FROM "Participation" place JOIN "Event" e ON e.id = place."eventId" JOIN "Person" person ON person.id = place."personId"
  LEFT JOIN "Group" delegation ON delegation.id = place."groupId"
  WHERE e.id = ${eventId} AND place.category = 'DEPUTY' AND place."standsForId" IS NULL
    AND (${only}::text[] IS NULL OR person.id = ANY(${only}::text[]))
  ORDER BY delegation.position, place."listNumber", place.id`

/** The members of a body, each once. Their place in its latest event tells of a mandate that was ended there. */
const ofBody = (tx: Tx, bodyId: string, day: string, only: readonly string[] | null) => tx.$queryRaw<Row[]>`
  SELECT person.id AS "personId", person.name, person.unit, person.post,
    (array_agg(delegation ORDER BY "fromDay" DESC))[1] AS delegation,
    bool_or("fromDay" <= ${day}) AS "hasJoined", ${bodyId}::text AS "bodyId",
    (SELECT place.id FROM "Participation" place JOIN "Event" e ON e.id = place."eventId"
      WHERE place."personId" = person.id AND e."bodyId" = ${bodyId} ORDER BY e."startsOn" DESC LIMIT 1) AS "placeId"
  FROM "BodyMember" member JOIN "Person" person ON person.id = member."personId"
  WHERE member."bodyId" = ${bodyId} AND member.category = 'DEPUTY'
    AND (${only}::text[] IS NULL OR person.id = ANY(${only}::text[]))
  GROUP BY person.id ORDER BY min(member.id)`

/** The members of a term that has ended by an ISO day, without those who have a seat in the term then in force. */
async function leftWithTerm(tx: Tx, bodyId: string | null, day: string): Promise<Set<string>> {
  if (!bodyId || (await tx.body.count({ where: { id: bodyId, lastDay: { lt: day } } })) === 0) return new Set()
  const termId = termIdOn(await loadTerms(tx), bodyId, day)
  const rows = await tx.bodyMember.findMany({
    where: { bodyId, person: { memberships: { none: { bodyId: termId, category: "DEPUTY", ...lastsUntil(day) } } } },
    select: { personId: true },
  })
  return new Set(rows.map(({ personId }) => personId))
}

/** The deputies of an intake as of an instant, or `only` those persons among them. Null when it has no list. Callers check the right. */
export async function deputiesOf(
  tx: Tx,
  { eventId, bodyId }: Intake,
  at: Date,
  only: readonly string[] | null = null,
): Promise<ListedDeputy[] | null> {
  const day = await officeDay(at, tx)
  const rows = eventId ? await ofSession(tx, eventId, only) : bodyId && (await ofBody(tx, bodyId, day, only))
  if (!rows) return null
  const holders = rows.map(({ placeId, personId }) => ({ id: placeId ?? personId, personId }))
  const barred = barredAt(await mandatesAmong(tx, rows[0]?.bodyId ?? null, holders), at)
  const left = await leftWithTerm(tx, rows[0]?.bodyId ?? null, day)
  return rows.map(({ placeId, hasJoined, bodyId: _, ...deputy }) => ({
    ...deputy,
    inOffice: hasJoined && !left.has(deputy.personId) && !barred.has(placeId ?? deputy.personId),
  }))
}

export const personIdsOf = (items: readonly Pick<Item, "signers">[]): string[] =>
  items.flatMap(({ signers }) => signers.map(({ personId }) => personId).filter((id) => id !== null))

export const idsInOffice = (deputies: readonly ListedDeputy[] | null): Set<string> | null =>
  deputies && new Set(deputies.filter(({ inOffice }) => inOffice).map(({ personId }) => personId))

/** The counts of those of these items that are motions and still to be decided, by their ids. */
export async function motionCounts(tx: Tx, items: readonly Item[], now: Date): Promise<Map<string, MotionCount>> {
  const open = items.filter(({ kind, state }) => kind === "motion" && state !== "handedOver" && state !== "withdrawn")
  const counts = new Map<string, MotionCount>()
  for (const motions of groupedBy(open, ({ intake }) => intake.id).values()) {
    const intake = motions[0]?.intake
    if (!intake || intake.kind === "ledger") continue
    const inOffice = idsInOffice(await deputiesOf(tx, intake, countedAt(intake, now), personIdsOf(motions)))
    for (const motion of motions) counts.set(motion.id, countMotion(motion, inOffice, now))
  }
  return counts
}

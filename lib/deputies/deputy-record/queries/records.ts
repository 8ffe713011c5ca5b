import { z } from "zod"
import { officeDay } from "@/lib/core/directory/queries/today"
import { loadTerms } from "@/lib/core/events/queries/terms"
import { termIdOn, untilInTerm } from "@/lib/core/events/rules/terms"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { HANDED_IN, SIGNED } from "@/lib/deputies/suggestions/queries/filters"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { db } from "@/lib/platform/db"
import type { RecordView } from "../schema/inputs"
import { CORRECTION_STATES, type Correction, type Deputy, type RecordLine } from "../schema/record"
import { congressesOf, inYear, keptMandates, type Mandate, mandatesWhere, pointsIn, sameActivity } from "./deputies"
import { entriesWhere, linesOfYear } from "./lines"

/** One deputy for all mandates of a person: from the first day of the first, and otherwise as the last. */
function deputyOf(mandates: readonly Mandate[]): Mandate | undefined {
  const [first, ...later] = [...mandates].sort((a, b) => a.fromDay.localeCompare(b.fromDay))
  return first && { ...(later.at(-1) ?? first), fromDay: first.fromDay }
}

/** The records of a congress in one year, of the deputies whom the view or `personId` selects. Null for whoever keeps no congress. */
export async function recordsFor(actor: Actor, view: RecordView, now: Date, personId = "") {
  const congresses = await congressesOf(actor)
  const today = await officeDay(now)
  const year = view.year ?? Number(today.slice(0, 4))
  const day = [today, `${year}-12-31`].sort()[0] ?? today
  const bodyId = view.body || termIdOn(await loadTerms(), congresses[0]?.id ?? "", day)
  const body = congresses.find(({ id }) => id === bodyId) ?? congresses[0]
  if (!body) return null
  const mandates = await mandatesWhere({ bodyId: body.id, ...inYear(year) })
  const all = [...groupedBy(mandates, (mandate) => mandate.personId).values()].flatMap((own) => deputyOf(own) ?? [])
  const delegations = groupedBy(all, ({ delegation }) => delegation)
  const isSelected = (deputy: Deputy): boolean =>
    [deputy.personId, ""].includes(personId) &&
    [deputy.delegation, ""].includes(view.delegation) &&
    nameKey(deputy.name).includes(nameKey(view.q))
  const deputies = [...delegations.values()].flat().filter(isSelected)
  const [lines, points] = await Promise.all([
    linesOfYear(
      deputies.map((deputy) => deputy.personId),
      year,
      actor,
      now,
    ),
    pointsIn(body.id, year),
  ])
  return {
    congresses,
    body,
    today,
    year,
    delegations: [...delegations.keys()].filter(Boolean),
    deputies,
    lines,
    points,
  }
}
export type Records = NonNullable<Awaited<ReturnType<typeof recordsFor>>>

async function correctionsOf(personId: string, year: number, now: Date): Promise<Correction[]> {
  const rows = await db().deputyCorrection.findMany({
    where: { personId, OR: [{ year }, { state: "open" }, { answeredAt: { gte: toldSince(now) } }] },
    omit: { personId: true, askedAt: true, answeredAt: true },
    orderBy: { id: "desc" },
  })
  return rows.map((row) => ({ ...row, state: z.enum(CORRECTION_STATES).parse(row.state) }))
}

/** For so many days a deputy's page points to what the office has returned or answered. */
const TOLD_DAYS = 14
export const toldSince = (now: Date): Date => new Date(now.getTime() - TOLD_DAYS * 86_400_000)

/**
 * One deputy's year, with what they have reported or asked for in any year and is not settled. Without a `reader` it is the deputy
 * who reads it. Null when the person is no deputy, or not of a congress that the reader keeps.
 */
export async function recordOf(
  personId: string,
  view: Pick<RecordView, "body" | "year">,
  reader: Actor | null,
  now: Date,
) {
  const today = await officeDay(now)
  const year = view.year ?? Number(today.slice(0, 4))
  const theirs = { personId, ...(reader ? keptMandates(reader) : {}) }
  const [all, ofYear] = await Promise.all([mandatesWhere(theirs), mandatesWhere({ ...theirs, ...inYear(year) })])
  const candidates = ofYear.length > 0 ? ofYear : all
  const bodyId = candidates.find((mandate) => mandate.bodyId === view.body)?.bodyId ?? candidates.at(-1)?.bodyId
  const deputy = deputyOf(candidates.filter((mandate) => mandate.bodyId === bodyId))
  if (!deputy) return null
  const inOffice = ofYear.length > 0
  const [lines, points, unconfirmed, corrections] = await Promise.all([
    linesOfYear(inOffice ? [personId] : [], year, reader, now),
    pointsIn(deputy.bodyId, year),
    entriesWhere({ personId, state: { not: "confirmed" } }),
    correctionsOf(personId, year, now),
  ])
  return { deputy, today, year, inOffice, lines: lines.get(personId) ?? [], points, unconfirmed, corrections }
}
export type DeputyRecord = NonNullable<Awaited<ReturnType<typeof recordOf>>>

/** The years of a deputy's record: those of their mandates until today, and any in which an entry or one of their items counts. */
export async function yearsOfRecord(personId: string, today: string): Promise<number[]> {
  const [mandates, entries, intakes] = await Promise.all([
    mandatesWhere({ personId }),
    entriesWhere({ personId }),
    db().suggestionIntake.findMany({
      where: { items: { some: { ...HANDED_IN, signers: { some: { personId, ...SIGNED } } } } },
      select: { year: true },
    }),
  ])
  const yearOf = (day: string): number => Number(day.slice(0, 4))
  const terms = await loadTerms()
  const inOffice = mandates.flatMap(({ bodyId, fromDay, untilDay }) => {
    const until = untilInTerm(untilDay, terms.find(({ id }) => id === bodyId)?.lastDay ?? null)
    const last = Math.min(yearOf(until ?? today), yearOf(today))
    // A mandate whose beginning was never entered reaches back one term.
    const first = fromDay === "" ? last - TERM_YEARS + 1 : yearOf(fromDay)
    return Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => first + at)
  })
  const years = [
    yearOf(today),
    ...inOffice,
    ...entries.map(({ day }) => yearOf(day)),
    ...intakes.map(({ year }) => year),
  ]
  return [...new Set(years)].sort((a, b) => b - a)
}

const TERM_YEARS = 5

/** For each entry of the office among these lines, how many other deputies have the same. */
export async function othersWithEntries(actor: Actor, lines: readonly RecordLine[]): Promise<Map<string, number>> {
  const entries = lines.flatMap(({ entry }) => (entry && !entry.byDeputy ? entry : []))
  const where = { OR: entries.map((entry) => sameActivity(actor, entry)) }
  const groups = await db().deputyEntry.groupBy({ by: ["day", "kind", "title"], where, _count: true })
  return new Map(
    entries.map(({ id, day, kind, title }) => {
      const all = groups.find((group) => group.day === day && group.kind === kind && group.title === title)?._count ?? 1
      return [id, all - 1]
    }),
  )
}

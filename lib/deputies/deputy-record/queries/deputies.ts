import { bodiesOf, lastsUntil } from "@/lib/core/directory/queries/bodies"
import { loadMemberDetails, MEMBER_DETAILS } from "@/lib/core/directory/queries/term-posts"
import type { BodyHead } from "@/lib/core/directory/schema/body"
import { keptBodies } from "@/lib/core/people/queries/joinable"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { type Deputy, type Entry, type PointTable, pointTable } from "../schema/record"

/** A filter for the memberships that make somebody a deputy. */
const MANDATE = { category: "DEPUTY", body: { kind: "congress" } } as const satisfies Prisma.BodyMemberWhereInput

/** A filter for the mandates whose records the actor keeps: those of the congresses that they keep in the directory. */
export const keptMandates = (actor: Actor): Prisma.BodyMemberWhereInput => ({
  ...MANDATE,
  body: { ...MANDATE.body, ...keptBodies(actor) },
})

/** A filter for the mandates that held on some day of a year. */
export const inYear = (year: number): Prisma.BodyMemberWhereInput => ({
  fromDay: { lte: `${year}-12-31` },
  ...lastsUntil(`${year}-01-01`),
})

/** The congresses whose records the actor keeps: those in office, and then past ones, each the newest first. */
export async function congressesOf(actor: Actor, tx: Tx = db()): Promise<BodyHead[]> {
  const bodies = (await bodiesOf(actor, tx, true)).filter(({ kind }) => kind === "congress").reverse()
  return bodies.sort((a, b) => Number(a.archived) - Number(b.archived))
}

export type Mandate = Deputy & { readonly bodyId: string }

/** Mandates in the order of the congress's list. Callers check permissions. */
export async function mandatesWhere(where: Prisma.BodyMemberWhereInput, tx: Tx = db()): Promise<Mandate[]> {
  const rows = await tx.bodyMember.findMany({
    where: { AND: [MANDATE, where] },
    select: {
      bodyId: true,
      personId: true,
      delegation: true,
      fromDay: true,
      untilDay: true,
      person: MEMBER_DETAILS,
    },
    orderBy: { id: "asc" },
  })
  const detailsOf = await loadMemberDetails(tx, rows)
  return rows.map(({ person, ...mandate }) => ({ ...mandate, ...detailsOf({ ...mandate, person }) }))
}

/** Whether somebody is or was a deputy, and so has a record. */
export const isDeputy = async (person: Prisma.PersonWhereInput): Promise<boolean> =>
  (await db().bodyMember.findFirst({ where: { ...MANDATE, person }, select: { id: true } })) !== null

export const keepsRecordOf = async (actor: Actor, personId: string, tx: Tx = db()): Promise<boolean> =>
  (await tx.bodyMember.count({ where: { personId, ...keptMandates(actor) } })) > 0

/** A filter for the entries that the office made of the same thing, among the deputies whose records the actor keeps. */
export const sameActivity = (actor: Actor, { day, kind, title }: Entry): Prisma.DeputyEntryWhereInput => ({
  day,
  kind,
  title,
  byDeputy: false,
  person: { memberships: { some: keptMandates(actor) } },
})

/** The table of points that holds in a year; empty where there is none. */
export async function pointsIn(bodyId: string, year: number): Promise<PointTable> {
  const row = await db().deputyPoints.findFirst({
    where: { bodyId, fromYear: { lte: year } },
    orderBy: { fromYear: "desc" },
  })
  return pointTable.parse(row?.points ?? {})
}

import { z } from "zod"
import { isAreaOn } from "@/lib/core/office/queries/areas"
import { keptBodies } from "@/lib/core/people/queries/joinable"
import type { Body, Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { BODY_KINDS, type BodyHead, type BodyMemberRow, bodySettings } from "../schema/body"
import { loadMemberDetails, MEMBER_DETAILS } from "./term-posts"

export const bodyHeadOf = ({ id, name, kind, term, settings, archivedAt, shared }: Body): BodyHead => ({
  id,
  name,
  kind: z.enum(BODY_KINDS).parse(kind),
  term,
  settings: bodySettings.parse(settings),
  archived: archivedAt !== null,
  restricted: !shared,
})

/** The bodies that the actor may use and keep, by kind and then oldest first. Archived ones only when asked for. */
export async function bodiesOf(actor: Actor, tx: Tx = db(), withArchived = false): Promise<BodyHead[]> {
  const rows = await tx.body.findMany({
    where: { ...keptBodies(actor), ...(withArchived ? {} : { archivedAt: null }) },
    orderBy: { id: "asc" },
  })
  return rows.map(bodyHeadOf).sort((a, b) => BODY_KINDS.indexOf(a.kind) - BODY_KINDS.indexOf(b.kind))
}

/** The same for lists and choices: without the roll of veterans while they are switched off. */
export async function shownBodies(actor: Actor, tx: Tx = db(), withArchived = false): Promise<BodyHead[]> {
  const bodies = await bodiesOf(actor, tx, withArchived)
  if (await isAreaOn("veterans", tx)) return bodies
  const roll = await tx.body.findFirst({ where: { roll: { isNot: null } }, select: { id: true } })
  return bodies.filter(({ id }) => id !== roll?.id)
}

/** A filter for the bodies that have not ended by an ISO day. A term is archived once its end is entered, and sits until then. */
export const sittingOn = (day: string): Prisma.BodyWhereInput => ({
  OR: [{ archivedAt: null }, { lastDay: { gte: day } }],
})

/** The shown bodies that have not ended by an ISO day. */
export async function sittingBodies(actor: Actor, day: string): Promise<BodyHead[]> {
  const sitting = await db().body.findMany({ where: sittingOn(day), select: { id: true } })
  return (await shownBodies(actor, db(), true)).filter(({ id }) => sitting.some((body) => body.id === id))
}

/** A filter for the memberships that neither their own last day nor a change of term has ended before an ISO day. */
export const lastsUntil = (day: string): Prisma.BodyMemberWhereInput => ({
  AND: [
    { OR: [{ untilDay: null }, { untilDay: { gte: day } }] },
    { body: { OR: [{ lastDay: null }, { lastDay: { gte: day } }] } },
  ],
})

/** Null when there is no such body, or the actor does not keep it. */
export async function bodyFor(actor: Actor, bodyId: string, tx: Tx = db()): Promise<BodyHead | null> {
  const row = await tx.body.findFirst({ where: { id: bodyId, ...keptBodies(actor) } })
  return row && bodyHeadOf(row)
}

/** A filter for the memberships that hold on an ISO day. */
export const holdsOn = (day: string): Prisma.BodyMemberWhereInput => ({
  fromDay: { lte: day },
  OR: [{ untilDay: null }, { untilDay: { gte: day } }],
  NOT: { person: { death: { day: { lte: day } } } },
})

/** Memberships in the given order, then by rank, then by 序号, and then in the order in which they were entered. Callers check the right. */
export async function memberRows(
  tx: Tx,
  where: Prisma.BodyMemberWhereInput,
  {
    orderBy = [],
    ...page
  }: { skip?: number; take?: number; orderBy?: Prisma.BodyMemberOrderByWithRelationInput[] } = {},
): Promise<BodyMemberRow[]> {
  const rows = await tx.bodyMember.findMany({
    where,
    include: { person: MEMBER_DETAILS },
    orderBy: [
      ...orderBy,
      { rank: { sort: "asc", nulls: "last" } },
      { listNumber: { sort: "asc", nulls: "last" } },
      { id: "asc" },
    ],
    ...page,
  })
  const detailsOf = await loadMemberDetails(tx, rows)
  return rows.map(({ person, bodyId, listNumber: _, ...member }) => ({
    ...member,
    ...detailsOf({ person, bodyId, untilDay: member.untilDay }),
  }))
}

/** The members of a body on an ISO day, by rank. None for a body that the actor does not keep. */
export const membersOn = (actor: Actor, bodyId: string, day: string, tx: Tx = db()): Promise<BodyMemberRow[]> =>
  memberRows(tx, { bodyId, body: keptBodies(actor), ...holdsOn(day) })

/** The body whose meeting an event is; its rules hold there whoever keeps it. Callers check that the reader sees the event. */
export async function bodyOfEvent(eventId: string, tx: Tx = db()): Promise<BodyHead | null> {
  const row = await tx.body.findFirst({ where: { events: { some: { id: eventId } } } })
  return row && bodyHeadOf(row)
}

import { knownEvents, visibleEvents } from "@/lib/core/events/queries/list"
import { untilInTerm } from "@/lib/core/events/rules/terms"
import { KEEPER_ROLES } from "@/lib/core/people/schema"
import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { mayOpenDirectory, mayRunDirectory } from "../policy"
import { personOrder } from "../rules/order"
import { pageOf } from "../rules/paging"
import type { BodyHead, BodyMemberRow } from "../schema/body"
import type { DirectoryView, Paged } from "../schema/inputs"
import { bodyFor, holdsOn, memberRows, shownBodies, sittingBodies } from "./bodies"
import { foundBy } from "./people"
import { officeDay } from "./today"

type BodyLine = BodyHead & { members: number; meetings: number }

/** The actor's bodies, archived ones last, with today's members and the meetings that the actor knows of. Null without a directory. */
export async function bodyLines(actor: Actor, now: Date): Promise<BodyLine[] | null> {
  if (!mayOpenDirectory(actor)) return null
  const bodies = await shownBodies(actor, db(), true)
  const bodyId = { in: bodies.map(({ id }) => id) }
  const today = await officeDay(now)
  const sitting = await sittingBodies(actor, today)
  const [members, meetings] = await Promise.all([
    db().bodyMember.groupBy({ by: ["bodyId"], where: { bodyId, ...holdsOn(today) }, _count: true }),
    db().event.groupBy({ by: ["bodyId"], where: { bodyId, ...knownEvents(actor) }, _count: true }),
  ])
  return bodies
    .map((body) => ({
      ...body,
      archived: !sitting.some(({ id }) => id === body.id),
      members: members.find((row) => row.bodyId === body.id)?._count ?? 0,
      meetings: meetings.find((row) => row.bodyId === body.id)?._count ?? 0,
    }))
    .sort((a, b) => Number(a.archived) - Number(b.archived))
}

function memberOrder(sort: DirectoryView["sort"]): Prisma.BodyMemberOrderByWithRelationInput[] {
  if (sort === "") return []
  const field = sort.replace("-", "")
  const way = sort === field ? "asc" : "desc"
  return [field === "rank" ? { rank: { sort: way, nulls: "last" } } : { [field]: way }]
}

/** `rows`: those who are members or will be, or with `former` those who have left. Null when the actor does not keep the body. */
export async function membersPage(
  actor: Actor,
  bodyId: string,
  view: DirectoryView,
  now: Date,
  size?: number,
): Promise<(Paged<BodyMemberRow> & { body: BodyHead; today: string; isEmpty: boolean }) | null> {
  const body = await bodyFor(actor, bodyId)
  if (!body) return null
  const today = await officeDay(now)
  const { lastDay } = await db().body.findUniqueOrThrow({ where: { id: bodyId }, select: { lastDay: true } })
  // An ended term keeps the list of its last day.
  const day = untilInTerm(today, lastDay) ?? today
  const time = view.former ? { untilDay: { lt: day } } : { OR: holdsOn(day).OR }
  const where = { bodyId, ...time, person: await foundBy(view.q) }
  const { skip, take, ...paging } = pageOf(await db().bodyMember.count({ where }), view.page, size)
  const isEmpty = (await db().bodyMember.findFirst({ where: { bodyId }, select: { id: true } })) === null
  const ofPerson = personOrder(view.sort)
  const rows = ofPerson
    ? (await memberRows(db(), where)).sort(ofPerson).slice(skip, skip + take)
    : await memberRows(db(), where, { skip, take, orderBy: memberOrder(view.sort) })
  return { ...paging, body, today, isEmpty, rows }
}

export type KeeperChoice = { id: string; name: string; ticked: boolean }

/**
 * The accounts that can keep a body, for those who choose them. Ticked are its keepers. For a new body these are the clerks who
 * edit people in the actor's events, and in an office with one organiser at most also that organiser and clerks without an event.
 */
export async function keeperChoices(actor: Actor, bodyId: string | null): Promise<KeeperChoice[]> {
  if (!mayRunDirectory(actor)) return []
  const users = await db().user.findMany({
    where: { role: { in: [...KEEPER_ROLES] }, disabledAt: null },
    select: {
      id: true,
      displayName: true,
      role: true,
      keptBodies: { where: { bodyId: bodyId ?? "" }, select: { bodyId: true } },
      memberships: { select: { eventId: true }, take: 1 },
    },
    orderBy: { id: "asc" },
  })
  const editing = await db().eventMember.groupBy({
    by: ["userId"],
    where: { areas: { has: "people" }, event: visibleEvents(actor) },
  })
  const isSingleOffice = users.filter(({ role }) => role === "ORGANISER").length <= 1
  return users
    .filter(({ id }) => id !== actorId(actor))
    .map(({ id, displayName, role, keptBodies, memberships }) => {
      const colleague = role === "CLERK" && editing.some(({ userId }) => userId === id)
      const usual = colleague || (isSingleOffice && (role === "ORGANISER" || memberships.length === 0))
      return { id, name: displayName, ticked: bodyId === null ? usual : keptBodies.length > 0 }
    })
}

/** The accounts that can be named as a body's checker, for those who set it up. */
export async function checkerChoices(actor: Actor): Promise<{ id: string; name: string }[]> {
  if (!mayRunDirectory(actor)) return []
  const users = await db().user.findMany({
    where: { role: { in: ["CHECKER", "ORGANISER", "ADMINISTRATOR"] }, disabledAt: null },
    select: { id: true, displayName: true },
    orderBy: { id: "asc" },
  })
  return users.map(({ id, displayName }) => ({ id, name: displayName }))
}

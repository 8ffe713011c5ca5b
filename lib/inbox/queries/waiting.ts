import { pendingCount } from "@/lib/bookings/queries/approvals"
import { authorsOf, mayCheckVersion, mayRunEvent } from "@/lib/events/policy"
import { visibleEvents } from "@/lib/events/queries/list"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { openRequests } from "@/lib/notices/queries/requests"
import { mayEditOffice } from "@/lib/office/policy"
import { db } from "@/lib/platform/db"
import { perRequest } from "@/lib/platform/per-request"
import { mayDecidePresence } from "@/lib/presence/policy"
import { announcedToErase } from "@/lib/privacy/queries/due"
import { mayDecideRelease } from "@/lib/seating/policy"
import type { WaitingItem } from "../schema"

const open = (actor: UserActor) => ({ archivedAt: null, ...visibleEvents(actor) })
/**
 * The actor's membership, as the policies expect it. Somebody who sees an event without being a member is an
 * administrator.
 */
const eventOf = (actor: UserActor) =>
  ({
    select: { id: true, shortTitle: true, members: { where: { userId: actor.id }, select: { areas: true } } },
  }) as const

async function versions(actor: UserActor): Promise<WaitingItem[]> {
  const ahead = { status: "PUBLISHED" as const, urgent: true }
  const where = {
    OR: [
      { status: { in: ["PROPOSED", "CHECKED"] } },
      { ...ahead, checkedAt: null },
      { ...ahead, returnReason: { not: null } },
    ],
    event: open(actor),
  } satisfies Prisma.PlanVersionWhereInput
  // Every page asks, mostly nothing waits, and the client sends a query for each relation even of no rows.
  if ((await db().planVersion.count({ where })) === 0) return []
  const rows = await db().planVersion.findMany({
    where,
    select: {
      status: true,
      urgent: true,
      authorId: true,
      authorName: true,
      proposedAt: true,
      number: true,
      checkerName: true,
      checkedAt: true,
      coAuthorIds: true,
      event: {
        select: {
          ...eventOf(actor).select,
          versions: { where: { status: "PUBLISHED" }, select: { number: true }, orderBy: { number: "desc" }, take: 1 },
        },
      },
    },
    orderBy: { proposedAt: "asc" },
  })
  return rows.flatMap(({ status, urgent, event, checkerName, checkedAt, ...row }): WaitingItem[] => {
    const about = { by: row.authorName, at: row.proposedAt, eventId: event.id, event: event.shortTitle }
    const membership = event.members[0] ?? null
    const runs = mayRunEvent(actor, membership)
    // Published ahead, and found to be wrong: until a newer version is published.
    if (status === "PUBLISHED" && checkedAt)
      return runs && event.versions[0]?.number === row.number
        ? [{ ...about, code: "change_to_correct", by: checkerName ?? "", at: checkedAt }]
        : []
    if (status === "CHECKED") return runs ? [{ code: "version_to_publish", ...about }] : []
    const code = urgent ? "change_to_check" : "version_to_check"
    return mayCheckVersion(actor, membership, authorsOf(row)) ? [{ code, ...about }] : []
  })
}

async function releases(actor: UserActor): Promise<WaitingItem[]> {
  const where = {
    status: { in: ["SUBMITTED", "CHECKED"] },
    plan: { event: open(actor) },
  } satisfies Prisma.SeatingReleaseWhereInput
  if ((await db().seatingRelease.count({ where })) === 0) return []
  const rows = await db().seatingRelease.findMany({
    where,
    select: {
      status: true,
      authorId: true,
      authorName: true,
      submittedAt: true,
      plan: { select: { meeting: { select: { id: true, title: true } }, event: eventOf(actor) } },
    },
    orderBy: { submittedAt: "asc" },
  })
  return rows.flatMap(({ status, authorId, authorName: by, submittedAt: at, plan: { meeting, event } }) =>
    mayDecideRelease(actor, event.members[0] ?? null, authorId)
      ? [
          {
            code: status === "CHECKED" ? ("release_to_approve" as const) : ("release_to_check" as const),
            by,
            at,
            meetingId: meeting.id,
            meeting: meeting.title,
            eventId: event.id,
            event: event.shortTitle,
          },
        ]
      : [],
  )
}

async function receipts(actor: UserActor): Promise<WaitingItem[]> {
  const requests = await openRequests(actor.id)
  if (requests.size === 0) return []
  const events = await db().event.findMany({
    where: { id: { in: [...requests.keys()] }, ...open(actor) },
    ...eventOf(actor),
  })
  return events.flatMap((event) =>
    mayDecidePresence(actor, event.members[0] ?? null)
      ? [{ code: "receipts_to_decide", count: requests.get(event.id) ?? 0, eventId: event.id, event: event.shortTitle }]
      : [],
  )
}

/** 待办事项: all decisions that wait for this user, in all their events. Cached for the request. */
export async function waitingFor(actor: UserActor, now: Date): Promise<WaitingItem[]> {
  const asked = onePage()
  asked.items ??= load(actor, now)
  return asked.items
}
const onePage = perRequest<{ items?: Promise<WaitingItem[]> }>(() => ({}))

async function load(actor: UserActor, now: Date): Promise<WaitingItem[]> {
  const [rooms, erased, ...rest] = await Promise.all([
    pendingCount(actor, toMinutes(now)),
    mayEditOffice(actor) ? announcedToErase(now) : 0,
    versions(actor),
    releases(actor),
    receipts(actor),
  ])
  const counted = [
    { code: "room_approvals" as const, count: rooms },
    { code: "people_to_erase" as const, count: erased },
  ]
  return [...counted.filter(({ count }) => count > 0), ...rest.flat()]
}

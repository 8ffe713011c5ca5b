import { authorsOf, mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { closedOf } from "@/lib/core/events/queries/closed"
import type { EventHead } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { findGroupSlots, foldSlots } from "@/lib/core/meetings/rules/group-slots"
import { groupsOf } from "@/lib/core/people/queries/participants"
import type { GroupRow } from "@/lib/core/people/schema"
import type { Bar } from "@/lib/core/presence/schema"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Actor } from "@/lib/kernel/actor"
import { actorId } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import type { ChangeInput } from "../schema"
import type { ChangeLines, ToldLine } from "../schema/lines"
import { type ChangeRecord, recordFormat } from "../schema/record"
import { checkersOf } from "./checkers"
import { loadKnownPlaces } from "./known-places"
import { type LeaveRequest, needsOtherApprover } from "./requests"
import { toldLine } from "./told"
import { unpublishedRecords } from "./unpublished"
import { type WorkedOut, workOut } from "./work-out"

export type ChangePreview = Pick<WorkedOut, "shown" | "subject"> & {
  lines: ChangeLines & { told: ToldLine }
  /** Approved leave covers the absence already, so neither a reason nor an approver is asked for. */
  isOnLeave: boolean
  /** Whom the request names, so that it is not typed again. */
  substitute: { readonly name: string; readonly post: string } | null
  /** The person may not attend then, which needs neither. */
  bar: Bar | null
  /** The request that the change approves. `needsApprover`: the user may not do that in their own name. */
  request: (Pick<LeaveRequest, "scope" | "title" | "reason" | "beginsAt"> & { needsApprover: boolean }) | null
}

/** What there is to choose from when a room, a seat or a time changes. `startsAt`: ISO instant. */
export type ChangePlaces = {
  readonly meetings: readonly {
    readonly id: string
    readonly title: string
    readonly startsAt: string
    /** The meetings of a slot, which is listed once. Empty for any other meeting. */
    readonly groups: ChangePlaces["rooms"]
  }[]
  /** Rooms of the event's meetings. */
  readonly rooms: readonly { readonly id: string; readonly name: string }[]
  /** The rooms to which a meeting may move. The preview says whether one is free. */
  readonly allRooms: ChangePlaces["rooms"]
  /** Halls with a seating plan. */
  readonly halls: readonly { readonly id: string; readonly name: string }[]
}

export type ChangePageData = {
  event: EventHead
  groups: GroupRow[]
  /** Whether a version has been published. */
  published: boolean
  /** What is not published yet: other late changes go along, a proposal of the whole draft is withdrawn. */
  waiting: "changes" | "draft" | null
  /** Names of those who can check it. */
  checkers: string[]
  places: ChangePlaces
  preview: ChangePreview | null
}

/**
 * The desk for late changes. `input`: what is to be worked out; there is no preview without it, or when there is no such
 * person or day. `compared`: the meeting for which all solutions are compared. Null when the actor does not run the event.
 */
export async function changePageData(
  actor: Actor,
  eventId: string,
  input: ChangeInput | null,
  compared: string | null,
  now: Date,
): Promise<ChangePageData | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayRunEvent(actor, access.membership)) return null
  const { event } = access
  const [places, groups, versions, others, worked] = await Promise.all([
    changePlaces(eventId, now),
    groupsOf(eventId),
    db().planVersion.findMany({
      where: { eventId, status: { in: ["PUBLISHED", "PROPOSED", "CHECKED"] } },
      distinct: ["status"],
      select: { status: true, urgent: true, authorId: true, coAuthorIds: true },
    }),
    unpublishedRecords(db(), eventId),
    input && workOut(event, input, now, compared),
  ])
  const open = versions.find(({ status }) => status !== "PUBLISHED")
  const authorIds = [
    actorId(actor),
    ...others.flatMap((other) => other.authorIds),
    ...(open?.urgent ? authorsOf(open) : []),
  ]
  return {
    event,
    groups,
    published: versions.some(({ status }) => status === "PUBLISHED"),
    waiting: open?.urgent === false ? "draft" : others.length > 0 ? "changes" : null,
    checkers: await checkersOf(eventId, authorIds),
    places,
    preview: input &&
      worked && {
        lines: { ...worked.lines, told: await toldLine(input.happened, worked, actorId(actor)) },
        shown: worked.shown,
        subject: worked.subject,
        isOnLeave: worked.standingLeaveId !== null,
        substitute: worked.substitute && pick(worked.substitute, ["name", "post"]),
        bar: worked.absence?.bar ?? null,
        request: worked.request && {
          ...pick(worked.request, ["scope", "title", "reason", "beginsAt"]),
          needsApprover: await needsOtherApprover(actor, event, worked.request),
        },
      },
  }
}

const ofRoom = { select: { id: true, name: true, venue: { select: { name: true } } } } as const

async function changePlaces(eventId: string, now: Date): Promise<ChangePlaces> {
  const { closedIds } = await closedOf(eventId)
  const rows = await db().meeting.findMany({
    where: { eventId, id: { notIn: [...closedIds] }, cancelledAt: null, startsAt: { not: null }, endsAt: { gt: now } },
    select: { id: true, title: true, startsAt: true, room: ofRoom },
    orderBy: [{ startsAt: "asc" }, { position: "asc" }, { id: "asc" }],
  })
  const plans = await db().seatingPlan.findMany({
    where: { eventId },
    distinct: ["hallId"],
    select: { hall: { select: { id: true, room: ofRoom } } },
    orderBy: { hallId: "asc" },
  })
  const nameOf = ({ name, venue }: { name: string; venue: { name: string } }): string =>
    roomTitle({ name, venueName: venue.name })
  const rooms = new Map(rows.flatMap(({ room }) => (room ? [[room.id, { id: room.id, name: nameOf(room) }]] : [])))
  const drafted = await meetingPlansOf(eventId, db())
  const slots = findGroupSlots(drafted)
  const starts = new Map(drafted.map(await loadKnownPlaces(db(), eventId)).map(({ id, from }) => [id, from]))
  return {
    meetings: foldSlots(rows, slots).flatMap(({ meeting: { id, title }, slot }) => {
      const from = starts.get(id)
      const groups = slot?.members.map(({ meeting, group }) => ({ id: meeting.id, name: group })) ?? []
      return from ? { id, title: slot?.title ?? title, startsAt: fromMinutes(from).toISOString(), groups } : []
    }),
    rooms: [...rooms.values()],
    allRooms: (await plainRooms()).map((room) => ({ id: room.id, name: roomTitle(room) })),
    halls: plans.map(({ hall }) => ({ id: hall.id, name: nameOf(hall.room) })),
  }
}

export type ChangeHead = {
  id: string
  record: ChangeRecord
  at: Date
  byName: string
  undoneAt: Date | null
  undoneByName: string | null
  /** The newest version that tells of it; null when it was not to be published. */
  version: {
    id: string
    status: string
    authorId: string
    coAuthorIds: string[]
    lateChangeIds: string[]
    publishedAt: Date | null
    number: number | null
    checkerName: string | null
    /** What whoever checked it found to be wrong. */
    returnReason: string | null
  } | null
}

/** The late changes of an event, newest first, at most 100. Null when the actor does not run the event. */
export async function changesOf(
  actor: Actor,
  eventId: string,
  changeId?: string,
): Promise<{ event: EventHead; changes: ChangeHead[] } | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayRunEvent(actor, access.membership)) return null
  const rows = await db().lateChange.findMany({
    where: { eventId, ...(changeId === undefined ? {} : { id: changeId }) },
    select: { id: true, record: true, at: true, byName: true, undoneAt: true, undoneByName: true },
    orderBy: [{ at: "desc" }, { id: "desc" }],
    take: 100,
  })
  const versions = await db().planVersion.findMany({
    where: { eventId, lateChangeIds: { hasSome: rows.map(({ id }) => id) } },
    omit: { snapshot: true },
    orderBy: [{ proposedAt: "desc" }, { id: "desc" }],
  })
  const changes = rows.map(({ record, ...row }) => ({
    ...row,
    record: recordFormat.open(record),
    version: versions.find(({ lateChangeIds }) => lateChangeIds.includes(row.id)) ?? null,
  }))
  return { event: access.event, changes }
}

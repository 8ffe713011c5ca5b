import type { EventHead } from "@/lib/core/events/schema"
import { pastMeetings } from "@/lib/core/people/queries/listing"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { PLAN_KEY, storedPlan } from "@/lib/session/itineraries/queries/stored-plan"
import { countedStale, type StaleMeeting, staleAmong } from "../rules/printed/outdated"
import type { StalePrints } from "../schema/printed"
import { printedRecords } from "./prints"

/** The `staleMeetings` that have not ended, and so are worth printing again. Callers check permissions. */
export async function loadMeetingsToReprint(event: EventHead, tx: Tx = db()): Promise<StaleMeeting[]> {
  const stale = await staleMeetings(event, tx)
  const ended = stale.length > 0 ? await pastMeetings(tx, event.id, clock.now()) : []
  return stale.filter(({ meetingId }) => ended.every(({ id }) => id !== meetingId))
}

/** How many cards and sheets of each meeting have to be printed again. */
export const stalePrints = async (event: EventHead, tx: Tx = db()): Promise<StalePrints[]> =>
  (await loadMeetingsToReprint(event, tx)).map(countedStale)

/** Meetings with outdated prints. Runs one small query when nothing was printed. Callers check permissions. */
export async function staleMeetings({ id: eventId }: Pick<EventHead, "id">, tx: Tx = db()): Promise<StaleMeeting[]> {
  const groups = await tx.printRecord.groupBy({ by: ["meetingId"], where: { eventId, meetingId: { not: null } } })
  const meetingIds = groups.flatMap(({ meetingId }) => meetingId ?? [])
  if (meetingIds.length === 0) return []
  const records = await printedRecords(eventId, undefined, tx)
  const published = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { number: true, publishedAt: true, ...PLAN_KEY },
  })
  const approved = await tx.seatingRelease.findMany({
    where: { status: "APPROVED", plan: { eventId, meetingId: { in: meetingIds } } },
    orderBy: [{ planId: "asc" }, { number: "desc" }],
    distinct: ["planId"],
    select: { number: true, approvedAt: true, snapshot: true, plan: { select: { meetingId: true } } },
  })
  const newest = published && { ...published, plan: await storedPlan(tx, published) }
  const releases = approved.map(({ plan, ...release }) => ({ ...release, meetingId: plan.meetingId }))
  const endedIds = (await pastMeetings(tx, eventId, clock.now())).map(({ id }) => id)
  return staleAmong(records, newest, releases, wordsFor("zh-CN", "documents"), endedIds)
}

import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { Actor } from "@/lib/kernel/actor"
import { actorId } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { mayDecideRelease } from "@/lib/seating/policy"
import { frozenRelease, releaseHeads, seatingNow } from "@/lib/seating/queries/release"
import { seatDifferences } from "@/lib/seating/rules/release/difference"
import { isOpen } from "@/lib/seating/rules/release/flow"
import { type ReadingOrder, type ReadRow, readAloud } from "@/lib/seating/rules/release/read-aloud"
import type { ReleaseHead, SeatDifference, SeatedList } from "@/lib/seating/schema/release"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { WORK_REPORT_KINDS } from "../schema/printed-reports"
import type { SeatState } from "../schema/states"

export type SeatComparison = { from: SeatState | null; to: SeatState; people: SeatDifference[]; listed: number }

export type ReleasePageData = {
  event: EventHead
  meetingId: string
  title: string
  hallName: string
  plan: { id: string; revision: number; seated: number }
  maySubmit: boolean
  /** Whether the actor may check, approve or return the open release. */
  mayDecide: boolean
  /** The actor submitted the open release. */
  own: boolean
  heads: ReleaseHead[]
  open: ReleaseHead | null
  approved: ReleaseHead | null
  /** Published versions with seats of this meeting, newest first. */
  versions: number[]
  /** Approving publishes the seats at once: the meeting is part of the published plan. */
  publishes: boolean
  /** The number of people whose seat has changed since the open release, or else since the approved one. */
  later: number
  comparison: SeatComparison
  reading: { state: SeatState; rows: ReadRow[] }
  lastPrint: { at: Date; by: string } | null
}

export type ReleasePageInput = { from: SeatState | null; to: SeatState | null; order: ReadingOrder }

/**
 * The data of the page 定稿 for one meeting. Null when event, meeting or plan do not exist or the actor may not see
 * them.
 */
export async function releasePageData(
  actor: Actor,
  eventId: string,
  meetingId: string,
  input: ReleasePageInput,
): Promise<ReleasePageData | null> {
  const access = await eventFor(actor, eventId)
  const now = access && (await seatingNow(db(), access.event, meetingId))
  if (!access || !now) return null
  const { event, membership } = access
  const heads = await releaseHeads(db(), eventId, meetingId)
  const open = heads.find((head) => isOpen(head.status)) ?? null
  const approved = heads.find((head) => head.status === "APPROVED") ?? null
  const versions = await versionsWithSeats(eventId, meetingId)
  const listOf = async (state: SeatState): Promise<SeatedList | null> => {
    if (state.kind === "now") return now.snapshot
    if (state.kind === "release") return frozenRelease(db(), eventId, meetingId, state.number)
    return versions.includes(state.number) ? versionSeats(eventId, meetingId, state.number) : null
  }
  const frozenOf = (head: ReleaseHead | null) => head && frozenRelease(db(), eventId, meetingId, head.number)
  const opened = await frozenOf(open)
  const settled = await frozenOf(approved)
  const frozen = opened ?? settled
  const later = frozen ? seatDifferences(frozen, now.snapshot).length : 0
  // Shows the open release, else the approved one if it is up to date, else the current seats.
  const standing = open ?? (later === 0 ? approved : null)
  const current: SeatState = standing ? { kind: "release", number: standing.number } : { kind: "now" }
  const before = heads.find((head) => head.status === "APPROVED" && head.number < (standing?.number ?? Infinity))
  const last: SeatState | null = before
    ? { kind: "release", number: before.number }
    : versions[0] === undefined
      ? null
      : { kind: "version", number: versions[0] }
  const asked = input.from && input.to ? [await listOf(input.from), await listOf(input.to)] : []
  const chosen = asked[0] && asked[1] ? { from: input.from, to: input.to ?? current } : { from: last, to: current }
  const earlier = chosen.from && (await listOf(chosen.from))
  const after = (await listOf(chosen.to)) ?? now.snapshot
  const read = (standing && frozen) ?? now.snapshot
  const print = await db().printRecord.findFirst({
    where: { eventId, meetingId, kind: { notIn: [...WORK_REPORT_KINDS] } },
    orderBy: { createdAt: "desc" },
    select: { createdAt: true, userName: true },
  })
  return {
    event,
    meetingId,
    title: now.snapshot.meeting.title,
    hallName: now.snapshot.hall.name,
    plan: { id: now.planId, revision: now.revision, seated: now.snapshot.seats.length },
    maySubmit: mayEditArea(actor, membership, "seating"),
    mayDecide: open !== null && mayDecideRelease(actor, membership, open.authorId),
    own: open !== null && open.authorId === actorId(actor),
    heads,
    open,
    approved,
    versions,
    publishes: await isPublished(eventId, meetingId),
    later,
    comparison: {
      ...chosen,
      people: earlier ? seatDifferences(earlier, after) : [],
      listed: after.seats.length,
    },
    reading: {
      state: current,
      rows: readAloud(read, hallGeometry(read.hall.description), input.order),
    },
    lastPrint: print && { at: print.createdAt, by: print.userName },
  }
}

/** Numbers of the published versions with seats of this meeting, newest first. */
async function versionsWithSeats(eventId: string, meetingId: string): Promise<number[]> {
  const rows = await db().$queryRaw<{ number: number }[]>`
    SELECT number FROM "PlanVersion" WHERE "eventId" = ${eventId} AND status = 'PUBLISHED' AND number IS NOT NULL
      AND EXISTS (SELECT 1 FROM jsonb_array_elements(snapshot->'seating') one WHERE one->>'meetingId' = ${meetingId})
    ORDER BY number DESC`
  return rows.map((row) => row.number)
}

async function isPublished(eventId: string, meetingId: string): Promise<boolean> {
  const rows = await db().$queryRaw<{ known: boolean }[]>`
    SELECT EXISTS (SELECT 1 FROM jsonb_array_elements(snapshot->'meetings') one WHERE one->>'id' = ${meetingId}) AS known
    FROM "PlanVersion" WHERE "eventId" = ${eventId} AND status = 'PUBLISHED' ORDER BY number DESC LIMIT 1`
  return rows[0]?.known === true
}

/** The seats of one meeting in a published version. */
async function versionSeats(eventId: string, meetingId: string, number: number): Promise<SeatedList | null> {
  const plan = await publishedPlan(db(), eventId, number)
  const seating = plan?.seating.find((candidate) => candidate.meetingId === meetingId)
  return plan && seating ? { people: plan.people, seats: seating.seats } : null
}

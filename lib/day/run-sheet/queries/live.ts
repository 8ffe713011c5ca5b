import { eventFor } from "@/lib/core/events/queries/access"
import { stateOfMeeting } from "@/lib/core/meeting-state/queries"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { shiftsOf } from "@/lib/day/duty/queries"
import { dutyNow } from "@/lib/day/duty/rules/on-duty"
import { DUTY_ROLES } from "@/lib/day/duty/schema"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { Recent } from "@/lib/kernel/recent"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { db, PREPARED } from "@/lib/platform/db"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { peopleOfSheet } from "../rules/edit"
import { chairOfSheet, roomOfMeeting, shownSteps } from "../rules/fields"
import { followersOf } from "../rules/followers"
import type { LiveNews, LiveSheet, RunPress } from "../schema"
import { runPress } from "../schema"
import { sheetWithContext } from "./sheets"
/** The marks of a meeting since its last rehearsal, and the number of the newest. Callers check permissions. */
export async function marksOf(meetingId: string, tx: Tx = db()): Promise<{ turn: number; marks: RunPress[] }> {
  const rows = await tx.$queryRaw<Prisma.RunMarkModel[]>`
    ${PREPARED} SELECT number, nonce, kind, "stepId", minutes, at FROM "RunMark" WHERE "meetingId" = ${meetingId}
    AND number >= (SELECT coalesce(max(number), 0) FROM "RunMark" WHERE "meetingId" = ${meetingId} AND kind = 'reset') ORDER BY number`
  return { turn: rows.at(-1)?.number ?? 0, marks: rows.map((row) => runPress.parse({ ...row, at: row.at.getTime() })) }
}

/** People go where the published version sends them, whatever the draft says. */
function asPublished(meetings: readonly MeetingPlan[], plan: PlanSnapshot | undefined): readonly MeetingPlan[] {
  if (!plan) return meetings
  return meetings.flatMap((meeting) => {
    const out = plan.meetings.find(({ id }) => id === meeting.id)
    return out?.startsAt && out.endsAt
      ? {
          ...meeting,
          ...pick(out, ["title", "roomId", "cancelled"]),
          from: toMinutes(new Date(out.startsAt)),
          to: toMinutes(new Date(out.endsAt)),
        }
      : []
  })
}

async function readLive({ eventId, meetingId }: MeetingInEvent, now: Date) {
  const event = (await eventFor(THE_PROGRAM, eventId, db()))?.event
  const found = event && (await sheetWithContext(event, meetingId))
  const meeting = found && scheduledOf(found.context.plan.meetings).find(({ id }) => id === meetingId)
  if (!event || !found?.sheet || !meeting) return null
  const { sheet: stored, context, unpublished } = found
  const [shifts, owners] = await Promise.all([
    shiftsOf(event),
    db().task.groupBy({
      by: ["meetingId", "ownerId"],
      where: { eventId, status: { not: "DONE" } },
      orderBy: { ownerId: "asc" },
    }),
  ])
  const onDuty = DUTY_ROLES.map((post) => {
    const { held, due } = dutyNow(shifts, post, toMinutes(now))
    return { post, personId: (held ?? due[0])?.holderId ?? null, awaited: !held }
  })
  const sheet: LiveSheet = {
    ...pick(meeting, ["title", "from", "to"]),
    unpublished,
    zone: event.zone,
    room: roomOfMeeting(context, meeting)?.name ?? "",
    chair: chairOfSheet(stored, context)?.name ?? "",
    steps: shownSteps(stored, context),
    followers: followersOf(
      meeting,
      { ...context.plan, meetings: asPublished(context.plan.meetings, found.published) },
      stored.waiting,
      owners,
      found.buses,
    ),
    crew: [...stored.crew.map((member) => ({ ...member, awaited: false })), ...onDuty]
      .map(({ post, personId, awaited }) => ({
        post,
        awaited,
        name: listedAs(context.plan.participants, personId)?.name ?? "",
      }))
      .filter(({ name }) => name !== ""),
  }
  const staff = context.plan.participants.flatMap(({ id, category }) => (category === "STAFF" ? id : []))
  const readers = new Set([
    ...staff,
    ...shifts.map(({ holderId }) => holderId),
    ...peopleOfSheet(stored),
    ...found.buses.flatMap(({ leaderIds }) => leaderIds),
    ...sheet.steps.flatMap(({ whoIds }) => whoIds),
  ])
  return { sheet, readers, revision: stored.revision, stamp: fingerprint(JSON.stringify(sheet)) }
}

/** Milliseconds after which a sheet is read again although its plan is the same: duty changes hands. */
const FRESH = 60_000
const kept = new Recent<{ state: string; at: number; live: ReturnType<typeof readLive> }>(48)

/** A meeting's sheet for those who follow it, read once for all. Null without a sheet or a time. Callers check permissions. */
export async function liveSheetOf(input: MeetingInEvent, now: Date) {
  const { eventId, meetingId } = input
  const [row] = await db().$queryRaw<{ state: string; turn: number }[]>`
    ${PREPARED} SELECT concat_ws(' ', e."draftRevision", s.revision, (SELECT max(number) FROM "PlanVersion" WHERE "eventId" = e.id),
      (SELECT max("takenAt") FROM "DutyShift" WHERE "eventId" = e.id),
      (SELECT count(*) FROM "HeadCount" WHERE "meetingId" = m.id),
      (SELECT md5(string_agg(state || title || colour || setup::text, '' ORDER BY id)) FROM "Election" WHERE "eventId" = e.id),
      (SELECT string_agg(v.id, '' ORDER BY v.id) FROM "Vote" v JOIN "HeadCount" h ON h.id = v."headCountId"
        WHERE h."meetingId" = m.id AND v."annulledFor" = '')) AS state,
      (SELECT coalesce(max(number), 0) FROM "RunMark" WHERE "meetingId" = m.id) AS turn
    FROM "RunSheet" s JOIN "Meeting" m ON m.id = s."meetingId" JOIN "Event" e ON e.id = m."eventId" WHERE m.id = ${meetingId} AND e.id = ${eventId}`
  if (!row) return null
  let known = kept.get(meetingId)
  if (known?.state !== row.state || Math.abs(now.getTime() - known.at) >= FRESH) {
    known = kept.set(meetingId, { state: row.state, at: now.getTime(), live: readLive(input, now) })
    known.live.catch(() => kept.delete(meetingId))
  }
  const live = await known.live
  return live && { ...live, turn: row.turn }
}

/**
 * What is new for a reader who has this `stamp` and `turn`. With a personal link it is for staff and for those whom the sheet
 * names. Null for everybody else, and as `liveSheetOf`.
 */
export async function liveNews(
  actor: Actor,
  input: MeetingInEvent,
  has: URLSearchParams = new URLSearchParams(),
): Promise<LiveNews | null> {
  const live =
    (actor.kind === "delegate" || (await eventFor(actor, input.eventId))) && (await liveSheetOf(input, clock.now()))
  if (!live || (actor.kind === "delegate" && !live.readers.has(actor.participationId))) return null
  const { stamp, turn, sheet } = live
  const marks = has.get("turn") === String(turn) ? { turn } : await marksOf(input.meetingId)
  const state = await stateOfMeeting(input.meetingId)
  return { ...marks, state, stamp, sheet: has.get("stamp") === stamp ? undefined : sheet, now: clock.now().getTime() }
}

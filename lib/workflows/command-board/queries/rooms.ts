import type { EventHead } from "@/lib/core/events/schema"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { isSitting, LONGEST_OVERRUN, phaseAt } from "@/lib/core/meeting-state/rules"
import { feedAfter } from "@/lib/day/attendance/queries/log"
import { currentRoll } from "@/lib/day/attendance/queries/roll"
import { withFeed } from "@/lib/day/attendance/rules/feed"
import { headTally, linesAt, memberLines, rollLines } from "@/lib/day/attendance/rules/tally"
import type { RegisterCopy } from "@/lib/day/attendance/schema/register"
import { liveSheetOf, marksOf } from "@/lib/day/run-sheet/queries/live"
import { runClock, slackOf } from "@/lib/day/run-sheet/rules/run"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Interval } from "@/lib/kernel/interval"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { itemsOf } from "@/lib/kernel/listed"
import { pick } from "@/lib/kernel/pick"
import { oncePer, Recent } from "@/lib/kernel/recent"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { BoardMeeting, CommandNews } from "../schema"

/** Minutes before a meeting from which its key people are looked for. */
const GATHERING = 60

type Planned = PlanSnapshot["meetings"][number] & Interval

async function runOf(eventId: string, { id: meetingId }: Planned, now: Date) {
  const live = await liveSheetOf({ eventId, meetingId }, now)
  const run = live && runClock(live.sheet, (await marksOf(meetingId)).marks, now.getTime())
  return live && run && { ...run, followers: live.sheet.followers }
}

const copies = new Recent<RegisterCopy | null>(48)

async function doorOfMeeting(
  eventId: string,
  plan: PlanSnapshot,
  meeting: Planned,
  now: Date,
): Promise<CommandNews["doors"]> {
  const { id, title } = meeting
  const shared = await currentRoll({ eventId, meetingId: id }, now)
  if (!shared || shared.roll.endedAt !== null) return []
  const before = copies.get(id) ?? null
  const copy = withFeed(before, await feedAfter(shared, before ?? { stamp: "", after: 0 }))
  if (!copy) return []
  const lines = linesOf(copy)
  copies.set(id, copy)
  const onStage =
    plan.seating.find(({ meetingId }) => meetingId === id)?.seats.filter(({ seatId }) => seatId.startsWith("stage/")) ??
    []
  const key = new Set([...meeting.chair, ...meeting.speak, ...onStage.map(({ participationId }) => participationId)])
  const speakers = new Set(meeting.agenda.flatMap(({ speaker }) => itemsOf(speaker)))
  const missing = [...linesAt(lines, "missing"), ...linesAt(lines, "out")].flatMap(({ person }) =>
    person.expected && (key.has(person.id) || speakers.has(person.name)) ? person.name : [],
  )
  const { inside, due } = headTally(memberLines(lines), copy.roll.inOffice)
  return [{ id, title, inside, due, missing }]
}

const linesOf = oncePer(({ roll, entries }: RegisterCopy) => rollLines(roll, entries))

/** What is on now and next in each room, on this day or else the next one with meetings. Callers check permissions. */
export async function roomsNow(
  { id: eventId, zone }: EventHead,
  now: Date,
): Promise<Pick<CommandNews, "published" | "rooms" | "doors">> {
  const minute = toMinutes(now)
  const [latest, stateOf, registers, called] = await Promise.all([
    latestPublished(db(), eventId),
    meetingStates({ eventId }),
    db().register.findMany({ where: { eventId }, select: { meetingId: true } }),
    db().runSheet.findMany({ where: { meeting: { eventId }, marks: { some: {} } }, select: { meetingId: true } }),
  ])
  if (!latest) return { published: false, rooms: [], doors: [] }
  const plan = latest.snapshot
  const timed = plan.meetings
    .flatMap((meeting) =>
      meeting.startsAt && meeting.endsAt && !meeting.cancelled
        ? { ...meeting, from: toMinutes(new Date(meeting.startsAt)), to: toMinutes(new Date(meeting.endsAt)) }
        : [],
    )
    .sort((a, b) => a.from - b.from)
  const near = timed.filter(
    ({ id, from, to }) => stateOf(id).phase !== "closed" && from - GATHERING <= minute && minute < to + LONGEST_OVERRUN,
  )
  const runs = new Map(
    await Promise.all(
      near
        .filter(({ id }) => called.some(({ meetingId }) => meetingId === id))
        .map(async (meeting) => [meeting.id, await runOf(eventId, meeting, now)] as const),
    ),
  )
  const phaseOf = (meeting: Planned) => phaseAt(stateOf(meeting.id), meeting, now.getTime())
  const isOver = (meeting: Planned): boolean => phaseOf(meeting).phase === "closed"
  const left = timed.filter((meeting) => !isOver(meeting))
  const lastDay = dayOf(fromMinutes(Math.max(minute, left[0]?.from ?? 0)), zone)
  const shown = (meeting: Planned | undefined): BoardMeeting | undefined => {
    if (!meeting) return undefined
    const run = runs.get(meeting.id)
    const delays = [...runs.values()].flatMap(
      (other) =>
        other?.followers.flatMap((follower) =>
          other.begun.length > 0 && follower.meetingIds.includes(meeting.id) ? -slackOf(follower, other.end) : [],
        ) ?? [],
    )
    return {
      ...pick(meeting, ["id", "title", "from", "to"]),
      shown: phaseOf(meeting),
      delayed: Math.max(0, ...delays),
      run: run?.current && { step: run.current.step.title, end: toMinutes(new Date(run.end)) },
    }
  }
  const rooms = [...groupedBy(left, ({ roomId }) => roomId)].flatMap(([id, meetings]) => {
    if (dayOf(fromMinutes(meetings[0]?.from ?? 0), zone) > lastDay) return []
    const current =
      meetings.find((meeting) => runs.get(meeting.id)?.current) ??
      meetings.findLast((meeting) => isSitting(phaseOf(meeting).phase))
    return {
      id: id ?? "",
      name: plan.rooms.find((room) => room.id === id)?.name ?? "",
      current: shown(current),
      next: shown(meetings.find((meeting) => meeting !== current)),
    }
  })
  const doors = await Promise.all(
    near
      .filter((meeting) => !isOver(meeting) && registers.some(({ meetingId }) => meetingId === meeting.id))
      .map((meeting) => doorOfMeeting(eventId, plan, meeting, now)),
  )
  return { published: true, rooms, doors: doors.flat() }
}

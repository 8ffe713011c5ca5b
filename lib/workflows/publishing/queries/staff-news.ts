import { isOfCongress } from "@/lib/core/events/rules/assembly"
import { factId, STAFF_PART } from "@/lib/core/notices/schema/heard"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { periodLabel } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { holderIdsOf, loadShifts } from "@/lib/session/shifts/queries/rota"
import { type FollowedMeetings, followMeeting, publishedMeetings } from "@/lib/session/shifts/rules/follow"
import type { RotaShift } from "@/lib/session/shifts/schema"
import { loadTaskStates } from "@/lib/session/tasks/queries/task-states"
import type { PlanBeliefs } from "../rules/plan-facts"
import {
  findMovedMeetings,
  findStaffToTell,
  type MovedMeeting,
  type StaffAudience,
  type StaffWork,
  type Workforce,
} from "../rules/staff-news"
import type { NewsLine } from "../schema/news"

/** A move, the staff who have to hear of it, and its sentence. */
export type StaffMove = MovedMeeting & StaffAudience & { readonly word: (locale: Locale) => string }

/** Whether a shift is still to come, or would be in one of the `earlier` plans. Its people then hear that it has gone. */
function isShiftAhead(shift: RotaShift, earlier: readonly FollowedMeetings[], now: number): boolean {
  return [shift, ...earlier.map((meetings) => followMeeting(shift, meetings, now))].some(({ to }) => to > now)
}

async function loadWork({ tx, event, now }: PublishedReading, earlier: readonly PlanSnapshot[]): Promise<StaffWork[]> {
  const tasks = [...(await loadTaskStates(tx, event.id)).values()].filter(
    ({ ownerId, isOver, status, followsMeeting }) => ownerId && (!isOver || (status === "DONE" && followsMeeting)),
  )
  const rota = await loadShifts(event.id, tx)
  const followed = earlier.map((before) => publishedMeetings(new Map(), before))
  const shifts = rota.shifts.filter((shift) => rota.isSent && isShiftAhead(shift, followed, toMinutes(now)))
  return [
    ...tasks.map(
      ({ ownerId, helperIds, meetingId, isOver }): StaffWork => ({
        kind: isOver ? "finishedTask" : "task",
        ids: [ownerId, ...helperIds].filter((id) => id !== null),
        meetingId,
      }),
    ),
    ...shifts.map(
      (shift): StaffWork => ({ kind: "shift", ids: holderIdsOf([shift]), meetingId: shift.meeting?.id ?? null }),
    ),
  ]
}

async function loadWorkforce(reading: PublishedReading, earlier: readonly PlanSnapshot[]): Promise<Workforce> {
  const { tx, event } = reading
  const where = { eventId: event.id, category: "STAFF" as const, person: { isPlaceholder: false }, ...ON_LIST }
  const staff = await tx.participation.findMany({ where, select: { id: true } })
  return {
    staffIds: staff.map(({ id }) => id),
    work: await loadWork(reading, earlier),
    presence: await presenceOf(event.id, tx),
    zone: event.zone,
  }
}

/** For each of the `earlier` plans, how the published one differs from it for a congress's staff. Callers check permissions. */
export async function loadStaffMoves(
  reading: PublishedReading,
  earlier: readonly PlanSnapshot[],
): Promise<StaffMove[][]> {
  const { event, plan, now } = reading
  const moved = (isOfCongress(event) ? earlier : []).map((before) => findMovedMeetings(before, plan, now))
  if (moved.flat().length === 0) return earlier.map(() => [])
  const workforce = await loadWorkforce(reading, earlier)
  const rooms = [plan, ...earlier].flatMap((version) => version.rooms)
  const wordMove = ({ was, is }: MovedMeeting, locale: Locale): string => {
    const { title, startsAt, endsAt, roomId } = is.cancelled || !is.startsAt ? was : is
    const room = rooms.find(({ id }) => id === roomId)
    const time = startsAt && endsAt ? periodLabel(new Date(startsAt), new Date(endsAt), event.zone, locale) : ""
    const place = [time, room && roomTitle(room)].filter(Boolean).join(" ")
    const kind = is.cancelled ? "cancelled" : is.startsAt ? "moved" : "postponed"
    return wordsFor(locale, "tasks")(`staffNews.${kind}`, { title, place })
  }
  return moved.map((moves) =>
    moves.map((move) => ({
      ...move,
      ...findStaffToTell(move, workforce),
      word: (locale) => wordMove(move, locale),
    })),
  )
}

/** The same for the published versions with these numbers, by number. Callers check permissions. */
export async function loadMovesSince(
  reading: PublishedReading,
  numbers: readonly (number | null)[],
): Promise<Map<number | null, StaffMove[]>> {
  const plans = new Map<number | null, PlanSnapshot>()
  for (const number of new Set(numbers)) {
    const plan = number && (await publishedPlan(reading.tx, reading.event.id, number))
    if (plan) plans.set(number, plan)
  }
  const moves = await loadStaffMoves(reading, [...plans.values()])
  return new Map([...plans.keys()].map((number, at) => [number, moves[at] ?? []]))
}

/** A line for each meeting that differs from a version that the person may believe, by participation id. Callers check permissions. */
export async function loadStaffLines(
  reading: PublishedReading,
  beliefs: PlanBeliefs,
): Promise<Map<string, ((locale: Locale) => NewsLine)[]>> {
  const movesSince = await loadMovesSince(
    reading,
    [...beliefs.values()].flatMap((own) => [...own.values()].flat()),
  )
  return new Map(
    Array.from(beliefs, ([id, own]) => [
      id,
      [...own].flatMap(([key, versions]) => {
        const move = versions
          .flatMap((number) => movesSince.get(number) ?? [])
          .find(({ is, ids }) => is.id === key && ids.has(id))
        if (!move) return []
        return (locale: Locale): NewsLine => {
          const text = move.word(locale)
          return { factId: factId({ part: STAFF_PART, key }), text, forGroup: text }
        }
      }),
    ]),
  )
}

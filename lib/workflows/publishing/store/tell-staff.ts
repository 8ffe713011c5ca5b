import type { Writing } from "@/lib/core/contracts/change"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { periodLabel } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { holderIdsOf, loadShifts } from "@/lib/session/shifts/queries/rota"
import { isLive } from "@/lib/session/shifts/rules/conflicts"
import { loadTaskStates } from "@/lib/session/tasks/queries/fact-source"
import { findMovedMeetings, listStaffNews, type MovedMeeting, type StaffWork, staffRound } from "../rules/staff-news"

async function loadWork({ tx, event, now }: Writing): Promise<StaffWork[]> {
  const tasks = [...(await loadTaskStates(tx, event.id)).values()].filter(
    ({ ownerId, isOver, calledOff }) => ownerId && !isOver && !calledOff,
  )
  const rota = await loadShifts(event.id, tx)
  const shifts = rota.shifts.filter((shift) => rota.isSent && isLive(shift, toMinutes(now)))
  return [
    ...tasks.map(({ ownerId, helperIds, meetingId, startsAt, dueAt }) => ({
      ids: [ownerId, ...helperIds].filter((id) => id !== null),
      meetingId,
      instants: [startsAt, dueAt].filter((at) => at !== null).map((at) => new Date(at)),
      isShift: false,
    })),
    ...shifts.map((shift) => ({
      ids: holderIdsOf([shift]),
      meetingId: shift.meeting?.id ?? null,
      instants: [shift.from, shift.to - 1].map((minute) => fromMinutes(minute)),
      isShift: true,
    })),
  ]
}

type Version = { readonly versionId: string; readonly madeBy: readonly string[]; readonly urgentBy?: string }

/** Tells the staff who work beside a meeting that this version moves or cancels it. Callers check permissions. */
export async function tellStaff(
  writing: Writing,
  before: PlanSnapshot,
  after: PlanSnapshot,
  { versionId, ...sending }: Version,
): Promise<void> {
  const { tx, event, now } = writing
  const moved = findMovedMeetings(before, after, now)
  if (moved.length === 0) return
  const rows = await tx.meeting.findMany({ where: { eventId: event.id }, select: { id: true, parentId: true } })
  const parentIds = new Map(rows.map(({ id, parentId }) => [id, parentId]))
  const news = listStaffNews(moved, await loadWork(writing), parentIds, event.zone)
  if (news.size === 0) return
  const wordMove = ({ was, is }: MovedMeeting, locale: Locale): string => {
    const { title, startsAt, endsAt, roomId } = is.cancelled || !is.startsAt ? was : is
    const room = [...after.rooms, ...before.rooms].find(({ id }) => id === roomId)
    const time = startsAt && endsAt ? periodLabel(new Date(startsAt), new Date(endsAt), event.zone, locale) : ""
    const place = [time, room && roomTitle(room)].filter(Boolean).join(" ")
    const kind = is.cancelled ? "cancelled" : is.startsAt ? "moved" : "postponed"
    return wordsFor(locale, "tasks")(`staffNews.${kind}`, { title, place })
  }
  const words = (locale: Locale, id: string): ToldWords => {
    const own = news.get(id) ?? []
    return {
      title: wordsFor(locale, "tasks")("staffNews.title"),
      body: "",
      lines: own.map((move) => wordMove(move, locale)),
      about: own.map(({ is }) => `staff ${is.id}`),
      until: own.map(({ was, is }) => Math.max(...[was, is].map(({ endsAt }) => toMinutes(new Date(endsAt ?? now))))),
    }
  }
  await tellPeople(tx, event, { key: staffRound(versionId), to: [...news.keys()], words, ...sending }, now)
}

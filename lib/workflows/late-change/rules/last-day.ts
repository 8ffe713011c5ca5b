import { eventTraits } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { draftSlots, foldSlots } from "@/lib/core/meetings/rules/group-slots"
import { familyOf } from "@/lib/core/meetings/rules/tree"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { daysBetween } from "@/lib/kernel/when/days"
import { dayOf, daysLater } from "@/lib/kernel/zoned"

type Fate = "stay" | "move" | "cancel"

/** A meeting or a slot of groups, with what may and what will become of it. */
export type MeetingFate = {
  readonly id: string
  readonly title: string
  readonly from: number
  readonly fate: Fate
  readonly options: readonly Fate[]
}

type NewEnd = {
  readonly lastDay: string
  /** When the first meeting that moves begins. Null: at its old hour. */
  readonly start: number | null
  readonly now: Date
  readonly chosen: (meetingId: string) => string | undefined
}

/**
 * What becomes of the meetings from the old or the new last day on, whichever is earlier. Unless the user chooses otherwise, the closing
 * meeting and those after it move to the new last day, and the other meetings of a lost day are cancelled.
 */
export function planLastDay(
  event: EventHead,
  meetings: readonly MeetingPlan[],
  { lastDay, start, now, chosen }: NewEnd,
): { fates: MeetingFate[]; moved: MeetingPlan[]; cancelled: MeetingPlan[] } {
  const { endsOn, zone } = event
  const dayAt = (minute: number): string => dayOf(fromMinutes(minute), zone)
  const [first, last] = lastDay < endsOn ? [lastDay, endsOn] : [endsOn, lastDay]
  const open = scheduledOf(meetings).filter(
    ({ from, closed }) => !closed && from > toMinutes(now) && dayAt(from) >= first && dayAt(from) <= last,
  )
  const roots = open.filter(({ parentId }) => open.every(({ id }) => id !== parentId))
  const sessions = roots.filter(({ kind }) => beginsTogether(kind))
  const fallback = eventTraits(event).followsCongressRules ? sessions.at(-1) : undefined
  const closing = sessions.findLast(({ title }) => /闭幕|\bclosing\b/i.test(title)) ?? fallback
  const fates = foldSlots(roots, draftSlots(meetings)).map(({ meeting: { id, title, from }, slot }) => {
    const day = dayAt(from)
    const options: Fate[] = day > lastDay ? ["move", "cancel"] : day < lastDay ? ["stay", "move"] : ["stay", "cancel"]
    const closes = closing !== undefined && from >= closing.from && day === dayAt(closing.from) && day !== lastDay
    const usual: Fate = closes ? "move" : day > lastDay ? "cancel" : "stay"
    const heads = slot?.members.map(({ meeting }) => meeting.id) ?? [id]
    const ids = new Set(heads.flatMap((head) => [head, ...familyOf(meetings, head)]))
    const fate = options.find((option) => option === chosen(id)) ?? usual
    return { id, title: slot?.title ?? title, from, fate, options, ids }
  })
  const having = (wanted: Fate): typeof open =>
    open.filter(({ id }) => fates.some(({ fate, ids }) => fate === wanted && ids.has(id)))
  const onLastDay = (from: number): number =>
    toMinutes(daysLater(fromMinutes(from), daysBetween(dayAt(from), lastDay), zone))
  const moving = having("move")
  const shift = start === null ? 0 : start - Math.min(...moving.map(({ from }) => onLastDay(from)))
  return {
    fates,
    moved: moving.map((meeting) => {
      const from = onLastDay(meeting.from) + shift
      return { ...meeting, from, to: from + meeting.to - meeting.from }
    }),
    cancelled: having("cancel").map((meeting) => ({ ...meeting, cancelled: true })),
  }
}

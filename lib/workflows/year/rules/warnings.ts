import { lastDayOfNotice } from "@/lib/core/office/rules/deadline"
import { workingDay } from "@/lib/core/office/rules/working-day"
import type { OwnDays } from "@/lib/core/office/schema"
import { type Interval, overlaps, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf } from "@/lib/kernel/zoned"
import { lawTopicOf } from "../data/law"
import type { StandingLine } from "../schema"
import { monthOfDay, periodOfLine } from "./periods"
import { isUnmade } from "./standing"

export type Warning =
  | { readonly code: "dayOff"; readonly day: string; readonly holiday: string }
  | { readonly code: "leaderBusy"; readonly names: readonly string[] }
  | { readonly code: "sameTime"; readonly title: string }
  | { readonly code: "noticeLate"; readonly day: string }
  | { readonly code: "outsideLaw"; readonly from: number; readonly until: number }

/** `name` is "" where the reader may not see it. */
export type Leader = { readonly personId: string; readonly name: string; readonly bodyIds: readonly string[] }

export type Surroundings = {
  readonly today: string
  readonly zone: string
  readonly ownDays: OwnDays
  readonly leaders: readonly Leader[]
  /** What else takes the leaders' time. */
  readonly busy: readonly (Interval & { readonly personId: string })[]
  /** By body. */
  readonly noticeDays: ReadonlyMap<string, number>
}

const isSitting = ({ kind }: StandingLine): boolean => kind === "meeting" || kind === "session"

/** The time of a meeting or session that is planned for a day, and has not been made. One that has been made has findings of its own. */
export function plannedTime(line: StandingLine, zone: string): Interval | null {
  if (line.span !== "day" || !isSitting(line) || !isUnmade(line)) return null
  const from = instantOf(line.day, line.from, zone)
  const to = instantOf(dayAfter(line.day, line.days - 1), line.to, zone)
  return from && to ? { from: toMinutes(from), to: toMinutes(to) } : null
}

/** The last day on which a meeting's notice is in time, if it takes place as late as its line allows. Null when it needs none. */
export function lastNoticeDay(line: StandingLine, noticeDays: Surroundings["noticeDays"]): string | null {
  if (!isSitting(line)) return null
  const days = line.noticeDays ?? (line.kind === "session" ? null : (noticeDays.get(line.bodyId) ?? 0))
  const day = line.span === "day" || !isUnmade(line) ? line.shownDay : periodOfLine(line).until
  return days === 0 ? null : lastDayOfNotice(day, days ?? 0, days === null ? 1 : 0)
}

/** A body's meeting takes the leaders who belong to it, and any other meeting all of them. */
const leadersAt = ({ kind, bodyId }: StandingLine, leaders: readonly Leader[]): Leader[] =>
  leaders.filter(({ bodyIds }) => kind === "session" || bodyId === "" || bodyIds.includes(bodyId))

function clashes(line: StandingLine, lines: readonly StandingLine[], { zone, leaders, busy }: Surroundings): Warning[] {
  const time = plannedTime(line, zone)
  if (!time) return []
  const own = leadersAt(line, leaders)
  const taken = own.filter(({ personId }) => busy.some((block) => block.personId === personId && overlaps(block, time)))
  const rivals = lines.filter((other) => {
    const otherTime =
      other.id !== line.id && Math.abs(monthOfDay(other.day) - monthOfDay(line.day)) <= 1 && plannedTime(other, zone)
    if (!otherTime || !overlaps(time, otherTime)) return false
    return leaders.length === 0 || leadersAt(other, own).length > 0
  })
  return [
    ...(taken.length > 0
      ? [{ code: "leaderBusy", names: taken.map(({ name }) => name).filter(Boolean) } as const]
      : []),
    ...rivals.map(({ title }) => ({ code: "sameTime", title }) as const),
  ]
}

/** What speaks against a line that is still to come. */
export function warningsOf(line: StandingLine, lines: readonly StandingLine[], around: Surroundings): Warning[] {
  const { from, until } = periodOfLine(line)
  if (line.state === "done" || until < around.today) return []
  const warnings: Warning[] = []
  // A round plans its own stops around days off.
  const days =
    line.span === "day" && line.kind !== "round" ? Array.from({ length: line.days }, (_, at) => dayAfter(from, at)) : []
  const off = days.find((day) => !workingDay(day, around.ownDays).works)
  if (off) warnings.push({ code: "dayOff", day: off, holiday: workingDay(off, around.ownDays).name })
  warnings.push(...clashes(line, lines, around))
  const notice = lastNoticeDay(line, around.noticeDays)
  if (notice && notice < around.today && (isUnmade(line) || !line.made?.announced))
    warnings.push({ code: "noticeLate", day: notice })
  const law = lawTopicOf(line.origin)
  if (law && (monthOfDay(until) < law.from || monthOfDay(from) > law.until))
    warnings.push({ code: "outsideLaw", from: law.from, until: law.until })
  return warnings
}

/** The first months of each two in a row, not yet past, in which a standing committee has no meeting (地方组织法, art. 51). */
export function monthsWithoutMeeting(lines: readonly StandingLine[], bodyId: string, firstMonth: number): number[] {
  const periods = lines
    .filter((line) => isSitting(line) && line.bodyId === bodyId && line.state !== "calledOff")
    .map(periodOfLine)
  const meets = (month: number): boolean =>
    periods.some(({ from, until }) => monthOfDay(from) <= month && month <= monthOfDay(until))
  const gaps: number[] = []
  for (let month = Math.max(1, firstMonth - 1); month < 12; month++)
    if (!meets(month) && !meets(month + 1) && !gaps.includes(month - 1)) gaps.push(month)
  return gaps
}

import { groupedBy } from "@/lib/kernel/grouped"
import { daysBetween } from "@/lib/kernel/when/days"
import type { AttendanceRecord, Occasion } from "../schema/record"
import { type Numbering, numberingOf, plainMeetingName } from "./meeting-names"

/** One meeting, however many days it lasted and however its name was written, with everybody's records of it. */
export type HeldMeeting = Numbering & {
  readonly category: Occasion
  readonly name: string
  /** Its first and last ISO day. */
  readonly date: string
  readonly until: string
  readonly records: readonly AttendanceRecord[]
}

/** Days of a session, or of a meeting of the standing committee, lie no further apart, unless their numbers say so. */
export const SESSION_DAYS = 14
const COMMITTEE_DAYS = 7
/** A meeting that was adjourned keeps its number. Later, the same number is that of another year. */
const ADJOURNED_DAYS = 90
/** An inspection goes on after a weekend. */
const ACTIVITY_DAYS = 3
const LOOKED_BACK = 50

/** True when both are known and are not the same. */
export const differ = <T>(a: T | undefined, b: T | undefined): boolean => a !== undefined && b !== undefined && a !== b

export const hasCome = ({ standing }: AttendanceRecord): boolean => standing !== "leave" && standing !== "absent"

function goesOn(earlier: HeldMeeting, next: HeldMeeting): boolean {
  const { category } = earlier
  if (category !== next.category || differ(earlier.level, next.level) || differ(earlier.term, next.term)) return false
  const days = daysBetween(earlier.until, next.date)
  if (category === "session" || category === "committee") {
    if (earlier.ordinal === undefined || next.ordinal === undefined)
      return days <= (category === "session" ? SESSION_DAYS : COMMITTEE_DAYS)
    return earlier.ordinal === next.ordinal && days <= ADJOURNED_DAYS
  }
  if (days > ACTIVITY_DAYS) return false
  const name = plainMeetingName(earlier.name)
  if (name !== plainMeetingName(next.name)) return false
  // A delegation meets day after day under one name. Only a number of its own makes two days one sitting.
  return category === "plenary" || category === "delegation" ? /次(?:全体|代表团|分团)?会议?$/.test(name) : true
}

/** The meetings that these records are about, in the order of time. */
export function meetingsHeld(records: readonly AttendanceRecord[]): HeldMeeting[] {
  const days = [...groupedBy(records, ({ category, date, meeting }) => `${category}${date}${meeting}`).values()]
    .flatMap((own): HeldMeeting | [] => {
      if (!own[0]) return []
      const { category, date, meeting: name } = own[0]
      const numbered = category === "session" || category === "committee"
      const { ordinal, ...body } = numberingOf(name)
      return { ...body, ordinal: numbered ? ordinal : undefined, category, name, date, until: date, records: own }
    })
    .sort((a, b) => a.date.localeCompare(b.date) || (a.ordinal ?? 0) - (b.ordinal ?? 0))
  const meetings: HeldMeeting[] = []
  for (const day of days) {
    const recent = meetings.slice(-LOOKED_BACK)
    const at = recent.findLastIndex((earlier) => goesOn(earlier, day))
    const earlier = recent[at]
    if (!earlier) meetings.push(day)
    else
      meetings[meetings.length - recent.length + at] = {
        ...earlier,
        level: earlier.level ?? day.level,
        term: earlier.term ?? day.term,
        ordinal: earlier.ordinal ?? day.ordinal,
        until: day.date,
        records: earlier.records.concat(day.records),
      }
  }
  return meetings
}

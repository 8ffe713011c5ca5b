import { askedLate, isListedReason } from "@/lib/core/presence/rules/leave-rules"
import { daysBetween } from "@/lib/kernel/when/days"
import type { AttendanceRecord, Occasion } from "../schema/record"
import type { AbsenceRuleSet } from "../schema/rule-set"
import { differ, type HeldMeeting, hasCome, SESSION_DAYS } from "./meetings-held"

/** One person at one meeting: all their records of it. `place`: where the meeting stands among all that were held. */
export type Attendance = {
  readonly place: number
  readonly meeting: HeldMeeting
  readonly records: readonly AttendanceRecord[]
}

/** The mildest first. `unexplained`: approved leave of which it is not known whether it was for illness. */
const KINDS = ["medical", "unexplained", "leave", "unapproved"] as const
export type AbsenceKind = (typeof KINDS)[number]

/** An absence as a rule set sees it. It may be made of several attendances, and has the place of the last. */
export type Absence = Omit<Attendance, "records"> & {
  readonly category: Occasion
  readonly kind: AbsenceKind
  readonly evidence: readonly Attendance[]
}

/** 病假 and 公假 name the kind of leave. Whether its reason is one of a closed list, they do not say. */
export const lacksReason = ({ reason }: AttendanceRecord): boolean => /^(?:[病公]假)?$/.test(reason)

function kindOf(record: AttendanceRecord, set: AbsenceRuleSet): AbsenceKind {
  const { approved, reason, askedOn, date } = record
  const late = set.leaveDays !== undefined && askedOn !== "" && askedLate(askedOn, date, set.leaveDays)
  if (!approved || late || !(lacksReason(record) || isListedReason(reason, set.validReasons))) return "unapproved"
  if (reason === "") return "unexplained"
  return isListedReason(reason, set.medicalReasons) ? "medical" : "leave"
}

/** Splits a list where two neighbours are `apart`. */
export function runsOf(absences: readonly Absence[], apart: (before: Absence, next: Absence) => boolean): Absence[][] {
  const runs: Absence[][] = []
  for (const [at, absence] of absences.entries()) {
    const before = absences[at - 1]
    if (!before || apart(before, absence)) runs.push([])
    runs.at(-1)?.push(absence)
  }
  return runs
}

/** One absence for each session of which too many meetings were missed, unless the whole session was. */
function sessionAbsences(absences: readonly Absence[], { asSessionAbsence }: AbsenceRuleSet): Absence[] {
  const inSessions = new Set(["session", ...asSessionAbsence.flatMap(({ categories }) => categories)])
  const unapproved = absences.filter(({ kind, category }) => kind === "unapproved" && inSessions.has(category))
  return runsOf(unapproved, (a, b) => daysBetween(a.meeting.until, b.meeting.date) > SESSION_DAYS).flatMap(
    (session): Absence[] => {
      const missed = asSessionAbsence.flatMap(({ categories, times }) => {
        const own = session.filter(({ category }) => categories.includes(category))
        return own.length >= times ? own : []
      })
      const last = missed.at(-1)
      if (!last || session.some(({ category }) => category === "session")) return []
      return [{ ...last, category: "session", evidence: missed.flatMap(({ evidence }) => evidence) }]
    },
  )
}

/** A sitting lies no further from the days that are recorded for its session. */
const SITTING_DAYS = 5

/** Whoever came to a plenary or to their delegation's meeting has not stayed away from that session. */
const cameToSitting = (session: HeldMeeting, own: readonly Attendance[]): boolean =>
  own.some(
    ({ meeting: { category, date, level }, records }) =>
      (category === "plenary" || category === "delegation") &&
      records.some(hasCome) &&
      !differ(level, session.level) &&
      daysBetween(date, session.date) <= SITTING_DAYS &&
      daysBetween(session.until, date) <= SITTING_DAYS,
  )

/**
 * One person's absences, in the order of time. Whoever came on one day of a meeting has attended it, and where its days
 * differ otherwise, the mildest counts.
 */
export function absencesUnder(set: AbsenceRuleSet, own: readonly Attendance[], termFrom: string): Absence[] {
  const absences: Absence[] = []
  const slips = new Map<string, Attendance[]>()
  for (const attendance of own) {
    const { place, meeting, records } = attendance
    const { category, date } = meeting
    if (!records.some(hasCome)) {
      if (category === "session" && cameToSitting(meeting, own)) continue
      const kinds = records.map((record) => kindOf(record, set))
      const kind = KINDS.find((mild) => kinds.includes(mild)) ?? "unapproved"
      absences.push({ place, meeting, category, kind, evidence: [attendance] })
    } else if (
      set.lateAsAbsence !== undefined &&
      records.some(({ standing, approved }) => (standing === "late" || standing === "early") && !approved)
    ) {
      const key = `${category} ${date >= termFrom}`
      const earlier = (slips.get(key) ?? []).filter((slip) => !differ(slip.meeting.term, meeting.term))
      const evidence = [...earlier, attendance]
      const full = evidence.length === set.lateAsAbsence
      if (full) absences.push({ place, meeting, category, kind: "unapproved", evidence })
      slips.set(key, full ? [] : evidence)
    }
  }
  return set.asSessionAbsence.length === 0
    ? absences
    : [...absences, ...sessionAbsences(absences, set)].sort((a, b) => a.place - b.place)
}

import { groupedBy } from "@/lib/kernel/grouped"
import type { AbsenceProposal, AttendanceRecord, RegisterNote } from "../schema/record"
import type { AbsenceRule, AbsenceRuleSet } from "../schema/rule-set"
import { type Absence, type AbsenceKind, type Attendance, absencesUnder, runsOf } from "./absences"
import { differ, type HeldMeeting, hasCome, meetingsHeld } from "./meetings-held"

/** What one person's absences are judged against. `attended`: the meetings at which anybody is recorded as having come. */
type RuleContext = {
  readonly on: string
  readonly termFrom: string
  readonly meetings: readonly HeldMeeting[]
  readonly attended: ReadonlySet<HeldMeeting>
  readonly own: readonly Attendance[]
}
type Breach = { readonly absences: readonly Absence[]; readonly notes: readonly RegisterNote[] }

const COUNTED: Readonly<Record<AbsenceRule["counts"], readonly AbsenceKind[]>> = {
  unapproved: ["unapproved"],
  approved: ["medical", "unexplained", "leave"],
  nonMedical: ["leave"],
  any: ["unapproved", "medical", "unexplained", "leave"],
}

const yearOf = ({ date }: HeldMeeting): string => date.slice(0, 4)

/** Whether their numbers say that one meeting followed the other. Undefined when they do not say. */
function followsByNumber(before: HeldMeeting, next: HeldMeeting): boolean | undefined {
  if (before.ordinal === undefined || next.ordinal === undefined || before.category !== next.category) return undefined
  // Some offices number their meetings from 1 in each year.
  if (next.ordinal === 1 && yearOf(next) > yearOf(before)) return undefined
  return next.ordinal === before.ordinal + 1
}

/** Runs of absences. A meeting in between ends a run also when the person has no record of it. */
function inARow(counted: readonly Absence[], concerns: (meeting: HeldMeeting) => boolean, context: RuleContext) {
  const { meetings, own } = context
  const runs = runsOf(counted, (a, b) => {
    if (own.some(({ place, meeting }) => a.place < place && place < b.place && concerns(meeting))) return true
    const between = (meeting: HeldMeeting): boolean => concerns(meeting) && !differ(meeting.level, a.meeting.level)
    return !(followsByNumber(a.meeting, b.meeting) ?? !meetings.slice(a.place + 1, b.place).some(between))
  })
  return runs.map((absences): Breach => {
    const sure = absences.every(({ meeting }, at) => {
      const before = absences[at - 1]
      return !before || followsByNumber(before.meeting, meeting)
    })
    return { absences, notes: sure ? [] : [{ code: "rowAssumed" }] }
  })
}

/**
 * Whether somebody attended too small a share. A meeting without a record of theirs counts as attended when it lies between
 * two that have one, or when only its absentees are listed. A register of absentees alone gives no share.
 */
function belowShare(
  absences: readonly Absence[],
  { window, times, attendedBelow: [parts, whole] = [0, 1] }: AbsenceRule,
  concerns: (meeting: HeldMeeting) => boolean,
  { meetings, attended, own, on }: RuleContext,
): Breach[] {
  const first = absences[0]?.meeting
  const year = window === "year" && first ? yearOf(first) : ""
  const counts = (meeting: HeldMeeting): boolean =>
    concerns(meeting) && meeting.date.startsWith(year) && !differ(meeting.level, first?.level)
  if (!meetings.some((meeting) => counts(meeting) && attended.has(meeting))) return []
  const places = own.filter(({ meeting }) => counts(meeting)).map(({ place }) => place)
  const from = places[0] ?? 0
  const to = places.at(-1) ?? 0
  const due = meetings.filter(
    (meeting, place) => counts(meeting) && ((from <= place && place <= to) || !attended.has(meeting)),
  ).length
  const telling = due >= times || (year !== "" && on >= `${year}-12-31`)
  if (!telling || (due - absences.length) * whole >= due * parts) return []
  return [{ absences, notes: [{ code: "share", data: { due, unrecorded: due - places.length } }] }]
}

/** The groups of absences that break a rule: runs, years, or the term. Those of two terms never add up. */
function breaches(rule: AbsenceRule, absences: readonly Absence[], context: RuleContext): Breach[] {
  const { window, times, categories } = rule
  const inWindow = ({ date }: HeldMeeting): boolean => window !== "term" || date >= context.termFrom
  const concerns = (meeting: HeldMeeting): boolean => categories.includes(meeting.category) && inWindow(meeting)
  const counted = absences.filter(
    ({ kind, category, meeting }) =>
      COUNTED[rule.counts].includes(kind) && categories.includes(category) && inWindow(meeting),
  )
  const periods = runsOf(
    counted,
    ({ meeting: a }, { meeting: b }) => differ(a.term, b.term) || (window === "year" && yearOf(a) !== yearOf(b)),
  )
  const groups = periods.flatMap((period): Breach[] =>
    window === "row" ? inARow(period, concerns, context) : [{ absences: period, notes: [] }],
  )
  return rule.attendedBelow
    ? groups.flatMap((group) => belowShare(group.absences, rule, concerns, context))
    : groups.filter((group) => group.absences.length >= times)
}

/** Somebody may sit in the congresses of a county and of its city. Each judges only its own meetings. */
function byCongress(own: readonly Attendance[]): (readonly Attendance[])[] {
  const levels = groupedBy(own, ({ meeting }) => meeting.level)
  return levels.size - Number(levels.has(undefined)) > 1 ? [...levels.values()] : [own]
}

function attendancesByPerson(meetings: readonly HeldMeeting[]): Map<string, Attendance[]> {
  const byPerson = new Map<string, Attendance[]>()
  for (const [place, meeting] of meetings.entries())
    for (const record of meeting.records) {
      const own = byPerson.get(record.person) ?? []
      const earlier = own.at(-1)?.place === place ? (own.pop()?.records ?? []) : []
      own.push({ place, meeting, records: [...earlier, record] })
      byPerson.set(record.person, own)
    }
  return byPerson
}

/** The first day of a term of five years that ends on this ISO day. */
export const fiveYearsBefore = (on: string): string => `${Number(on.slice(0, 4)) - 5}${on.slice(4)}`

function proposalOf(ruleSet: AbsenceRuleSet, rule: AbsenceRule, breach: Breach, { on, termFrom }: RuleContext) {
  const attendances = [...new Set(breach.absences.flatMap(({ evidence }) => evidence))].sort(
    (a, b) => a.place - b.place,
  )
  const evidence = attendances.flatMap(({ records }) => records)
  const notes = [...breach.notes]
  const joined = attendances.filter(({ records }) => records.length > 1).map(({ meeting }) => meeting.name)
  if (joined.length > 0) notes.push({ code: "oneMeeting", data: { meetings: { list: joined } } })
  const termKnown = termFrom !== fiveYearsBefore(on) || attendances.every(({ meeting }) => meeting.term !== undefined)
  if (rule.window === "term" && !termKnown) notes.push({ code: "termAssumed", data: { from: termFrom } })
  const last = evidence.at(-1)
  // Meetings without a day share one date.
  const until = last?.assumed?.includes("yearOnly") ? `${last.date} ${attendances.at(-1)?.meeting.ordinal}` : last?.date
  return { key: `${ruleSet.id}.${rule.id} ${until}`, ruleSet, rule, evidence, notes }
}

/**
 * What the rule sets propose from the records up to the ISO day `on`. With `termFrom`, earlier records do not count at all;
 * without it, a term is the last five years. Everybody's records tell which meetings were held, so pass all of them.
 */
export function proposeFor(
  all: readonly AttendanceRecord[],
  sets: readonly AbsenceRuleSet[],
  on: string,
  termFrom = "",
): AbsenceProposal[] {
  const records = all.filter(({ date }) => termFrom <= date && date <= on)
  const meetings = meetingsHeld(records)
  const attended = new Set(meetings.filter((meeting) => meeting.records.some(hasCome)))
  const byPerson = attendancesByPerson(meetings)
  const proposals: AbsenceProposal[] = []
  for (const person of new Set(records.map((record) => record.person)))
    for (const own of byCongress(byPerson.get(person) ?? [])) {
      const context = { on, termFrom: termFrom || fiveYearsBefore(on), meetings, attended, own }
      for (const ruleSet of sets) {
        const absences = absencesUnder(ruleSet, own, context.termFrom)
        for (const rule of ruleSet.rules)
          for (const breach of breaches(rule, absences, context))
            proposals.push({ person, ...proposalOf(ruleSet, rule, breach, context) })
      }
    }
  return proposals
}

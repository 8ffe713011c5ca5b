import { groupedBy } from "@/lib/kernel/grouped"
import { askedLate, isListedReason } from "@/lib/presence/rules/leave-rules"
import type { AbsenceProposal, AttendanceRecord, Occasion } from "../schema/record"
import type { AbsenceRule, AbsenceRuleSet } from "../schema/rule-set"

/** An absence as a rule set sees it. `place`: where its last record stands among the person's. */
type Absence = {
  readonly place: number
  readonly date: string
  readonly category: Occasion
  readonly kind: "unapproved" | "medical" | "leave"
  readonly evidence: readonly AttendanceRecord[]
}
type Period = { readonly on: string; readonly termFrom: string }

const COUNTED = {
  unapproved: ["unapproved"],
  approved: ["medical", "leave"],
  nonMedical: ["leave"],
  any: ["unapproved", "medical", "leave"],
} as const
/** Meetings that lie further apart (milliseconds) belong to different sessions. */
const SESSION_GAP = 14 * 86_400_000

const byDate = (a: { date: string }, b: { date: string }): number => (a.date < b.date ? -1 : Number(a.date > b.date))
const yearOf = ({ date }: { date: string }): string => date.slice(0, 4)

function kindOf({ approved, reason, askedOn, date }: AttendanceRecord, set: AbsenceRuleSet): Absence["kind"] {
  const late = set.leaveDays !== undefined && askedOn !== "" && askedLate(askedOn, date, set.leaveDays)
  if (!approved || late || !isListedReason(reason, set.validReasons)) return "unapproved"
  return isListedReason(reason, set.medicalReasons) ? "medical" : "leave"
}

/** Splits a list where two neighbours are `apart`. */
function runsOf(absences: readonly Absence[], apart: (before: Absence, next: Absence) => boolean): Absence[][] {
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
  return runsOf(unapproved, (a, b) => Date.parse(b.date) - Date.parse(a.date) > SESSION_GAP).flatMap(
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

/** `notable`: the records in which the person was not simply present, each with its place. */
function absencesUnder(
  set: AbsenceRuleSet,
  notable: readonly (readonly [number, AttendanceRecord])[],
  { termFrom }: Period,
): Absence[] {
  const absences: Absence[] = []
  const slips = new Map<string, AttendanceRecord[]>()
  for (const [place, record] of notable) {
    const { date, category, standing } = record
    if (standing === "leave" || standing === "absent")
      absences.push({ place, date, category, kind: kindOf(record, set), evidence: [record] })
    else if (set.lateAsAbsence !== undefined && !record.approved) {
      const key = `${category} ${date >= termFrom}`
      const evidence = [...(slips.get(key) ?? []), record]
      const full = evidence.length === set.lateAsAbsence
      if (full) absences.push({ place, date, category, kind: "unapproved", evidence })
      slips.set(key, full ? [] : evidence)
    }
  }
  return set.asSessionAbsence.length === 0
    ? absences
    : [...absences, ...sessionAbsences(absences, set)].sort((a, b) => a.place - b.place)
}

/** The groups of absences that break a rule: runs, years, or the term. */
function breaches(
  rule: AbsenceRule,
  absences: readonly Absence[],
  records: readonly AttendanceRecord[],
  { on, termFrom }: Period,
): Absence[][] {
  const { window, times, attendedBelow } = rule
  const concerns = ({ category, date }: Absence | AttendanceRecord): boolean =>
    rule.categories.includes(category) && (window !== "term" || date >= termFrom)
  const kinds: readonly string[] = COUNTED[rule.counts]
  const counted = absences.filter((absence) => kinds.includes(absence.kind) && concerns(absence))
  const groups = runsOf(counted, (a, b) =>
    window === "row"
      ? records.slice(a.place + 1, b.place).some(concerns)
      : window === "year" && yearOf(a) !== yearOf(b),
  )
  if (!attendedBelow) return groups.filter((group) => group.length >= times)
  const relevant = records.filter(concerns)
  return groups.filter((group) => {
    const year = window === "year" && group[0] ? yearOf(group[0]) : ""
    const due = relevant.filter(({ date }) => date.startsWith(year)).length
    const telling = due >= times || (year !== "" && on >= `${year}-12-31`)
    return telling && (due - group.length) * attendedBelow[1] < due * attendedBelow[0]
  })
}

/** The first day of a term of five years that ends on this ISO day. */
export const fiveYearsBefore = (on: string): string => `${Number(on.slice(0, 4)) - 5}${on.slice(4)}`

/**
 * What the rule sets propose from the records up to the ISO day `on` (handbook §3.8). With `termFrom`, earlier records do not
 * count at all; without it, a term is the last five years. Only meetings for which a person has a record count as theirs.
 */
export function proposeFor(
  all: readonly AttendanceRecord[],
  sets: readonly AbsenceRuleSet[],
  on: string,
  termFrom = "",
): AbsenceProposal[] {
  const period = { on, termFrom: termFrom || fiveYearsBefore(on) }
  const proposals: AbsenceProposal[] = []
  for (const [person, records] of groupedBy(
    all.filter(({ date }) => termFrom <= date && date <= on),
    (record) => record.person,
  )) {
    const notable = [...records.sort(byDate).entries()].filter(([, { standing }]) => standing !== "present")
    for (const ruleSet of sets) {
      const absences = absencesUnder(ruleSet, notable, period)
      for (const rule of ruleSet.rules)
        for (const group of breaches(rule, absences, records, period)) {
          const evidence = [...new Set(group.flatMap((absence) => absence.evidence))].sort(byDate)
          proposals.push({ key: `${ruleSet.id}.${rule.id} ${evidence.at(-1)?.date}`, person, ruleSet, rule, evidence })
        }
    }
  }
  return proposals
}

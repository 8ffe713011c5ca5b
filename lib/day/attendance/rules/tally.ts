import type { Say } from "next-intl"
import { groupedBy } from "@/lib/kernel/grouped"
import type { HeadFigures, HeadTally } from "../schema/head-count"
import type { DayStanding, LogEntry, Roll, RollPerson } from "../schema/register"
import { dayStanding, type Movements, minutesLate, NO_MOVEMENTS, replay } from "./fold"
import { judgeQuorum } from "./quorum"

/** A person with where they stand. `late` is in minutes. */
export type RollLine = {
  readonly person: RollPerson
  readonly moves: Movements
  readonly standing: DayStanding
  readonly late: number
}

/** The four states that are counted and drawn. */
export const WHEREABOUTS = {
  present: "inside",
  late: "inside",
  out: "out",
  leftEarly: "out",
  excused: "excused",
  represented: "excused",
  awaited: "missing",
  absent: "missing",
} as const satisfies Record<DayStanding, string>
export type Whereabouts = (typeof WHEREABOUTS)[DayStanding]

/** Everybody of the roll, in its order, with their standing. */
export function rollLines(roll: Roll, entries: readonly LogEntry[]): RollLine[] {
  const all = replay(entries, roll.endedAt)
  return roll.people.map((person) => {
    const moves = all.get(person.id) ?? NO_MOVEMENTS
    const { due } = person
    // A head count does not make somebody absent who comes for a later item, and they may go when it is over.
    const times = due
      ? { ...roll, startsAt: due.from, endedAt: roll.endedAt && Math.min(roll.endedAt, due.to), counted: false }
      : roll
    return { person, moves, standing: dayStanding(person.away, moves, times), late: minutesLate(moves, times) }
  })
}

export const linesAt = (lines: readonly RollLine[], where: Whereabouts): RollLine[] =>
  lines.filter(({ standing }) => WHEREABOUTS[standing] === where)

/** Counts these people. Members who are `due` but not among the lines are missing. */
export function headTally(lines: readonly RollLine[], due = lines.length): HeadTally {
  const inside = linesAt(lines, "inside").length
  const out = linesAt(lines, "out").length
  const excused = linesAt(lines, "excused").length
  const late = lines.filter((line) => line.late > 0).length
  return { due, came: inside + out, excused, missing: Math.max(0, due - inside - out - excused), late, out, inside }
}

export const memberLines = (lines: readonly RollLine[]): RollLine[] => lines.filter(({ person }) => person.member)

/** The lines by delegation, in the order of the event. People without one come last, under "". */
export function linesByGroup({ groups }: Roll, lines: readonly RollLine[]): [name: string, lines: RollLine[]][] {
  const found = groupedBy(lines, ({ person }) => person.group)
  return [...new Set([...groups, ""])].flatMap((name): [string, RollLine[]][] => {
    const own = found.get(name)
    return own ? [[name, own]] : []
  })
}

/** Those without a check-in, by group. Those on leave stand apart at the end, so that they are not ticked with their delegation. */
export const unsignedOf = (roll: Roll, lines: readonly RollLine[]): RollLine[] =>
  linesByGroup(
    roll,
    lines.filter(({ moves }) => !moves.arrived),
  )
    .flatMap(([, own]) => own)
    .sort((a, b) => Number(Boolean(a.person.away)) - Number(Boolean(b.person.away)))

/** The figures of this moment, of members only. */
export function headFigures(roll: Roll, lines: readonly RollLine[], purpose: HeadFigures["purpose"]): HeadFigures {
  const members = memberLines(lines)
  const ids = (where: Whereabouts) => linesAt(members, where).map(({ person }) => person.id)
  return {
    purpose,
    quorum: roll.quorum,
    tally: headTally(members, roll.inOffice),
    groups: linesByGroup(roll, members).map(([name, own]) => ({ name, tally: headTally(own) })),
    excused: ids("excused"),
    missing: ids("missing"),
    out: ids("out"),
  }
}

/** A quorum is made by those in the room: whoever has left again does not count. Null for a meeting without one. */
export const quorumIn = ({ quorum, tally }: Pick<HeadFigures, "quorum" | "tally">) =>
  quorum && judgeQuorum(quorum.share, tally.due, tally.inside)

/** The sentence that the chair reads. When those in the room are too few, it also says how many have left. */
export function chairSentence(figures: HeadFigures, t: Say<"attendance">): string {
  const { purpose, tally } = figures
  const judged = quorumIn(figures)
  const left = purpose === "opening" && judged?.met === false && tally.out > 0 ? t("sentence.left", tally) : ""
  const verdict = t("sentence.verdict", { met: judged ? String(judged.met) : "none", short: judged?.missing ?? 0 })
  const who = t(`sentence.who.${figures.quorum?.body ?? "none"}`)
  if (purpose === "opening" && tally.came === 0) return t("sentence.nobodyYet", { ...tally, who })
  return t(`sentence.${purpose}`, { ...tally, who, verdict: left + verdict })
}

/** First arrivals in each of the `minutes` that end with the newest one. `from`: the first of them, in minutes since the epoch. */
export function arrivalsPerMinute(lines: readonly RollLine[], minutes: number): { from: number; counts: number[] } {
  const times = lines.flatMap(({ moves: { arrived } }) =>
    arrived && arrived.way !== "paper" && arrived.way !== "correction" ? Math.floor(arrived.at / 60_000) : [],
  )
  const from = Math.max(minutes, ...times) - minutes + 1
  const byMinute = groupedBy(times, (time) => time - from)
  return { from, counts: Array.from({ length: minutes }, (_, at) => byMinute.get(at)?.length ?? 0) }
}

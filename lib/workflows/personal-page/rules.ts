import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { PersonLine } from "@/lib/core/contracts/person-lines"
import { familyOf } from "@/lib/core/meetings/rules/tree"
import { numbered } from "@/lib/kernel/listed"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { PublishedNow } from "@/lib/session/itineraries/schema/published-now"

export type NounLine = PersonLine & { readonly noun: string }

/** The lines by which a page shows these arrangements. One about a meeting with parts stands with the first that the person attends. */
export function linesOfArrangements(
  all: readonly (Arrangement & { readonly noun: string })[],
  { plan, meetings }: Pick<PublishedNow, "plan" | "meetings">,
): NounLine[] {
  const firstPartOf = (id: string): string => {
    const family = familyOf(plan?.meetings ?? [], id)
    return meetings.find(({ meetingId, away }) => !away && family.has(meetingId))?.meetingId ?? id
  }
  return all.flatMap(({ line, noun }) =>
    line ? { ...line, noun, meetingId: line.meetingId && firstPartOf(line.meetingId) } : [],
  )
}

type Placed = Pick<PersonLine, "at" | "section" | "urgency">

const RANKS = { now: 0, late: 1, planned: 2 } as const

/** Whatever cannot wait is something to do, unless it can stand as what comes next. */
export const isToDo = ({ section, urgency }: Placed): boolean =>
  section === "toDo" || (urgency === "now" && section !== "next")

/** What the person has to do: what cannot wait, then what is late, then the rest by time. */
export function toDoOf<Line extends Placed>(lines: readonly Line[]): Line[] {
  const timeOf = ({ at }: Line): number => at ?? Number.MAX_SAFE_INTEGER
  return lines.filter(isToDo).sort((a, b) => RANKS[a.urgency] - RANKS[b.urgency] || timeOf(a) - timeOf(b))
}

/** A meeting, a meal or a trip that is not over. `at`: its beginning, in minutes since the epoch. */
export type Timed = {
  readonly at: number
  /** Its claim to be what comes next. `pressing`: a car is about to leave. `excused`: the person need not come. `none`: a meal. */
  readonly claim: "pressing" | "usual" | "excused" | "none"
}

/** What comes next. Of things that begin together, the one that is listed first. */
export function findNext<Item extends Timed>(items: readonly Item[]): Item | undefined {
  const sorted = items.toSorted((a, b) => a.at - b.at)
  const first = (wanted: Timed["claim"]): Item | undefined => sorted.find(({ claim }) => claim === wanted)
  return first("pressing") ?? first("usual") ?? first("excused")
}

/** The meeting that would come first if the person were not excused from it. What is pressing still goes before it. */
export function findLeadingAbsence<Item extends Timed>(items: readonly Item[]): Item | undefined {
  const next = findNext(items)
  const excused = findNext(items.filter(({ claim }) => claim === "excused"))
  if (!next || !excused || next.claim === "pressing") return undefined
  return next === excused || excused.at < next.at ? excused : undefined
}

/** For so many minutes after its start, an open session is still shown as next, for those who are late. */
const LATECOMERS = 15

/** A session of the same day that is not over. `at`: its start, in minutes since the epoch. */
type OtherSession = { readonly at: number; readonly isOpen: boolean }

/**
 * Whether an open session that starts `at` can be what comes next. Once it has begun it gives way to the rest of its day, so
 * that an all-day exhibition hides neither a talk nor a seat.
 */
export function mayOpenSessionLead(at: number, others: readonly OtherSession[], now: number): boolean {
  if (at > now) return true
  if (others.some((other) => other.at <= now && (!other.isOpen || other.at > at))) return false
  return now < at + LATECOMERS || others.every((other) => other.at <= now)
}

/** So many minutes before a session, somebody at a meal or a break wants to know where to go. */
const TIME_TO_GO = 30

/** Whether a meal, a break or a registration that began `at` gives way to a session that is about to begin. */
export const isPauseEnding = (at: number, others: readonly OtherSession[], now: number): boolean =>
  at + LATECOMERS <= now && others.some((other) => other.at > now && other.at <= now + TIME_TO_GO)

/** The numbered titles of an agenda. Somebody who is called for some items reads only those. */
export function agendaFor({ agenda, calls }: SnapshotMeeting, participationId: string): string[] {
  const call = calls?.find((each) => each.participationId === participationId)
  return numbered(agenda.map(({ title }) => title)).filter((_, at) => !call || call.agendaItems.includes(at + 1))
}

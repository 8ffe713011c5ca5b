import { sessionIn } from "@/lib/core/events/rules/next-session"
import { lawOrigin, lawTopicOf } from "../data/law"
import type { Alike, Line, LineState, Made, StandingLine } from "../schema"
import { periodAround, periodOfLine, yearOfDay } from "./periods"
import { TO_BE_CHOSEN, topicIn } from "./topics"

/** A meeting or a session. `name` is its title, whoever reads. */
export type EventFact = Made & {
  readonly name: string
  readonly isSession: boolean
  readonly bodyId: string
  readonly bodyKind: string
  readonly lastDay: string
  readonly agenda: readonly string[]
}

export type Happenings = {
  readonly today: string
  readonly events: readonly EventFact[]
  readonly rounds: readonly (Made & { readonly name: string })[]
  /** Oldest first. */
  readonly items: readonly (Made & { readonly lineId: string })[]
}

const isLive = ({ state }: Made): boolean => state !== "calledOff"
const distance = (a: string, b: string): number => Math.abs(Date.parse(a) - Date.parse(b))

/** A meeting that was planned for a day or a week may have been called for any day of that month. */
function isNear({ span, day }: Line, other: string): boolean {
  const within = ({ from, until }: { from: string; until: string }): boolean => from <= other && other <= until
  return within(periodAround(span, day)) || within(periodAround("month", day))
}

function fits(line: Line, event: EventFact): boolean {
  const sameBody = line.bodyId !== "" && line.bodyId === event.bodyId
  if (line.kind === "meeting") return isNear(line, event.day) && (sameBody || event.name === line.title)
  const isLawful = line.origin === lawOrigin("session") && sessionIn(event.name) !== null
  return (
    line.kind === "session" &&
    event.isSession &&
    yearOfDay(event.day) === line.year &&
    (sameBody || isLawful || event.name === line.title)
  )
}

/** Gives each line the meeting or round that it was made into, or else the nearest that fits. Each of those settles one line. */
function pairs(lines: readonly Line[], { events, rounds }: Happenings): Map<string, Made> {
  const paired = new Map<string, Made>()
  const taken = new Set<string>()
  const own = (line: Line): Made[] =>
    [...events, ...rounds].filter(({ id }) => id === line.madeEventId || id === line.madeRoundId)
  const fitting = (line: Line): Made[] =>
    line.kind === "round"
      ? rounds.filter(({ name, day }) => name === line.title && isNear(line, day))
      : events.filter((event) => fits(line, event))
  const steps = [(line: Line) => own(line).filter(isLive), (line: Line) => fitting(line).filter(isLive), own]
  for (const candidatesOf of steps) {
    const candidates = lines
      .flatMap((line) => candidatesOf(line).map((made) => ({ line, made, apart: distance(line.day, made.day) })))
      .sort((a, b) => a.apart - b.apart)
    for (const { line, made } of candidates) {
      if (paired.has(line.id) || taken.has(made.id)) continue
      paired.set(line.id, made)
      taken.add(made.id)
    }
  }
  return paired
}

/** Whether a topic is the business of the body that meets. */
function isCompetent({ bodyId, origin }: Line, event: EventFact): boolean {
  const law = lawTopicOf(origin)
  return (
    bodyId === "" || event.bodyId === bodyId || (law !== undefined && "orBody" in law && law.orBody === event.bodyKind)
  )
}

/**
 * The meeting of the year that has a topic on its agenda, plainly or by the clerk's word; one that has been held goes first. `alike`: the
 * meetings of any body that the reader sees and that may have it.
 */
function meetingOfTopic(line: Line, events: readonly EventFact[]): { found?: Made; alike: Alike[] } {
  const { year, madeEventId, notEventIds } = line
  const near = events
    .filter((event) => isLive(event) && yearOfDay(event.day) === year)
    .map((event) => ({ ...event, ...topicIn(line, event.agenda) }))
    .filter(({ alike }) => alike.length > 0)
  const counted = near.filter(
    (event) =>
      event.id === madeEventId || (event.isPlain && isCompetent(line, event) && !notEventIds.includes(event.id)),
  )
  return {
    found: counted.find(({ state }) => state === "done") ?? counted[0],
    alike: near.filter(({ href }) => href !== "").map(({ id, title, alike: items }) => ({ id, title, items })),
  }
}

const shown = ({ id, what, title, href, day, state, announced, toClose }: Made): Made => ({
  id,
  what,
  title,
  href,
  day,
  state,
  announced,
  toClose,
})

function stateOf(line: Line, made: Made | null, until: string, today: string): LineState {
  if (line.doneOn !== "" || made?.state === "done") return "done"
  if (made?.state === "calledOff") return "calledOff"
  if (until < today) return "overdue"
  return made ? "arranged" : "planned"
}

/** The lines of a year, each ticked off by what really happened. A point that has lines, and no follow-up item, is done when all of them are. */
export function standingLines(lines: readonly Line[], happenings: Happenings): StandingLine[] {
  const { today, events, items } = happenings
  const paired = pairs(
    lines.filter(({ kind }) => kind !== "topic"),
    happenings,
  )
  const alone = lines.map((line): StandingLine => {
    const followed = items.filter(({ lineId }) => lineId === line.id)
    const topic = line.kind === "topic" ? meetingOfTopic(line, events) : undefined
    const found = followed.find(isLive) ?? paired.get(line.id) ?? topic?.found ?? followed[0]
    const made = found ? shown(found) : null
    const hasMoved = made !== null && made.what !== "item" && isLive(made) && yearOfDay(made.day) === line.year
    const shownDay = hasMoved ? made.day : line.day
    const lastDay = events.find(({ id }) => id === made?.id)?.lastDay
    const state = stateOf(line, made, lastDay ?? periodOfLine({ ...line, shownDay }).until, today)
    const title = state === "done" ? line.title.replace(TO_BE_CHOSEN, "") : line.title
    const alike = topic && state !== "done" && !(made && isLive(made)) ? topic.alike : []
    return { ...line, title, made, alike, shownDay, state, parts: { all: 0, done: 0 } }
  })
  return alone.map((line) => {
    const below = alone.filter(({ parentId }) => parentId === line.id)
    const parts = { all: below.length, done: below.filter(({ state }) => state === "done").length }
    const isFinished = parts.all > 0 && parts.done === parts.all && line.made === null
    return { ...line, parts, state: isFinished ? "done" : line.state }
  })
}

/** Whether a line is still to become something. */
export const isUnmade = ({ state, made }: StandingLine): boolean => state !== "done" && (made === null || !isLive(made))

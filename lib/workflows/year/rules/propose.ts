import type { Say } from "next-intl"
import type { BodyKind } from "@/lib/core/directory/schema/body"
import { sessionIn } from "@/lib/core/events/rules/next-session"
import { ordinalOf, withOrdinal } from "@/lib/core/events/rules/series"
import { isCongressOffice } from "@/lib/kernel/office-profile"
import { dayAfter, daysBetween } from "@/lib/kernel/when/days"
import { monthsAfter } from "@/lib/kernel/when/period"
import { isMidTerm, LAW_TOPICS, lawOrigin } from "../data/law"
import { type Line, lineFields, type Proposal, type Rhythm, type StandingLine, YEAR_LIMITS } from "../schema"
import { dayIn, monthOfDay, yearOfDay } from "./periods"
import { fittingDay, monthsOf } from "./rhythm"
import type { EventFact } from "./standing"

/** `hours`: the clock times of its last meeting. */
export type PlannedBody = {
  readonly id: string
  readonly name: string
  readonly kind: BodyKind
  readonly rhythm: Rhythm
  readonly hours?: { readonly from: string; readonly to: string }
}

export type ProposalContext = {
  readonly year: number
  readonly today: string
  readonly bodies: readonly PlannedBody[]
  /** The lines that the year has, and those of the year before. */
  readonly lines: readonly StandingLine[]
  readonly lastLines: readonly Line[]
  /** Those of this year and the two beside it that the reader may see, oldest first. */
  readonly events: readonly EventFact[]
  /** Last year's rounds, as they fall in this one. */
  readonly rounds: readonly {
    readonly id: string
    readonly title: string
    readonly fromDay: string
    readonly untilDay: string
  }[]
  readonly works: (day: string) => boolean
  readonly t: Say<"year">
}

const SESSION_DAYS = 3
const lengthOf = (from: string, until: string): number => Math.min(YEAR_LIMITS.days, daysBetween(from, until) + 1)
const yearLater = (text: string): string => text.replace(/(?<!\d)20\d\d(?!\d)/g, (year) => String(Number(year) + 1))

type Given = Pick<Proposal, "kind" | "span" | "day" | "title" | "source" | "origin"> & Partial<Proposal>
const proposal = ({ title, ...given }: Given): Proposal => ({
  ...given,
  ...lineFields.parse({ ...given, title: title.slice(0, YEAR_LIMITS.title) }),
})

/** The meetings and sessions that the year has already, and that no line stands for. */
const fromCalendar = ({ year, events, lines }: ProposalContext): Proposal[] =>
  events
    .filter(
      ({ day, state, isSession, bodyId }) =>
        yearOfDay(day) === year && state !== "calledOff" && (isSession || bodyId !== ""),
    )
    .filter(({ id }) => !lines.some(({ kind, made }) => kind !== "topic" && made?.id === id))
    .map(({ id, name: title, day, lastDay, isSession, bodyId }) =>
      proposal({
        kind: isSession ? "session" : "meeting",
        span: "day",
        day,
        days: lengthOf(day, lastDay),
        title,
        bodyId,
        source: "calendar",
        origin: `event ${id}`,
        madeEventId: id,
      }),
    )

/** A congress meets once a year at least (地方组织法, art. 14): a year after its last session, or else in January. One that is put into next year is not proposed again. */
function yearlySession(
  context: ProposalContext,
  known: readonly Pick<Line, "kind" | "title" | "bodyId" | "origin">[],
): Proposal[] {
  const { year, today, bodies, events, works, t } = context
  const congress = bodies.find(({ kind }) => kind === "congress")
  const isOfCongress = (title: string, bodyId: string): boolean => sessionIn(title) !== null || bodyId === congress?.id
  if (known.some(({ kind, title, bodyId }) => kind === "session" && isOfCongress(title, bodyId))) return []
  const last = events
    .filter(({ isSession, name, bodyId, day }) => isSession && yearOfDay(day) < year && isOfCongress(name, bodyId))
    .at(-1)
  const days = last ? lengthOf(last.day, last.lastDay) : SESSION_DAYS
  const usual = last ? monthsAfter(last.day, 12) : dayIn(year, 1, 12)
  // Its notice takes a month, and a week is left to write it.
  const soonest = dayAfter(monthsAfter(today, 1), 7)
  const wanted = usual < soonest && yearOfDay(soonest) === year ? soonest : usual
  const isFree = (first: string): boolean => Array.from({ length: days }, (_, at) => dayAfter(first, at)).every(works)
  const title = last ? withOrdinal(yearLater(last.name), (ordinalOf(last.name) ?? 0) + 1) : t("law.session.title")
  if (last && events.some(({ name, state }) => name === title && name !== last.name && state !== "calledOff")) return []
  const day = fittingDay(wanted, isFree)
  const bodyId = congress?.id ?? ""
  return [
    proposal({
      kind: "session",
      span: "day",
      day,
      days,
      to: "17:00",
      title,
      bodyId,
      source: "law",
      origin: lawOrigin("session"),
    }),
  ]
}

/** One meeting for each month of a body's rhythm that has none and is not past, on a working day that no other line has. */
function fromRhythms(
  { year, today, bodies, works, t }: ProposalContext,
  known: readonly Pick<Line, "kind" | "span" | "day" | "days" | "bodyId">[],
): Proposal[] {
  const sittings = known.filter(({ kind }) => kind === "meeting" || kind === "session")
  const busy = new Set(
    sittings
      .filter(({ span }) => span === "day")
      .flatMap(({ day, days }) => Array.from({ length: days }, (_, at) => dayAfter(day, at))),
  )
  return bodies.flatMap(({ id: bodyId, name, rhythm, hours }) =>
    monthsOf(rhythm).flatMap((month) => {
      if (sittings.some((line) => line.bodyId === bodyId && monthOfDay(line.day) === month)) return []
      const day = fittingDay(dayIn(year, month, rhythm.date), (own) => own >= today && works(own) && !busy.has(own))
      if (day < today) return []
      busy.add(day)
      const title = /会议$|meeting$/i.test(name) ? name : t("meetingOf", { body: name })
      return [
        proposal({
          ...hours,
          kind: "meeting",
          span: "day",
          day,
          title,
          bodyId,
          source: "rhythm",
          origin: `rhythm ${bodyId} ${month}`,
        }),
      ]
    }),
  )
}

/** Each topic that the law asks for, in the month of the body's meeting that lies nearest to its usual one. */
function fromLaw(
  { year, bodies, t }: ProposalContext,
  known: readonly Pick<Line, "kind" | "day" | "bodyId">[],
): Proposal[] {
  return LAW_TOPICS.filter(({ key }) => key !== "fiveYears" || isMidTerm(year)).map(
    ({ key, body, month, from, until }) => {
      const bodyId = bodies.find(({ kind }) => kind === body)?.id ?? ""
      const [nearest = month] = known
        .filter((line) => bodyId !== "" && line.bodyId === bodyId && line.kind !== "topic")
        .map(({ day }) => monthOfDay(day))
        .filter((own) => from <= own && own <= until)
        .sort((a, b) => Math.abs(a - month) - Math.abs(b - month))
      const title = t(`law.${key}.title`)
      return proposal({
        kind: "topic",
        span: "month",
        day: dayIn(year, nearest),
        title,
        bodyId,
        source: "law",
        origin: lawOrigin(key),
      })
    },
  )
}

/** What was written by hand last year and what no rhythm or law brings back, and last year's rounds. */
function fromLastYear({ lastLines, rounds, bodies, lines, works }: ProposalContext): Proposal[] {
  const comesBack = ({ kind, bodyId, origin }: Line): boolean =>
    (origin !== null && !origin.startsWith("last ")) ||
    bodies.some(
      (body) => body.id === bodyId && ((kind === "meeting" && body.rhythm.everyMonths > 0) || kind === "session"),
    )
  const again = lastLines
    .filter((line) => !comesBack(line))
    .map((line) => {
      const later = monthsAfter(line.day, 12)
      return proposal({
        ...lineFields.parse(line),
        day: line.span === "day" ? fittingDay(later, works) : later,
        title: yearLater(line.title),
        bodyId: bodies.some(({ id }) => id === line.bodyId) ? line.bodyId : "",
        source: "lastYear",
        origin: `last ${line.id}`,
        parentOrigin: line.parentId ? `last ${line.parentId}` : undefined,
      })
    })
  const ofRounds = rounds.map(({ id, title, fromDay: day, untilDay }) =>
    proposal({
      kind: "round",
      span: "day",
      day,
      days: lengthOf(day, untilDay),
      title,
      source: "lastYear",
      origin: `round ${id}`,
    }),
  )
  const isIn = (others: readonly Pick<Line, "title" | "day">[], { title, day }: Proposal): boolean =>
    others.some((other) => other.title === title && monthOfDay(other.day) === monthOfDay(day))
  const fresh = again.filter(({ kind, title }) => kind !== "round" || !ofRounds.some((round) => round.title === title))
  return [...fresh, ...ofRounds].filter((line) => !isIn(lines, line))
}

/** What the year's plan lacks, by day: from the calendar, the law, the bodies' rhythms and last year. Asked again, it proposes nothing twice. */
export function proposeYear(context: ProposalContext): Proposal[] {
  const present = context.lines.map((line) => ({ ...line, day: line.shownDay }))
  const proposed = fromCalendar(context)
  if (isCongressOffice()) proposed.push(...yearlySession(context, [...present, ...proposed]))
  proposed.push(...fromLastYear(context))
  proposed.push(...fromRhythms(context, [...present, ...proposed]))
  if (isCongressOffice()) proposed.push(...fromLaw(context, [...present, ...proposed]))
  return proposed
    .filter(({ origin }) => !present.some((line) => line.origin === origin))
    .sort((a, b) => a.day.localeCompare(b.day))
}

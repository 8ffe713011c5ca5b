import type { EventDay } from "@/lib/core/events/rules/event-days"
import type { Ask } from "@/lib/core/imports/rules/judge"
import { type Doubt, KEEP } from "@/lib/core/imports/schema/preview"
import { DECLINES, lettersOf, PERSONAL_DETAIL } from "@/lib/core/meetings/rules/sign-ups"
import type { Entry } from "@/lib/core/people/rules/import/entry"
import { SENT_AT } from "@/lib/core/people/rules/import/latest"
import { GUEST_HEADING } from "@/lib/core/people/rules/import/party"
import { compactText } from "@/lib/kernel/compact-text"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { GUEST_LIST_LIMITS, type Question } from "../../schema"
import { namesSessions } from "../answers"
import { spellingKey } from "../partners"
import { daysAskedIn, holdsTickets } from "./days"
import { hasLargeSet, hasSmallSet, holdsParties, proposeGroupUse } from "./party-column"

/** What a column that is no field of a person is read as. `day`: yes or no for the days in its heading. `party`: rows with one value sit together.
 * `host`: whose guest they are. `text`: kept as written. */
const USES = [
  "reply",
  "days",
  "day",
  "CHOICE",
  "YES_NO",
  "MEAL",
  "guests",
  "guestMeal",
  "party",
  "host",
  "text",
] as const
type Use = (typeof USES)[number] | "TEXT"

/** `texts`: its different values. `question`: the one that it answers, if the event has that already. `mealHeading`: of the hosts' column, for a `guestMeal`. */
export type AnswerColumn = {
  readonly heading: string
  readonly use: Use
  readonly texts: readonly string[]
  readonly question?: Question
  readonly mealHeading?: string
  /** Some of its values make no party, so it is also kept as text. */
  readonly isKept?: boolean
}

export type EventAsks = {
  readonly eventId: string
  readonly days: readonly EventDay[]
  readonly questions: readonly Question[]
  /** The titles and the texts for participants of its sessions. */
  readonly sessions: readonly string[]
  /** The headings of the columns that were found to hold replies. */
  readonly replyHeadings: ReadonlySet<string>
  /** The headings under which earlier files gave days. */
  readonly ticketHeadings: readonly string[]
  /** The headings under which earlier files gave parties. */
  readonly partyHeadings: readonly string[]
  readonly groupNames: readonly string[]
  /** The `spellingKey` of everybody on the list or in the file. */
  readonly names: ReadonlySet<string>
  /** The headings of an export's own columns, in every language. */
  readonly ownHeadings: Readonly<Record<"reply" | "days" | "guests" | "host", readonly string[]>>
}

export const ACCEPTS = /^(?:yes\b.*|y|x|true|1|attending|will attend|going|[✓✔√☑✅]\ufe0f?|是|参加|出席|报名)$/iu
const MEAL = /\b(?:main(?: course)?|entr[eé]e|starter|dessert|dish|menu|meal)\b|主菜|主食|套餐|餐品/i
const HOST_HEADING = /^(?:(?:guest|plus[ -]?one) of|随同何人)$/i
const OF_GUEST = /plus[ -]?one|\+ ?1\b|\b(?:guest|partner|spouse|companion)|同伴|随行|家属/i
const OF_SESSIONS = /workshop|session|track|stream|breakout|seminar|tour|class|论坛|工作坊|分会场|场次|线路|课程/i
/** Such a column may name a session, but not its audience. */
const NO_BOOKING =
  /speak|present|chair|moderat|title|interest|wait|note|comment|second choice|\btable\b|演讲|主持|题目|候补|备注|桌/i

/** Whether a heading is among the known ones, whatever its capitals and spaces. */
export const hasHeading = (known: readonly string[], heading: string): boolean =>
  known.some((other) => compactText(other) === compactText(heading))

/** The question that a column answers. One that another column of the file names exactly belongs to that column. */
const findQuestion = (heading: string, headings: readonly string[], { questions }: EventAsks): Question | undefined =>
  questions.find((known) => known.heading === heading) ??
  questions.find(({ label }) => label === heading) ??
  questions.find((known) => {
    const names = [known.heading, known.label]
    const first = headings.find((other) => hasHeading(names, other))
    return first === heading && !headings.some((other) => names.includes(other))
  })

/** How many cells have each text, by heading. A column without any text is there too. */
function tally(entries: readonly Entry[]): Map<string, Map<string, number>> {
  const columns = new Map<string, Map<string, number>>()
  for (const source of new Set(entries.map(({ row }) => row.source)))
    for (const { use, heading } of source.columns) if (use === KEEP && heading !== "") columns.set(heading, new Map())
  for (const { heading, text } of entries.flatMap(({ row }) => row.kept)) {
    const texts = columns.get(heading) ?? new Map<string, number>()
    columns.set(heading, texts.set(text, (texts.get(text) ?? 0) + 1))
  }
  return columns
}

function proposeUse(heading: string, counts: ReadonlyMap<string, number>, event: EventAsks): (typeof USES)[number] {
  const texts = [...counts.keys()]
  const cells = (fits: (text: string) => boolean): number =>
    texts.filter(fits).reduce((sum, text) => sum + (counts.get(text) ?? 0), 0)
  const all = cells(() => true)
  const [yes = 0, no = 0] = [ACCEPTS, DECLINES].map((words) => cells((text) => words.test(text)))
  if (daysAskedIn(heading, event.days).length > 0) return "day"
  if (hasHeading(event.ticketHeadings, heading) || holdsTickets(heading, texts, event.days)) return "days"
  if (MEAL.test(heading) && OF_GUEST.test(heading)) return "guestMeal"
  if (GUEST_HEADING.test(heading)) return "guests"
  if (event.replyHeadings.has(heading)) return "reply"
  if (all === 0 || SENT_AT.test(heading)) return "text"
  if (
    texts.every((text) => /^[\d.]+$/.test(text)) &&
    !OF_SESSIONS.test(heading) &&
    texts.some((text) => Number(text) > 1)
  )
    return "text"
  if (yes + no === all || (yes > 0 && (yes + no) * 2 > all)) return "YES_NO"
  if (NO_BOOKING.test(heading) || texts.length > GUEST_LIST_LIMITS.options * 4) return "text"
  if (MEAL.test(heading)) return "MEAL"
  const sessions = new Set(event.sessions.map(lettersOf))
  if (OF_SESSIONS.test(heading) || texts.some((text) => sessions.has(lettersOf(text)))) return "CHOICE"
  return all >= 4 && texts.length * 2 <= all && texts.length <= 12 && !PERSONAL_DETAIL.test(heading) ? "CHOICE" : "text"
}

const doubtAboutUse = ({ eventId }: EventAsks, heading: string, uses: readonly string[]): Doubt => ({
  key: `use:${eventId}:${fingerprint(heading)}`,
  code: "column_use",
  data: { heading },
  options: uses.map((id) => ({ id, label: { word: `guestList.uses.${id}` } })),
})

/** The heading of the column of groups, if it holds parties. That is asked if its groups are as small as families. */
export function askGroupsAreParties(entries: readonly Entry[], event: EventAsks, ask: Ask): string | undefined {
  const columns = [...new Set(entries.map(({ row }) => row.source))].flatMap((source) => source.columns)
  const heading = columns.find(({ use }) => use === "groupName")?.heading
  if (!heading) return undefined
  const cells = entries.flatMap(({ values }) => values.groupName || [])
  const wasParty = hasHeading(event.partyHeadings, heading)
  const proposed = wasParty ? "party" : proposeGroupUse(cells)
  if (!proposed) return undefined
  const areGroups = !wasParty && cells.some((name) => event.groupNames.includes(name))
  const doubt = { ...doubtAboutUse(event, heading, ["group", "party"]), assumed: areGroups ? "group" : proposed }
  return ask(doubt) === "party" ? heading : undefined
}

/** Whether most cells of a column name somebody else of the file, and whether most of those are named back, as couples are. */
function findNaming(entries: readonly Entry[], heading: string): "none" | "oneWay" | "mutual" {
  const pairs = entries.flatMap(({ row, values }) => {
    const text = row.kept.find((cell) => cell.heading === heading)?.text
    return text ? [{ own: spellingKey(values.name), named: spellingKey(text) }] : []
  })
  const names = new Set(entries.map(({ values }) => spellingKey(values.name)))
  const naming = pairs.filter(({ own, named }) => named !== own && names.has(named))
  const links = new Set(naming.map(({ own, named }) => `${own} ${named}`))
  if (naming.filter(({ own, named }) => links.has(`${named} ${own}`)).length * 2 > pairs.length) return "mutual"
  return naming.length * 2 > pairs.length ? "oneWay" : "none"
}

/** The use of each further column. One that answers a question of the event keeps that use, and the others are proposed. */
export function readColumns(entries: readonly Entry[], event: EventAsks, ask: Ask): AnswerColumn[] {
  let room = GUEST_LIST_LIMITS.questions - event.questions.length
  const tallied = tally(entries)
  const headings = [...tallied.keys()]
  const hasMeal = headings.some((heading) => MEAL.test(heading) && !OF_GUEST.test(heading))
  const columns = Array.from(tallied, ([heading, counts]): AnswerColumn => {
    const texts = [...counts.keys()]
    const question = findQuestion(heading, headings, event)
    const cells = entries.flatMap(({ row }) => row.kept.find((cell) => cell.heading === heading)?.text ?? [])
    // An earlier import may have taken parties for a choice.
    if (question?.kind === "CHOICE" && !question.isAsked && !namesSessions(question) && hasSmallSet(cells)) {
      const doubt = { ...doubtAboutUse(event, heading, ["CHOICE", "party"]), assumed: "CHOICE" }
      if (ask(doubt) === "party") return { heading, texts, use: "party", isKept: hasLargeSet(cells) }
    }
    if (question) return { heading, texts, question, use: question.kind === "MULTIPLE" ? "CHOICE" : question.kind }
    const own = (["reply", "days", "guests", "host"] as const).find((use) =>
      hasHeading(event.ownHeadings[use], heading),
    )
    const isParty =
      hasHeading(event.partyHeadings, heading) || (!event.replyHeadings.has(heading) && holdsParties(heading, cells))
    const naming = findNaming(entries, heading)
    const ofParty = isParty ? "party" : HOST_HEADING.test(heading) ? "host" : naming === "mutual" ? "guests" : null
    const found = own ?? ofParty ?? proposeUse(heading, counts, event)
    // In a list with no other meal, "Guest meal" is everybody's own.
    const proposed = found === "guestMeal" && !hasMeal ? "MEAL" : found
    const fitsQuestion = room > 0 && [heading, ...texts].every(({ length }) => length <= GUEST_LIST_LIMITS.label)
    const isQuestion = (use: string): boolean => use === "CHOICE" || use === "YES_NO" || use === "MEAL"
    const offered = USES.filter(
      (use) =>
        (use !== "day" || proposed === "day") && (use !== "guestMeal" || hasMeal) && (fitsQuestion || !isQuestion(use)),
    )
    const assumed = offered.includes(proposed) ? proposed : "text"
    const repeats =
      [...counts.values()].some((count) => count > 1) &&
      (texts.length <= GUEST_LIST_LIMITS.options || hasSmallSet(cells)) &&
      !SENT_AT.test(heading)
    if (texts.length === 0 || (assumed === "text" && !repeats && naming === "none"))
      return { heading, texts, use: assumed }
    const answer = ask({ ...doubtAboutUse(event, heading, offered), assumed })
    const use = offered.find((id) => id === answer) ?? assumed
    if (isQuestion(use)) room -= 1
    const isKept =
      use === "party" ? hasLargeSet(cells) : use === "host" && texts.some((text) => !event.names.has(spellingKey(text)))
    return { heading, texts, use, isKept }
  })
  return columns.map((column) => (column.use === "guestMeal" ? withMeal(column, columns) : column))
}

/** Joins a column of guests' dishes to the hosts' column of the same course, or else to their first. */
function withMeal(column: AnswerColumn, columns: readonly AnswerColumn[]): AnswerColumn {
  const courseOf = ({ heading }: AnswerColumn): string | undefined => MEAL.exec(heading)?.[0].toLowerCase()
  const meals = columns.filter(({ use }) => use === "MEAL")
  const meal = meals.find((other) => courseOf(other) === courseOf(column)) ?? meals[0]
  return meal ? { ...column, mealHeading: meal.heading, question: meal.question } : { ...column, use: "text" }
}

import { type Doubt, joinChosen, KEEP, type Option, splitChosen } from "@/lib/core/imports/schema/preview"
import { isOnline } from "@/lib/core/meetings/rules/places"
import { DECLINES, lettersOf } from "@/lib/core/meetings/rules/sign-ups"
import type { Entry } from "@/lib/core/people/rules/import/entry"
import { readGuests } from "@/lib/core/people/rules/import/party"
import { readRegistrationStates } from "@/lib/core/people/rules/import/registration-states"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { readsAsOnline } from "@/lib/kernel/joining/words"
import { oncePer } from "@/lib/kernel/recent"
import { saysNone } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { GUEST_LIST_LIMITS, NO, REPLIES, type Reply, YES } from "../../schema"
import { spellingKey } from "../partners"
import { ACCEPTS, type AnswerColumn, type EventAsks } from "./columns"
import { daysAskedIn, daysOfTicket } from "./days"
import { readMeals } from "./meals"

/** What one row says. What its file has no column for is undefined. `answers`: labels or texts, by heading. */
export type RowAnswers = {
  reply?: Reply
  attendsOnline?: boolean
  absentDays?: string[]
  guests?: string[]
  /** The value that they share with those who sit with them. */
  party?: string
  /** The name of the person whose guest they are. */
  host?: string
  /** The heading of the question whose yes has brought a guest. */
  guestAt?: string
  readonly answers: Record<string, string[]>
  /** The dishes of each of their guests, by the heading of their own. */
  guestMeals?: Record<string, string[]>[]
}

type Meaning = Pick<Doubt, "options" | "assumed" | "multiple">

const word =
  (group: string) =>
  (id: string): Option => ({ id, label: { word: `guestList.${group}.${id}` } })

const UNDECIDED =
  /^(?:no reply|pending|maybe|tb[acd]|not (?:sure|yet)|invited|(?:un|not )paid|awaiting.*|wait.*|未回复|待.*|未(?:支付|付款|缴费))$/i

const ONLINE = "online"
const isInPerson = (text: string): boolean => readsAsOnline(text) === false

/** Whether a yes is for online. Undefined if its column does not tell: beside those who come online, any other yes is for the room. */
function isOnlineReply(meant: string | undefined, text: string, column: AnswerColumn): boolean | undefined {
  return meant === ONLINE || (isInPerson(text) || namesOnline(column) ? false : undefined)
}
const namesOnline = oncePer(({ texts }: AnswerColumn) => texts.some(isOnline))

function replyMeaning(text: string): Meaning {
  const options = [...REPLIES.map(word("reply")), word("meanings")(ONLINE)]
  if (isOnline(text) || isInPerson(text)) return { options, assumed: isOnline(text) ? ONLINE : "COMING" }
  const { gone = [], unknown = [] } = readRegistrationStates("RSVP", [text, "yes"], []) ?? {}
  const isAway = gone.includes(text) || /[请病事公]假/u.test(text)
  const assumed = UNDECIDED.test(text) ? "NONE" : isAway ? "DECLINED" : unknown.includes(text) ? undefined : "COMING"
  return { options, assumed }
}

const WITH_GUEST =
  /^(?:yes\W*)?(?:\+ ?1|(?:with|plus|and) (?:a |my )?(?:one|guest|partner|spouse))\W*$|^(?:是|参加)?[，,]?携/i
const DOUBTFUL = /wait|cancel|maybe|\bif\b|\bbut\b|\bnot?\b.*\byes|\+|guest|partner|候补|取消/i

function yesMeaning(text: string): Meaning {
  const options = [YES, "withGuest", NO, "none"].map(word("meanings"))
  if (WITH_GUEST.test(text)) return { options, assumed: "withGuest" }
  if (UNDECIDED.test(text) || (saysNone(text) && yesOrNo(text) === null)) return { options, assumed: "none" }
  if (DOUBTFUL.test(text)) return { options }
  return { options, assumed: ACCEPTS.test(text) ? YES : DECLINES.test(text) ? NO : undefined }
}

/** A cell lists several choices if they are parted clearly, or if one of them also stands alone. */
function choicesIn(text: string, { texts, question, use }: AnswerColumn): string[] {
  const labels = question?.options.map(({ label }) => label) ?? []
  if (use === "MEAL" || use === "guestMeal" || labels.includes(text) || (question && question.kind !== "MULTIPLE"))
    return [text]
  const split = (cell: string, marks: RegExp): string[] =>
    cell
      .split(marks)
      .map((part) => part.trim())
      .filter(Boolean)
  return split(text, /[;；|\n]/).flatMap((cell) => {
    const parts = split(cell, /[,，、]/)
    return !labels.includes(cell) && parts.some((part) => part !== cell && [...texts, ...labels].includes(part))
      ? parts
      : [cell]
  })
}

const meansNone = (text: string): boolean =>
  saysNone(text) || /^(?:no|none|neither|not attending|不参加|无)$/i.test(text)

/** The options that a column's values can mean, each in its first spelling. */
function labelsOf(column: AnswerColumn, columns: readonly AnswerColumn[]): string[] {
  const known = column.question?.options.map(({ label }) => label) ?? []
  const ofGuests = columns.filter(({ mealHeading }) => mealHeading === column.heading).flatMap(({ texts }) => texts)
  const found = [...column.texts, ...ofGuests]
    .flatMap((text) => choicesIn(text, column))
    .filter((text) => !meansNone(text))
  return [
    ...new Map([...known, ...found].toReversed().map((label) => [lettersOf(label) || label, label])).values(),
  ].reverse()
}

/** The row's text in each of these columns that its sheet has. */
const cellsOf = ({ row: { kept, source } }: Entry, columns: readonly AnswerColumn[]): [AnswerColumn, string][] =>
  columns.flatMap((column): [AnswerColumn, string][] => {
    const text = kept.find(({ heading }) => heading === column.heading)?.text
    return text !== undefined || source.columns.some(({ heading }) => heading === column.heading)
      ? [[column, text ?? ""]]
      : []
  })

const OWN = "*own"

/** Reads cells through what their values mean. Each different value is stated or asked once, with its count. */
export class ValueReader {
  readonly #doubts = new Map<string, Doubt>()
  /** By heading, the labels that its values can mean. */
  readonly #labels = new Map<string, string[]>()

  constructor(
    private readonly columns: readonly AnswerColumn[],
    private readonly event: EventAsks,
  ) {
    for (const column of columns.filter(({ use }) => use === "CHOICE" || use === "MEAL"))
      this.#labels.set(column.heading, labelsOf(column, columns))
  }

  #ask({ row }: Entry, heading: string, value: string, meaningOf: () => Meaning): string | undefined {
    const key = `value:${this.event.eventId}:${fingerprint(`${heading}\n${value}`)}`
    const doubt = this.#doubts.get(key) ?? {
      key,
      code: "value_meaning",
      data: { heading, value: value.slice(0, 80) },
      ...meaningOf(),
    }
    this.#doubts.set(key, doubt)
    const at = row.source.columns.findIndex((column) => column.heading === heading)
    return row.ask(KEEP as never, doubt, undefined, at < 0 ? KEEP : at)
  }

  #choice(entry: Entry, { heading, question, mealHeading }: AnswerColumn, text: string): string[] {
    const labels = (this.#labels.get(mealHeading ?? heading) ?? []).slice(0, GUEST_LIST_LIMITS.options)
    const own = labels.find((label) => (lettersOf(label) || label) === (lettersOf(text) || text))
    const answer = this.#ask(entry, heading, text, () => {
      const known = question?.options.find(({ label }) => label === own || text.startsWith(`${label} (`))?.label
      const isNew = question !== undefined && known === undefined
      const others = labels
        .filter((label) => label !== own || !isNew)
        .map((label) => ({ id: fingerprint(label), label }))
      const options = [
        ...others,
        word("meanings")("none"),
        ...(isNew && own ? [{ id: OWN, label: { word: "guestList.meanings.newOption" } }] : []),
      ]
      const meant = known ?? (isNew ? undefined : own)
      return { options, assumed: meant ? fingerprint(meant) : meansNone(text) ? "none" : undefined }
    })
    return answer === OWN && own ? [own] : labels.filter((label) => fingerprint(label) === answer)
  }

  #days(entry: Entry, heading: string, text: string): string[] | undefined {
    const all = this.event.days.map(({ iso }) => iso)
    const answer = this.#ask(entry, heading, text, () => {
      const named = daysOfTicket(text, this.event.days)
      const assumed = /^(?:chosen sessions only|仅所选场次)$/i.test(text) ? [] : named.length > 0 ? named : all
      return { options: all.map((day) => ({ id: day, label: { day } })), multiple: true, assumed: joinChosen(assumed) }
    })
    return answer === undefined ? undefined : splitChosen(answer)
  }

  /** Without a ticket, columns headed by days count. There an empty cell is a no only beside a yes for another day. */
  #absentDays(entry: Entry, cells: readonly [AnswerColumn, string][]): string[] | undefined {
    const tickets = cells.filter(([{ use }]) => use === "days")
    const asked = cells.filter(([{ use }]) => use === "day")
    if (tickets.length + asked.length === 0) return undefined
    const all = this.event.days.map(({ iso }) => iso)
    const given = tickets.flatMap(([{ heading }, text]) =>
      text === "" ? [] : [this.#days(entry, heading, text) ?? all],
    )
    if (given.length > 0) return all.filter((day) => !given.flat().includes(day))
    const byDay = asked.map(([{ heading }, text]) => ({
      days: daysAskedIn(heading, this.event.days),
      answer: text === "" ? "" : this.#ask(entry, heading, text, () => yesMeaning(text)),
    }))
    const daysWith = (fits: (answer?: string) => boolean): string[] =>
      byDay.filter(({ answer }) => fits(answer)).flatMap(({ days }) => days)
    const coming = daysWith((answer) => answer !== "" && answer !== NO)
    const hasYes = byDay.some(({ answer }) => answer === YES || answer === "withGuest")
    return all.filter((day) => !coming.includes(day) && daysWith((answer) => answer === NO || hasYes).includes(day))
  }

  /** `inName`: how many guests the row's name includes. */
  read(entry: Entry, inName = 0): RowAnswers {
    const cells = cellsOf(entry, this.columns)
    const read: RowAnswers = { answers: {}, absentDays: this.#absentDays(entry, cells) }
    const guestCells = cells.filter(([{ use }]) => use === "guests")
    if (guestCells.length > 0) read.guests = guestCells.flatMap(([, text]) => readGuests(text))
    const choose = (column: AnswerColumn, text: string): string[] => this.#choice(entry, column, text)
    const guests = inName || (read.guests?.length ?? 0)
    const [meals, ...guestMeals] = readMeals(cells, { guests, inName, choose, labels: this.#labels })
    Object.assign(read.answers, meals)
    if (guestMeals.length > 0) read.guestMeals = guestMeals
    for (const [column, text] of cells) {
      const { heading, use } = column
      if (use === "party") read.party = text
      // Guests of somebody who does not come, such as a sponsor, are a party.
      if (use === "host") read.host = this.event.names.has(spellingKey(text)) ? text : ""
      if (use === "host" && read.host !== text) read.party ||= text
      if (use === "TEXT") read.answers[heading] = text === "" ? [] : [text.slice(0, GUEST_LIST_LIMITS.text)]
      if (use === "CHOICE")
        read.answers[heading] = text
          ? [...new Set(choicesIn(text, column).flatMap((part) => choose(column, part)))]
          : []
      if (use === "YES_NO") {
        const answer = text === "" ? "none" : this.#ask(entry, heading, text, () => yesMeaning(text))
        read.answers[heading] = answer === "none" || !answer ? [] : [answer === NO ? NO : YES]
        if (answer === "withGuest") read.guestAt = heading
      }
      if (use === "reply") {
        const meant = text === "" ? "NONE" : this.#ask(entry, heading, text, () => replyMeaning(text))
        const answer = meant === ONLINE ? "COMING" : meant
        if (answer === "COMING") read.attendsOnline = isOnlineReply(meant, text, column)
        // Of several columns, a no goes before a yes.
        read.reply = (["DECLINED", "COMING", "NONE"] as const).find((reply) => reply === answer || reply === read.reply)
      }
    }
    if (read.guestAt && !read.guests?.length) read.guests = [""]
    return read
  }
}

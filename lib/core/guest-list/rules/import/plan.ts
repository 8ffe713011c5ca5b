import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Ask } from "@/lib/core/imports/rules/judge"
import { lettersOf } from "@/lib/core/meetings/rules/sign-ups"
import { type Entry, leaveDishesOutOfDiet } from "@/lib/core/people/rules/import/entry"
import { byTimeSent, SENT_AT } from "@/lib/core/people/rules/import/latest"
import { splitParty } from "@/lib/core/people/rules/import/party"
import type { PlannedPerson } from "@/lib/core/people/rules/import/plan"
import { NO, type QuestionKind, YES } from "../../schema"
import type { PartnerChange } from "../partners"
import { type AnswerColumn, askGroupsAreParties, type EventAsks, hasHeading, readColumns } from "./columns"
import { compareAnswers, type PersonAnswers, type Stored } from "./compare"
import { compareCouples } from "./couples"
import { compareParties } from "./parties"
import { comparePartners, withListedSpellings } from "./partners"
import { type RowAnswers, ValueReader } from "./values"

/** `labels`: the options that the file uses. `id`: the event has the question already. */
type QuestionWrite = {
  readonly id?: string
  readonly heading: string
  readonly kind: QuestionKind
  readonly labels: readonly string[]
}

/** `people` are in the order of the import's. `guestsAt`: the heading of the question to whose sessions guests come. `read`: the headings that are no longer kept as text. */
export type AnswerWrites = {
  readonly questions: readonly QuestionWrite[]
  readonly people: readonly PersonAnswers[]
  /** From a column of parties or hosts, or a shared address. New people have the id that `idOfRow` gives. */
  readonly links: readonly PartnerChange[]
  readonly guestsAt: string | null
  readonly read: readonly string[]
}

const OCCASION = /dinner|banquet|gala|lunch|reception|party|宴|酒会/i
const REGISTERED = {
  key: "registered",
  code: "registered",
  options: plainOptions("yes", "no"),
  assumed: "yes",
  lasting: [],
}

/** The name of a ticket says more than its days. */
const isTicket = ({ use, heading }: AnswerColumn, event: EventAsks): boolean =>
  use === "days" && !hasHeading(event.ownHeadings.days, heading)

/** A form's export has a choice in nearly every row. A list of invitees has only those that are known so far. */
const COMPLETE_SHARE = 0.9

/** The question whether a file holds the answers to a form: so it seems with times of sending, days, or dishes in a file that is complete. Null if nothing suggests it. */
function doubtAboutForm(columns: readonly AnswerColumn[], entries: readonly Entry[]): typeof REGISTERED | null {
  const filled = columns.filter(({ texts }) => texts.length > 0)
  if (columns.some(({ heading }) => SENT_AT.test(heading)) || filled.some(({ use }) => use === "days" || use === "day"))
    return REGISTERED
  if (filled.every(({ use }) => use !== "MEAL")) return null
  const choices = filled.filter(({ use }) => ["MEAL", "CHOICE", "YES_NO"].includes(use)).map(({ heading }) => heading)
  const answered = entries.filter(({ row }) => row.kept.some(({ heading }) => choices.includes(heading)))
  return answered.length >= entries.length * COMPLETE_SHARE
    ? REGISTERED
    : { ...REGISTERED, code: "invited", assumed: "no" }
}

/** A place that waits for its name has a reply and a meal too, but brings nobody. */
const readPlaceholders = (entries: readonly Entry[], reader: ValueReader): [Entry, RowAnswers][] =>
  entries
    .filter(({ placeholder, row }) => placeholder && !row.isStopped)
    .map((entry) => {
      const { reply, absentDays, answers, party } = reader.read(entry)
      return [entry, { reply, absentDays, answers, party }]
    })

/** A reply says who attends online, unless the file has a column for that. */
function takeOnlineReply(entry: Entry, { attendsOnline }: RowAnswers): void {
  if (attendsOnline === undefined || entry.row.hasColumn("attendsOnline")) return
  entry.values.attendsOnline = attendsOnline
  entry.given.add("attendsOnline")
}

/** Reads the further columns of a file as answers. Made before the people are planned, because a row with an open question waits. */
export class AnswerImport {
  readonly #columns: AnswerColumn[]
  readonly #rows: Map<Entry, RowAnswers>
  readonly #read: string[]
  readonly #partyHeading: string | undefined
  #people: PersonAnswers[] = []
  #links: PartnerChange[] = []

  constructor(
    entries: readonly Entry[],
    private readonly event: EventAsks,
    private readonly ask: Ask,
  ) {
    const named = entries.filter(({ placeholder, row }) => !placeholder && !row.isStopped)
    this.#columns = readColumns(named, event, ask)
    const dishes = this.#columns.flatMap(({ use, heading }) => (use === "MEAL" || use === "guestMeal" ? heading : []))
    for (const entry of named) leaveDishesOutOfDiet(entry, dishes)
    const partyColumn = this.#columns.find(({ use }) => use === "party")
    const groupHeading = partyColumn ? undefined : askGroupsAreParties(named, event, ask)
    this.#partyHeading = partyColumn?.heading ?? groupHeading
    const reader = new ValueReader(this.#columns, event)
    const uses = this.#columns.map(({ use }) => use)
    const doubt = uses.includes("reply") ? null : doubtAboutForm(this.#columns, named)
    const comes = doubt !== null && ask(doubt) === "yes"
    this.#rows = new Map(
      named.map((entry) => {
        const party = splitParty(entry)
        const read = reader.read(entry, party?.length)
        takeOnlineReply(entry, read)
        if (groupHeading && entry.row.hasColumn("groupName")) {
          read.party = entry.values.groupName
          entry.values.groupName = ""
          entry.given.delete("groupName")
        }
        if (party)
          read.guests =
            party.includes("") && read.guests?.length ? read.guests : [...new Set([...party, ...(read.guests ?? [])])]
        if (party?.includes("") && !read.guests?.some(Boolean)) read.guests = party
        return [entry, comes ? { ...read, reply: "COMING" } : read]
      }),
    )
    for (const [entry, read] of readPlaceholders(entries, reader)) this.#rows.set(entry, read)
    this.#read = this.#columns
      .filter(({ use, isKept }) => use !== "text" && use !== "guestMeal" && !isKept)
      .filter((column) => !isTicket(column, event))
      .map(({ heading }) => heading)
    // A guest's dish in a row without a guest stays as text.
    const ofGuests = this.#columns.flatMap(({ heading, mealHeading }) => (mealHeading ? heading : []))
    for (const [{ row }, { guests }] of this.#rows) {
      const read = guests?.length ? [...this.#read, ...ofGuests] : this.#read
      row.kept = row.kept.filter(({ heading }) => !read.includes(heading))
    }
  }

  /** What the latest of a person's rows says. */
  #latest(people: readonly PlannedPerson[]): RowAnswers[] {
    const compare = people.some(({ entry }) => entry.doubles)
      ? byTimeSent([...this.#rows.keys()].map(({ row }) => row))
      : () => 0
    return people.map(({ entry }) => {
      const rows = [entry, ...(entry.doubles ?? [])]
        .sort((a, b) => compare(b.row, a.row))
        .flatMap((own) => this.#rows.get(own) ?? [])
      const latest = <Key extends "reply" | "absentDays" | "guests" | "guestMeals" | "party" | "host">(
        key: Key,
      ): RowAnswers[Key] | undefined => rows.find((row) => row[key] !== undefined)?.[key]
      const answers = Object.fromEntries(rows.toReversed().flatMap((row) => Object.entries(row.answers)))
      return {
        answers,
        reply: latest("reply"),
        absentDays: latest("absentDays"),
        guests: latest("guests"),
        party: latest("party"),
        host: latest("host"),
        guestMeals: latest("guestMeals"),
      }
    })
  }

  /** Finds what the file changes, and adds that to the preview. */
  compare(people: readonly PlannedPerson[], stored: Stored): void {
    const rows = withListedSpellings(this.#latest(people), people, stored.attendees)
    this.#people = compareAnswers({ rows, people, columns: this.#columns }, stored, this.event)
    // An export's column of guests says nothing about partners.
    const mayClear = this.#columns.some(
      ({ use, heading }) => use === "guests" && !hasHeading(this.event.ownHeadings.guests, heading),
    )
    comparePartners({ rows, people, mayClear }, stored, this.#people)
    const file = { rows, people, found: this.#people, heading: this.#partyHeading }
    this.#links = [...compareParties(file, stored), ...compareCouples(file, stored, this.event.eventId, this.ask)]
  }

  writes(): AnswerWrites {
    const rows = [...this.#rows.values()]
    const questions = this.#columns.flatMap(({ heading, use, question }): QuestionWrite[] => {
      if (use !== "CHOICE" && use !== "YES_NO" && use !== "MEAL" && use !== "TEXT") return []
      const given = rows.flatMap(({ answers, guestMeals = [] }) =>
        [answers, ...guestMeals].map((own) => own[heading] ?? []),
      )
      const labels = use === "YES_NO" ? [YES, NO] : use === "TEXT" ? [] : [...new Set(given.flat())]
      const kind = question?.kind ?? (given.some(({ length }) => length > 1) ? "MULTIPLE" : use)
      return question || labels.length > 0 ? [{ id: question?.id, heading, kind, labels }] : []
    })
    const occasion = this.#columns
      .filter(({ use }) => use === "guests")
      .map(({ heading }) => OCCASION.exec(heading)?.[0])
      .find(Boolean)
    const named = questions.find(
      ({ kind, heading }) => kind === "YES_NO" && occasion && lettersOf(heading).includes(lettersOf(occasion)),
    )
    return {
      questions,
      people: this.#people,
      links: this.#links,
      read: this.#read,
      guestsAt: named?.heading ?? rows.find(({ guestAt }) => guestAt)?.guestAt ?? null,
    }
  }
}

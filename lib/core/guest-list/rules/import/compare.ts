import type { Change, Shown } from "@/lib/core/imports/schema/preview"
import type { Imported } from "@/lib/core/people/rules/import/changes"
import { hostInGuestName } from "@/lib/core/people/rules/import/party"
import type { PlannedPerson } from "@/lib/core/people/rules/import/plan"
import type { EnteredAnswers, Origin } from "@/lib/core/people/schema/origins"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Attendee, GUEST_LIST_LIMITS, type Question, type Reply } from "../../schema"
import { areSame, valuesOf } from "../answers"
import { nameGiven } from "../guests"
import { findPartners, partnerMark } from "../partners"
import type { AnswerColumn, EventAsks } from "./columns"
import { replacesEntered, UNKNOWN_ORIGIN } from "./newer"
import type { RowAnswers } from "./values"

/**
 * What changes for one person. `inFile`: what the file says, for the next import. `joiningAt`: the positions of the people in the
 * file who become their guests. `partner`: their new one by position in the file or by id, if any, and those who no longer are.
 */
export type PersonAnswers = Pick<RowAnswers, "reply" | "absentDays" | "guests" | "answers" | "guestMeals"> & {
  readonly inFile: Record<string, string>
  joiningAt?: readonly number[]
  partner?: { readonly at?: number; readonly id?: string; readonly formerIds: readonly string[] }
}

export type Stored = {
  readonly attendees: readonly Attendee[]
  readonly imported: ReadonlyMap<string, Imported>
  readonly entered: EnteredAnswers
  /** By participation id, the keys of the answers that a file has given. */
  readonly filed: ReadonlyMap<string, readonly string[]>
}

/** `rows` are in the order of `people`. */
type File = {
  readonly rows: readonly RowAnswers[]
  readonly people: readonly PlannedPerson[]
  readonly columns: readonly AnswerColumn[]
}

const labelsOf = (who?: Attendee, question?: Question): string[] =>
  who && question
    ? valuesOf(who, question.id).map((value) => question.options.find(({ id }) => id === value)?.label ?? value)
    : []

const textOf = (values: readonly string[]): string => values.toSorted().join("\n")

/** Which stored answer a cell is about. `heading`: of the cell's column. `origin`: it was entered, although it has no origin of its own. */
type Given = { readonly who?: Attendee; readonly answer?: string; readonly heading: string; readonly origin?: Origin }

const word = (key: string): Shown => ({ word: `guestList.${key}` })

/** The host whom a row without an address names: as its only partner, or in a name such as "Guest of Kate Healy". "" = none. */
function hostNamedIn({ write: { values } }: PlannedPerson, row?: RowAnswers): string {
  const [partner, ...others] = row?.guests ?? []
  if (values.email !== "" || others.length > 0) return ""
  return partner ?? hostInGuestName(values.name)
}

const headingOf = (columns: readonly AnswerColumn[], wanted: string): string =>
  columns.find(({ use }) => use === wanted)?.heading ?? ""

/** One row's person. `earlier`: what the last file said of them. `found` collects what this one changes. */
type RowContext = Pick<Stored, "entered" | "filed"> & {
  readonly person: PlannedPerson
  readonly before: Attendee | undefined
  readonly earlier: Readonly<Record<string, string | undefined>>
  readonly found: PersonAnswers
}

type IsNews = (
  key: string,
  values: readonly string[],
  stored: readonly string[],
  change: Change,
  given: Given,
) => boolean

/** Decides for one cell whether it changes the stored answer, and notes that in the preview. */
const newsFinder =
  ({ person, before, earlier, found, entered, filed }: RowContext): IsNews =>
  (key, values, stored, change, { who, answer = "", heading, ...about }) => {
    const text = textOf(values)
    const isRepeated = text === (earlier[key] ?? "")
    if (!isRepeated) found.inFile[key] = text
    // An answer without an origin, such as that of a newcomer who was placed in a session, was entered if the last file had another.
    const isUnexplained = who && !filed.get(who.id)?.includes(answer) && textOf(stored) !== (earlier[key] ?? "")
    const origin = entered.get(who?.id ?? "")?.[answer] ?? about.origin ?? (isUnexplained ? UNKNOWN_ORIGIN : undefined)
    if (areSame(values, stored) || (isRepeated && (!origin || text === ""))) return false
    if (origin && !replacesEntered(person, change, origin, heading)) {
      // The file's value was not taken, so an emptied cell is asked about again.
      delete found.inFile[key]
      return false
    }
    if (before) person.shown.push(change)
    return true
  }

/** Compares a person's own reply, days and answers to questions. */
function compareOwnAnswers(
  row: RowAnswers,
  columns: readonly AnswerColumn[],
  event: EventAsks,
  context: RowContext,
): void {
  const { before, found, entered } = context
  const isNews = newsFinder(context)
  const tickets = columns.find(({ use }) => use === "days")
  const given = (reply = "NONE"): string[] => (reply === "NONE" ? [] : [reply])
  const ofReply = (to: Reply): Change => ({
    label: word("columns.reply"),
    from: word(`reply.${before?.reply ?? "NONE"}`),
    to: word(`reply.${to}`),
  })
  // A guest without a reply of their own has their host's.
  const hostReply =
    before?.followsHost && before.reply !== "COMING" ? entered.get(before.guestOfId ?? "")?.reply : undefined
  const hasOwnReply = !before?.followsHost || entered.get(before.id)?.reply !== undefined
  const replied = {
    who: hasOwnReply ? before : undefined,
    answer: "reply",
    origin: hostReply,
    heading: headingOf(columns, "reply"),
  }
  if (row.reply && isNews("reply", given(row.reply), given(before?.reply), ofReply(row.reply), replied))
    found.reply = row.reply
  const coming = (absent: readonly string[] = []): string =>
    event.days.flatMap(({ iso }) => (absent.includes(iso) ? [] : iso)).join(" ")
  const ofDays = { label: word("columns.days"), from: coming(before?.absentDays), to: coming(row.absentDays) }
  if (
    row.absentDays &&
    isNews("days", row.absentDays, before?.absentDays ?? [], ofDays, {
      who: before,
      answer: "days",
      heading: headingOf(columns, "days"),
    })
  )
    found.absentDays = row.absentDays
  if (tickets && found.inFile.days) found.inFile.daysHeading = tickets.heading
  for (const { heading, question, use } of columns) {
    const labels = row.answers[heading]
    const stored = labelsOf(before, question)
    const text = (own: readonly string[]): Shown => (use === "YES_NO" && own[0] ? word(own[0]) : own.join("; "))
    if (
      labels &&
      isNews(
        `answer ${heading}`,
        labels,
        stored,
        { label: heading, from: text(stored), to: text(labels) },
        { who: before, answer: question?.id, heading },
      )
    )
      found.answers[heading] = labels
  }
}

/**
 * Finds what the file changes, and adds that to the people's preview. A file changes what a file gave, where the last one had another
 * value. What somebody entered stays, unless the user chooses the file's. A cell that no file has filled says nothing.
 */
export function compareAnswers(
  { rows, people, columns }: File,
  { attendees, imported, entered, filed }: Stored,
  event: EventAsks,
): PersonAnswers[] {
  const known = new Map(attendees.map((attendee) => [attendee.id, attendee]))
  const parties = groupedBy(attendees, ({ guestOfId }) => guestOfId)
  const rowsNamed = groupedBy([...people.keys()], (at) => people[at]?.write.values.name)
  const rowOf = (name: string): number[] => (rowsNamed.get(name)?.length === 1 ? (rowsNamed.get(name) ?? []) : [])
  const brought = groupedBy(people.keys(), (at) => rowOf(hostNamedIn(people[at] as PlannedPerson, rows[at]))[0])
  const invited = groupedBy(people.keys(), (at) => rowOf(rows[at]?.host ?? "")[0])
  const listedNames = new Set(attendees.filter(({ guestOfId }) => !guestOfId).map(({ name }) => name))
  const partnersOf = findPartners(attendees)
  const inParty = new Set<number>()
  return rows.map((row, at) => {
    const person = people[at] as PlannedPerson
    const { write } = person
    const before = known.get(write.listed?.id ?? "")
    const earlier: Readonly<Record<string, string | undefined>> = imported.get(write.listed?.id ?? "") ?? {}
    const found: PersonAnswers = { inFile: {}, answers: {} }
    const context = { person, before, earlier, found, entered, filed }
    const isNews = newsFinder(context)
    compareOwnAnswers(row, columns, event, context)
    // Somebody who has a row of their own is no further person. Without an address of their own, they join the party.
    const mayHost = !row.host && !before?.guestOfId
    const ownGuests = (mayHost ? (invited.get(at) ?? []) : []).slice(0, GUEST_LIST_LIMITS.guests)
    const named = [...(row.guests ?? []).flatMap(rowOf), ...(write.values.email ? (brought.get(at) ?? []) : [])]
    const joining = [...new Set([...(row.host ? [] : named), ...ownGuests])].filter((other) => {
      const { listed, values } = (people[other] as PlannedPerson).write
      return (
        !inParty.has(at) &&
        other !== at &&
        !inParty.has(other) &&
        !listed &&
        (values.email === ""
          ? write.values.email !== "" || other > at || ownGuests.includes(other)
          : other > at && values.email === write.values.email)
      )
    })
    for (const other of joining) inParty.add(other).add(at)
    if (joining.length > 0) found.joiningAt = joining
    const party = (parties.get(before?.id ?? "") ?? []).map(nameGiven)
    const isPartner = (name: string): boolean =>
      earlier.partner === partnerMark(name) || partnersOf(before?.id ?? "").some((other) => other.name === name)
    const names = (row.guests ?? []).filter(
      (name) =>
        party.includes(name) || name === "" || !(rowsNamed.has(name) || listedNames.has(name) || isPartner(name)),
    )
    const marked = (own: readonly string[]): string[] => own.map((name, nth) => name || `+${nth + 1}`)
    const ofGuests = { label: word("columns.guests"), from: marked(party).join("; "), to: marked(names).join("; ") }
    const speaksOfGuests = row.guests !== undefined || earlier.guestsInName !== undefined
    // Guests are also renamed and removed as people of the list. Those with rows of their own are in no cell.
    const withRows = (parties.get(before?.id ?? "") ?? []).filter(({ id }) => imported.get(id)?.name).map(nameGiven)
    const inCell = (own: readonly string[]): string => textOf(own.filter((name) => name && !withRows.includes(name)))
    const isEdited =
      inCell(marked(party.filter((name) => !withRows.includes(name)))) !== inCell(earlier.guests?.split("\n") ?? [])
    const ofParty = {
      origin: entered.get(before?.id ?? "")?.guests ?? (isEdited ? UNKNOWN_ORIGIN : undefined),
      heading: headingOf(columns, "guests"),
    }
    if (speaksOfGuests && !before?.guestOfId && isNews("guests", marked(names), marked(party), ofGuests, ofParty))
      found.guests = names
    const guestMeals = (row.guestMeals ?? []).slice(0, names.length).map((meals, nth) => {
      // The dishes of a guest whom the party does not take are nobody's.
      if (!found.guests && ofParty.origin && names[nth] !== "" && names[nth] !== party[nth]) return {}
      const changed = Object.entries(meals).filter(([meal, labels]) => {
        const own = nth === 0 ? columns.find(({ mealHeading }) => mealHeading === meal) : undefined
        const label = own?.heading ?? `${meal} +${nth + 1}`
        const { question } = own ?? columns.find(({ heading }) => heading === meal) ?? {}
        const guest = parties.get(before?.id ?? "")?.[nth]
        const stored = labelsOf(guest, question)
        const dish = { who: guest, answer: question?.id, heading: label }
        return isNews(`answer ${label}`, labels, stored, { label, from: stored.join(), to: labels.join() }, dish)
      })
      return Object.fromEntries(changed)
    })
    if (guestMeals.some((meals) => Object.keys(meals).length > 0)) found.guestMeals = guestMeals
    if (row.guests?.length && columns.every(({ use }) => use !== "guests")) found.inFile.guestsInName = "yes"
    return found
  })
}

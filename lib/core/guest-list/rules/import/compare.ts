import type { Change, Shown } from "@/lib/core/imports/schema/preview"
import type { Imported } from "@/lib/core/people/rules/import/changes"
import { hostInGuestName } from "@/lib/core/people/rules/import/party"
import type { PlannedPerson } from "@/lib/core/people/rules/import/plan"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Attendee, GUEST_LIST_LIMITS, type Question, type Reply } from "../../schema"
import { areSame, valuesOf } from "../answers"
import { nameGiven } from "../guests"
import { findPartners, partnerMark } from "../partners"
import type { AnswerColumn, EventAsks } from "./columns"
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

export type Stored = { readonly attendees: readonly Attendee[]; readonly imported: ReadonlyMap<string, Imported> }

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

const word = (key: string): Shown => ({ word: `guestList.${key}` })

/** The host whom a row without an address names: as its only partner, or in a name such as "Guest of Kate Healy". "" = none. */
function hostNamedIn({ write: { values } }: PlannedPerson, row?: RowAnswers): string {
  const [partner, ...others] = row?.guests ?? []
  if (values.email !== "" || others.length > 0) return ""
  return partner ?? hostInGuestName(values.name)
}

/**
 * Finds what the file changes, and adds that to the people's preview. A value counts only if the last file had another, so that a
 * repeated file does not overwrite a later answer.
 */
export function compareAnswers(
  { rows, people, columns }: File,
  { attendees, imported }: Stored,
  event: EventAsks,
): PersonAnswers[] {
  const known = new Map(attendees.map((attendee) => [attendee.id, attendee]))
  const parties = groupedBy(attendees, ({ guestOfId }) => guestOfId)
  const rowsNamed = groupedBy([...people.keys()], (at) => people[at]?.write.values.name)
  const rowOf = (name: string): number[] => (rowsNamed.get(name)?.length === 1 ? (rowsNamed.get(name) ?? []) : [])
  const brought = groupedBy(people.keys(), (at) => rowOf(hostNamedIn(people[at] as PlannedPerson, rows[at]))[0])
  const invited = groupedBy(people.keys(), (at) => rowOf(rows[at]?.host ?? "")[0])
  const listedNames = new Set(attendees.filter(({ guestOfId }) => !guestOfId).map(({ name }) => name))
  const tickets = columns.find(({ use }) => use === "days")
  const partnersOf = findPartners(attendees)
  const inParty = new Set<number>()
  return rows.map((row, at) => {
    const { write, shown } = people[at] as PlannedPerson
    const before = known.get(write.listed?.id ?? "")
    const earlier: Readonly<Record<string, string | undefined>> = imported.get(write.listed?.id ?? "") ?? {}
    const found: PersonAnswers = { inFile: {}, answers: {} }
    function isNews(key: string, values: readonly string[], stored: readonly string[], change: Change): boolean {
      const text = values.toSorted().join("\n")
      if (text === (earlier[key] ?? "")) return false
      found.inFile[key] = text
      if (areSame(values, stored)) return false
      if (before) shown.push(change)
      return true
    }
    const given = (reply = "NONE"): string[] => (reply === "NONE" ? [] : [reply])
    const ofReply = (to: Reply): Change => ({
      label: word("columns.reply"),
      from: word(`reply.${before?.reply ?? "NONE"}`),
      to: word(`reply.${to}`),
    })
    if (row.reply && isNews("reply", given(row.reply), given(before?.reply), ofReply(row.reply)))
      found.reply = row.reply
    const coming = (absent: readonly string[] = []): string =>
      event.days.flatMap(({ iso }) => (absent.includes(iso) ? [] : iso)).join(" ")
    const ofDays = { label: word("columns.days"), from: coming(before?.absentDays), to: coming(row.absentDays) }
    if (row.absentDays && isNews("days", row.absentDays, before?.absentDays ?? [], ofDays))
      found.absentDays = row.absentDays
    if (tickets && found.inFile.days) found.inFile.daysHeading = tickets.heading
    for (const { heading, question, use } of columns) {
      const labels = row.answers[heading]
      const stored = labelsOf(before, question)
      const text = (own: readonly string[]): Shown => (use === "YES_NO" && own[0] ? word(own[0]) : own.join("; "))
      if (
        labels &&
        isNews(`answer ${heading}`, labels, stored, { label: heading, from: text(stored), to: text(labels) })
      )
        found.answers[heading] = labels
    }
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
    if (speaksOfGuests && !before?.guestOfId && isNews("guests", marked(names), marked(party), ofGuests))
      found.guests = names
    const guestMeals = (row.guestMeals ?? []).slice(0, names.length).map((meals, nth) => {
      const changed = Object.entries(meals).filter(([meal, labels]) => {
        const own = nth === 0 ? columns.find(({ mealHeading }) => mealHeading === meal) : undefined
        const label = own?.heading ?? `${meal} +${nth + 1}`
        const { question } = own ?? columns.find(({ heading }) => heading === meal) ?? {}
        const stored = labelsOf(parties.get(before?.id ?? "")?.[nth], question)
        return isNews(`answer ${label}`, labels, stored, { label, from: stored.join(), to: labels.join() })
      })
      return Object.fromEntries(changed)
    })
    if (guestMeals.some((meals) => Object.keys(meals).length > 0)) found.guestMeals = guestMeals
    if (row.guests?.length && columns.every(({ use }) => use !== "guests")) found.inFile.guestsInName = "yes"
    return found
  })
}

import { kindOfWord } from "@/lib/core/people/rules/import/words"
import { oncePer } from "@/lib/kernel/recent"
import { LONGEST, type NamedPerson, type PlaceChange } from "../../schema/changes"
import type { Doubt, Proposal, Range, Span } from "../../schema/paste"
import { Draft, type ReplyRow } from "./draft"
import type { Lookup } from "./lookup"
import type { Reply } from "./reply-lines"
import { readStatement, type Statement } from "./statement"
import { type Identified, identify, type WrittenPerson } from "./written-people"

type Options = Proposal["options"]

const rangesOf = (people: readonly WrittenPerson[]): Range[] =>
  people.flatMap(({ name, details }) => [name, ...details])
const mapOptions = (
  { options: [first, ...others] }: Identified,
  change: (person: NamedPerson) => PlaceChange,
): Options => [change(first), ...others.map(change)]

/** A line may name thousands, and each of them asks this. */
const summary = oncePer(({ tokens }: Reply) => ({
  attends: tokens.some(({ kind }) => kind === "attends"),
  tokens: new Set(tokens),
}))

function proposeRow(draft: Draft, reply: Reply, who: Identified, words: readonly Range[]): undefined {
  const { unit, line } = reply
  const { name } = who.options[0]
  if (draft.addedNames.has(name)) return draft.understand(line, words)
  const options = mapOptions(who, (person) => ({
    kind: "add",
    unit,
    askedFor: "",
    isObserver: false,
    person,
    byName: false,
  }))
  // A unit with one place that names somebody else has more likely changed its mind.
  const [only, other] = draft.placesOf(unit)
  if (only && !other && !draft.draftOf(only)) {
    const replace = mapOptions(who, (person) => ({
      kind: "name",
      id: only.id,
      was: only.name,
      person,
      inPlaceOf: "",
      reason: "",
    }))
    return draft.propose({ line, row: only, name, words, options: [...replace, ...options], doubt: "noPlace" })
  }
  draft.propose({
    line,
    row: null,
    name,
    words,
    options,
    doubt: draft.placesOf(unit).length > 0 ? "noPlace" : "notInvited",
  })
}

function proposeAttendance(
  draft: Draft,
  reply: Reply,
  row: ReplyRow,
  words: readonly Range[],
  doubt: Doubt | null,
): undefined {
  const earlier = draft.draftOf(row)
  if (earlier?.doubt && earlier.options[0].kind === "name" && !doubt)
    draft.propose({ ...earlier, line: reply.line, words, options: [earlier.options[0]], doubt })
  else if ((earlier && earlier.options[0].kind !== "leave") || (!earlier && row.state !== "leave" && !row.isSilent))
    draft.understand(reply.line, words)
  else {
    const options = [{ kind: "attend", id: row.id, was: row.name }] as const
    draft.propose({
      line: reply.line,
      row,
      name: row.name,
      words,
      options,
      doubt: row.state === "leave" ? "words" : doubt,
    })
  }
}

function proposeName(draft: Draft, reply: Reply, written: WrittenPerson, doubt: Doubt | null): undefined {
  const { unit, line, isOwnUnit } = reply
  const words = rangesOf([written])
  const found = identify(written, unit, draft.lookup)
  const listed =
    draft.rowHolding(written.name.text, unit) ??
    (found && written.name.kind === "title" ? draft.rowHolding(found.options[0].name, unit) : undefined)
  if (listed)
    return proposeAttendance(
      draft,
      reply,
      listed,
      words,
      listed.isUnitPlace ? (doubt ?? found?.doubt ?? null) : doubt === "unit" ? null : doubt,
    )
  if (!found || unit === "") return
  const who = draft.withoutSeated(found)
  const [person] = who.options
  const excused = draft.placesOf(unit).find((place) => place.state === "leave" && !draft.draftOf(place))
  const row = draft.freePlace(unit, person) ?? excused
  if (!row) return proposeRow(draft, reply, who, words)
  // Any short word of a chat can look like a name, and a liaison may only be the writer.
  const isBare = person.personId === null && !isOwnUnit && written.details.length === 0 && !summary(reply).attends
  const isOdd =
    person.personId === null &&
    (kindOfWord(person.name) === "perhaps" || written.details.some((token) => !summary(reply).tokens.has(token)))
  const isLiaison = person.personId !== null && person.personId === draft.lookup.unitNamed(unit)?.liaisonId
  const options = mapOptions(who, (each) => ({
    kind: "name",
    id: row.id,
    was: row.name,
    person: each,
    inPlaceOf: "",
    reason: "",
  }))
  draft.propose({
    line,
    row,
    name: person.name,
    words,
    options,
    doubt: who.doubt ?? doubt ?? (row === excused ? "words" : isBare || isOdd || isLiaison ? "newPerson" : null),
  })
}

function proposeReplacement(
  draft: Draft,
  reply: Reply,
  { is, coming, absent, reason }: Statement,
  why: string,
  doubt: Doubt | null,
): undefined {
  const { unit, line } = reply
  const who = coming[0] && identify(coming[0], unit, draft.lookup)
  if (!who) return
  const words = [...rangesOf([...coming, ...absent]), ...reason]
  const { name } = who.options[0]
  const head = draft.lookup.people.find(({ id }) => id === draft.lookup.unitNamed(unit)?.headId)
  const former = absent[0] ? draft.fullName(absent[0], unit) : ""
  const places = draft.placesOf(unit)
  const own = draft.rowHolding(name, unit)
  const holding = former === "" ? undefined : draft.rowHolding(former, unit)
  if (own && !holding && (is === "swap" || name === head?.name || own.inPlaceOf !== "" || draft.draftOf(own)))
    return draft.understand(line, words)
  if (own && !holding) {
    const options = [
      { kind: "substitute", id: own.id, was: own.name, inPlaceOf: former || (head?.name ?? ""), reason: why },
    ] as const
    return draft.propose({ line, row: own, name, words, options, doubt })
  }
  const row = holding ?? draft.freePlace(unit) ?? (places.length === 1 ? places[0] : undefined)
  if (own || !row?.isUnitPlace) return
  const isHead = head !== undefined && who.options[0].personId === head.id
  const inPlaceOf = isHead ? "" : is === "swap" ? row.inPlaceOf : former || draft.holder(row) || (head?.name ?? "")
  const options = mapOptions(who, (person) => ({
    kind: "name",
    id: row.id,
    was: row.name,
    person,
    inPlaceOf,
    reason: why,
  }))
  // Somebody whom the line does not name would lose the place.
  const oustsOther = !holding && draft.holder(row) !== "" && former !== ""
  // The head stands in for nobody, so a name that the table does not have stays unused.
  const read = isHead && !holding ? rangesOf(coming) : words
  draft.propose({ line, row, name, words: read, options, doubt: who.doubt ?? doubt ?? (oustsOther ? "words" : null) })
}

function proposeLeave(
  draft: Draft,
  reply: Reply,
  { absent, reason }: Statement,
  why: string,
  doubt: Doubt | null,
): void {
  const { unit, line, tokens } = reply
  const words = [...rangesOf(absent), ...reason, ...tokens.filter(({ kind }) => kind === "leave")]
  const places = draft.placesOf(unit)
  const holding = absent[0] && draft.rowHolding(draft.fullName(absent[0], unit), unit)
  const rows = holding ? [holding] : absent[0] ? [draft.freePlace(unit)].filter((row) => row !== undefined) : places
  const isSure = holding !== undefined || (places.length === 1 && (absent.length === 0 || places[0]?.name === ""))
  for (const row of rows)
    if (row.state === "leave") draft.understand(line, words)
    else {
      const options = [{ kind: "leave", id: row.id, was: row.name, reason: why }] as const
      draft.propose({
        line,
        row,
        name: row.name,
        words,
        options,
        // The pasted text may be older than their yes.
        doubt: (holding && doubt === "unit" ? null : doubt) ?? (isSure && !row.hasAccepted ? null : "words"),
      })
    }
}

function proposeAcknowledgement(draft: Draft, { unit, line, tokens }: Reply): void {
  for (const row of draft
    .placesOf(unit)
    .filter((place) => place.isSilent && place.name === "" && !draft.draftOf(place))) {
    const words = tokens.filter(({ kind }) => kind === "received" || kind === "pending")
    draft.propose({ line, row, name: "", words, options: [{ kind: "acknowledge", id: row.id, was: "" }], doubt: null })
  }
}

function readReply(draft: Draft, written: Reply, text: string): void {
  const reply = draft.withUnit(written)
  const statement = readStatement(reply, draft.lookup)
  const { is, coming, reason, bystanders, isDoubtful } = statement
  const doubt = isDoubtful ? "words" : reply.isSure ? null : "unit"
  const why = reason.length > 0 ? text.slice(reason[0]?.from, reason.at(-1)?.to).slice(0, LONGEST.reason) : ""
  const before = draft.last
  const count = draft.understood.length
  if (is === "names") for (const person of coming) proposeName(draft, reply, person, doubt)
  else if (is === "swap" || is === "substitute") proposeReplacement(draft, reply, statement, why, doubt)
  else if (is === "leave") proposeLeave(draft, reply, statement, why, doubt)
  else if (is === "received" && !doubt) proposeAcknowledgement(draft, reply)
  // A reply that came to nothing stays unused as a whole.
  const isRead = (is === "received" && !isDoubtful) || draft.last !== before || draft.understood.length > count
  const needsNoRow = reply.tokens.filter(
    ({ kind }) => !["name", "title", "post", "phone", "email", "word", "time"].includes(kind),
  )
  if (isRead) draft.understand(reply.line, [...needsNoRow, ...bystanders])
}

/** What replies propose for the table, and the spans of the words that were read, by line. */
export function proposeReplies(
  lines: readonly string[],
  replies: readonly Reply[],
  rows: readonly ReplyRow[],
  lookup: Lookup,
): { proposals: Proposal[]; spans: (Span & { line: number })[] } {
  const draft = new Draft(rows, lookup)
  for (const reply of replies) readReply(draft, reply, lines[reply.line] ?? "")
  return {
    proposals: [...draft.drafted].map(({ line, options, doubt }) => ({ line, options, doubt })),
    spans: [
      ...draft.understood.map((range) => ({ ...range, use: "understood" as const })),
      ...[...draft.drafted].flatMap(({ line, words, doubt }) =>
        words.map(({ from, to }) => ({ line, from, to, use: doubt ? ("offered" as const) : ("used" as const) })),
      ),
    ],
  }
}

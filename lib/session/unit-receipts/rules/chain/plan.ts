import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Judged } from "@/lib/core/imports/rules/judge"
import type { Shown } from "@/lib/core/imports/schema/preview"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { decideAnswer, isAway, isOpen, needsSubstitutePost } from "@/lib/core/presence/rules/answer"
import { type AnswerFields, type AnswerState, answerFields } from "@/lib/core/presence/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { type ChainAnswer, readChainAnswer } from "./answer"
import { plainLine, readEntry } from "./entry"
import { type Naming, readAcknowledgement, readNaming } from "./given-names"
import type { ChainImportRow } from "./list"
import type { ChainNotice, ChainPerson, ChainWrite } from "./notice"
import { chainFinder, chainNames } from "./people"
import { askName, askPersonUnit, askUnit, keyOf, leavesOutImported, takesOnlyPlace } from "./questions"
import { mentionsPerson, type Replacement } from "./replacement"
import { readStatements, type Statement } from "./statements"

type Read = {
  readonly row: ChainImportRow
  readonly person: ChainPerson
  readonly words: string
  readonly answer: ChainAnswer
}

const wordOf = (value: string): Shown => ({ word: `unitReceipts.values.${value}` })

/** Leave from a whole day also answers the notice of a meeting on that day. */
const recordedOf = ({ answer, standing }: ChainPerson): AnswerState =>
  standing === "onLeave" ? "LEAVE" : standing === "substituted" ? "SUBSTITUTE" : answer

/** Reading cuts 临时有事 where the answer begins. What the entry has in one piece is joined again. */
const asWritten = (reason: string, entry: string): string =>
  reason
    .split(/([， ])/u)
    .filter((_, at, all) => at % 2 === 0 || !entry.includes(`${all[at - 1]}${all[at + 1]}`))
    .join("")

/** The answer to enter. Null: none, though the person knows. Undefined: the row waits, or is settled. */
function fieldsOf({ row, person, words, answer }: Read, notice: ChainNotice): AnswerFields | null | undefined {
  const fields = (given: Partial<AnswerFields>): AnswerFields | undefined =>
    answerFields.safeParse({ ...given, reason: asWritten(given.reason ?? "", plainLine(row.values.entry ?? "")) })
      .data ?? row.note(null, "chain_unreadable", "error")
  if (!person.isAsked) {
    if (answer.is !== "received" && answer.is !== "ATTEND") row.note(null, "chain_unasked", "warning")
    return null
  }
  switch (answer.is) {
    case "ATTEND":
      if (answer.remark !== "") row.note(null, "chain_remark", "warning", { value: answer.remark })
      return fields({ answer: "ATTEND" })
    case "LEAVE":
      return fields({ answer: "LEAVE", reason: answer.reason || words })
    case "SUBSTITUTE": {
      const { name, post, reason, phone = "" } = answer.substitute
      return fields({
        answer: "SUBSTITUTE",
        reason,
        substituteName: name,
        substitutePost: post,
        substitutePhone: phone,
      })
    }
    case "undecided":
      row.note(null, "chain_undecided", isOpen(person.standing) ? "note" : "warning")
      return null
    case "received": {
      if (person.standing === "attends") return null
      const options = plainOptions("chainAttends", "chainKnows")
      const doubt = { key: `received:${notice.noticeId}`, code: "chain_received", options }
      const meant = row.ask("entry", doubt, row.values.entry)
      return meant === undefined ? undefined : meant === "chainKnows" ? null : fields({ answer: "ATTEND" })
    }
    case "unread": {
      const meant = row.ask("entry", {
        key: keyOf("answer", notice, row),
        code: "chain_answer",
        data: { value: row.values.entry ?? "", name: person.name },
        options: plainOptions("chainAttends", "chainLeave", "chainKnows"),
      })
      if (meant === undefined) return undefined
      return meant === "chainKnows"
        ? null
        : fields(meant === "chainLeave" ? { answer: "LEAVE", reason: words } : { answer: "ATTEND" })
    }
  }
}

/** Says why `enterAnswerIn` would refuse the answer. */
function checkAnswer({ row, person }: Read, fields: AnswerFields, { event }: ChainNotice): void {
  // A missing post is not asked for where nobody may stand in.
  const sound = decideAnswer(null, { ...fields, substitutePost: "-" }, person.category, event)
  if (!sound.ok) row.note(null, "reply_unsound", "error", { why: sound.refusal.code })
  else if (fields.answer === "SUBSTITUTE" && fields.substitutePost === "" && needsSubstitutePost(event))
    row.note(null, "reply_substitute_post", "error", { name: fields.substituteName })
}

function writeOf(read: Read, notice: ChainNotice): ChainWrite | undefined {
  const { row, person } = read
  const isSettled = person.hasRead && !isOpen(person.standing) && read.answer.is !== "unread"
  if (!isSettled && leavesOutImported(row, notice)) return undefined
  const write = { participationId: person.id, fields: null, replaces: person.presenceId }
  const knows = (): ChainWrite | undefined => {
    if (person.hasRead) return row.settle("unchanged")
    row.settle("update", [{ label: wordOf("notice"), from: "", to: wordOf("knows") }])
    return write
  }
  const fields = fieldsOf(read, notice)
  if (fields === undefined) return undefined
  row.show("answer", [wordOf(fields?.answer ?? "knows"), ...(fields?.substituteName ? [fields.substituteName] : [])])
  if (!fields) return knows()
  if (fields.reason !== "") row.show("reason", [fields.reason])
  const recorded = recordedOf(person)
  // A request that has been decided is not made again, whatever its reason now says.
  if (recorded === fields.answer && nameKey(person.substituteName) === nameKey(fields.substituteName)) {
    if (person.standing === "refused") row.note(null, "chain_refused", "warning")
    return knows()
  }
  checkAnswer(read, fields, notice)
  if (!isOpen(person.standing)) row.note(null, "chain_differs", "warning", { recorded })
  if (row.isStopped) return undefined
  if (isOpen(person.standing)) {
    row.settle("create")
    return { ...write, fields }
  }
  const holds = row.ask("entry", {
    key: keyOf("differs", notice, row, person.presenceId ?? ""),
    code: "chain_differs",
    data: { name: person.name, recorded: wordOf(recorded), value: row.values.entry ?? "" },
    options: plainOptions("chainRecorded", "chainEntry"),
    lasting: ["chainRecorded"],
  })
  if (holds === "chainRecorded") row.show("answer", [wordOf(recorded)])
  if (holds !== "chainEntry") return holds === undefined ? undefined : knows()
  row.settle("update", [
    { label: { word: "unitReceipts.fields.answer" }, from: wordOf(recorded), to: wordOf(fields.answer) },
  ])
  return { ...write, fields }
}

/** Of a person's entries the last stands, but 收到 takes no answer back. */
function standingRead(own: readonly Read[]): Read | undefined {
  const standing = own.findLast(({ answer }) => answer.is !== "received") ?? own.at(-1)
  for (const { row } of own.filter((read) => read !== standing)) {
    row.note(null, "chain_replaced", "warning", { row: standing?.row.number ?? 0 })
    row.settle("skipped")
  }
  return standing
}

/** A unit that only acknowledges knows of the notice, and still owes its names. */
function acknowledge(row: ChainImportRow, units: readonly string[], notice: ChainNotice): ChainWrite[] {
  if (leavesOutImported(row, notice)) return []
  const waiting = groupedBy(
    notice.people.filter(({ awaitsName }) => awaitsName),
    ({ name }) => name,
  )
  const unit = units.length === 1 ? units[0] : askUnit(row, units.length > 0 ? units : [...waiting.keys()], notice)
  if (!unit) return []
  const places = waiting.get(unit) ?? []
  row.show("name", [unit])
  row.show("answer", [wordOf("knows")])
  if (places.length > 0) row.note(null, "chain_acknowledged", "warning")
  if (places.length === 0 || places.some(({ hasRead }) => hasRead)) return row.settle("unchanged") ?? []
  row.settle("update", [{ label: wordOf("notice"), from: "", to: wordOf("knows") }])
  return places.map(({ id }) => ({ participationId: id, fields: null, replaces: null }))
}

function isFirstOfItsText(row: ChainImportRow, seen: Map<string, number>): boolean {
  const text = plainLine(row.values.entry ?? "")
  const [joining] = row.line.problems ?? []
  const earlier = seen.get(text)
  if (joining || earlier !== undefined) {
    row.note(null, joining?.code ?? "reply_twice", "note", joining?.data ?? { row: earlier ?? 0 })
    row.settle("joined")
    return false
  }
  seen.set(text, row.number)
  return true
}

/** Settles the rows of a chain, and returns what they change. */
export function planChain(rows: readonly ChainImportRow[], notice: ChainNotice): Judged<ChainWrite[]> {
  const known = chainNames(notice.people, notice.directory)
  const find = chainFinder(notice.people)
  const bearers = groupedBy(notice.people, ({ name }) => nameKey(name))
  const posts = new Map([...bearers].map(([key, [only, other]]) => [key, (!other && only?.post) || ""]))
  const seen = new Map<string, number>()
  const namings = new Map<string, ChainWrite>()
  const freePlaces = groupedBy(
    notice.people.filter(({ awaitsName }) => awaitsName),
    ({ name }) => name,
  )
  const invitedUnits = [...new Set([...freePlaces.keys(), ...notice.people.flatMap(({ placeOf }) => placeOf ?? [])])]
  const acknowledgements: ChainWrite[] = []
  const lines = groupedBy(rows, ({ number }) => number)
  const freeBeforeLine = new Map<number, number>()
  function isChosen(row: ChainImportRow, { name }: Naming, unit: string): boolean {
    const free = freeBeforeLine.get(row.number) ?? freePlaces.get(unit)?.length ?? 0
    freeBeforeLine.set(row.number, free)
    const all = (lines.get(row.number) ?? []).flatMap(({ values }) => readNaming(values.entry ?? "", known) ?? [])
    const names = all.filter(({ units }) => units.includes(unit)).map((other) => other.name)
    return free !== 1 || names.length < 2 || takesOnlyPlace(row, name, names, unit, notice)
  }
  function nameRow(row: ChainImportRow, naming: Naming): undefined {
    const { units } = naming
    const unit = units.length === 1 ? units[0] : askUnit(row, units.length > 0 ? units : [...freePlaces.keys()], notice)
    const name = unit && isChosen(row, naming, unit) && askName(row, naming, unit, notice)
    if (!unit || !name) return undefined
    const text = naming.text.replace(naming.name, name)
    const isListed = bearers.get(nameKey(name))?.some(({ belongs }) => belongs.includes(unit))
    const label = `${name} ${unit}`
    if (isListed || namings.has(label)) return row.settle("unchanged")
    const personUnit = askPersonUnit(row, name, unit, notice)
    if (personUnit === undefined) return undefined
    const place = freePlaces.get(unit)?.shift()
    if (!place) return row.note(null, "chain_no_place", "error", { value: unit })
    return enterName(row, { name, unit }, place, { text, personUnit })
  }
  function enterName(
    row: ChainImportRow,
    { name, unit }: Record<"name" | "unit", string>,
    place: ChainPerson,
    naming: ChainWrite["naming"],
  ): undefined {
    const label = `${name} ${unit}`
    namings.set(label, { participationId: place.id, fields: null, replaces: null, naming })
    row.show("name", [label])
    row.show("answer", [wordOf("ATTEND")])
    return row.settle("update", [{ label: { word: "unitReceipts.fields.name" }, from: place.name, to: name }])
  }
  /** A unit's place passes to whoever comes instead, unless they have a place of their own. */
  function writeOrHandOver(read: Read): ChainWrite | undefined {
    const { row, person, answer } = read
    const unit = person.placeOf
    if (!unit || answer.is !== "SUBSTITUTE" || isAway(person.standing)) return writeOf(read, notice)
    const { name: written, post, phone = "" } = answer.substitute
    const name = askName(row, { name: written }, unit, notice)
    if (!name) return undefined
    const label = `${name} ${unit}`
    if (known.names.has(nameKey(name)) || namings.get(label)?.naming?.replaces) return writeOf(read, notice)
    const personUnit = askPersonUnit(row, name, unit, notice)
    if (personUnit === undefined) return undefined
    const naming = { text: plainLine(`${name} ${post} ${phone}`), replaces: person.name, personUnit }
    return enterName(row, { name, unit }, person, naming)
  }
  function readSubstitute(row: ChainImportRow, { absent, coming }: Replacement): Read | undefined {
    const person = find(row, absent, keyOf("person", notice, row))
    if (!person) return undefined
    row.show("name", [person.label])
    const colleague = notice.directory?.find(({ name, unit }) => name === coming.name && person.belongs.includes(unit))
    const post = coming.post || posts.get(nameKey(coming.name)) || colleague?.post || ""
    return { row, person, words: absent.words, answer: { is: "SUBSTITUTE", substitute: { ...coming, post } } }
  }
  function readRow({ row, line, replacement }: Statement): Read | undefined {
    if (replacement) return readSubstitute(row, replacement)
    const units = readAcknowledgement(line, { ...known, awaited: invitedUnits })
    if (units && units.length + freePlaces.size > 0) {
      acknowledgements.push(...acknowledge(row, units, notice))
      return undefined
    }
    const naming = readNaming(line, known)
    if (naming) return nameRow(row, naming)
    const [entry, second] = readEntry(line, known)
    if (!entry || second) return row.note(null, "chain_unreadable", "error")
    const person = find(row, entry, keyOf("person", notice, row))
    if (!person) return undefined
    row.show("name", [person.label])
    const answer = readChainAnswer(entry.words, posts)
    const namesAnother = answer.is === "LEAVE" && mentionsPerson(answer.reason, known)
    return { row, person, words: entry.words, answer: namesAnother ? { is: "unread" } : answer }
  }
  const statements = readStatements(
    rows.filter((row) => !row.isStopped && isFirstOfItsText(row, seen)),
    known,
    notice,
  )
  const reads = statements.flatMap((statement) => readRow(statement) ?? [])
  const standing = [...groupedBy(reads, ({ person }) => person).values()].flatMap((own) => standingRead(own) ?? [])
  const answers = standing.flatMap((read) => writeOrHandOver(read) ?? [])
  return { writes: [...answers, ...acknowledgements, ...namings.values()], notes: [] }
}

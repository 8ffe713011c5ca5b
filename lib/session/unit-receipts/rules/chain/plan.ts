import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Judged } from "@/lib/core/imports/rules/judge"
import type { Shown } from "@/lib/core/imports/schema/preview"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { decideAnswer, isOpen, needsSubstitutePost } from "@/lib/core/presence/rules/answer"
import { type AnswerFields, type AnswerState, answerFields } from "@/lib/core/presence/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { type ChainAnswer, readChainAnswer } from "./answer"
import { plainLine, readEntry } from "./entry"
import type { ChainImportRow } from "./list"
import type { ChainNotice, ChainPerson, ChainWrite } from "./notice"
import { chainFinder, chainNames } from "./people"
import { askReplacement, keyOf, leavesOutImported } from "./questions"
import { mentionsPerson, type Replacement } from "./replacement"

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
        options: plainOptions("chainAttends", "chainOnline", "chainLeave", "chainKnows"),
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

/** Adds a change between online and the room, unless an earlier import had the same line. */
function writeWithWay(read: Read, notice: ChainNotice): ChainWrite | undefined {
  const write = writeOf(read, notice)
  const { row, person, answer } = read
  const isChosen = answer.is === "unread" && row.source.doubts.given(keyOf("answer", notice, row)) === "chainOnline"
  const attendsOnline = answer.is === "ATTEND" ? answer.attendsOnline : isChosen || undefined
  if (attendsOnline === undefined || row.isStopped || notice.wasImported?.(row)) return write
  const way = (isOnline: boolean): Shown => wordOf(isOnline ? "online" : "inPerson")
  row.show("answer", [way(attendsOnline)])
  if (attendsOnline === Boolean(person.attendsOnline)) return write
  if (row.status !== "create")
    row.settle("update", [
      { label: { word: "unitReceipts.fields.answer" }, from: way(!attendsOnline), to: way(attendsOnline) },
    ])
  return { participationId: person.id, fields: null, replaces: person.presenceId, ...write, attendsOnline }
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

  function readSubstitute(row: ChainImportRow, { absent, coming }: Replacement): Read | undefined {
    const person = find(row, absent, keyOf("person", notice, row))
    if (!person) return undefined
    row.show("name", [person.label])
    const colleague = notice.directory?.find(({ name, unit }) => name === coming.name && person.belongs.includes(unit))
    const post = coming.post || posts.get(nameKey(coming.name)) || colleague?.post || ""
    return { row, person, words: absent.words, answer: { is: "SUBSTITUTE", substitute: { ...coming, post } } }
  }
  function readRow(row: ChainImportRow): Read | undefined {
    const replacement = askReplacement(row, known, notice)
    if (replacement !== null) return replacement && readSubstitute(row, replacement)
    const [entry, second] = readEntry(row.values.entry ?? "", known)
    if (!entry || second) return row.note(null, "chain_unreadable", "error")
    const person = find(row, entry, keyOf("person", notice, row))
    if (!person) return undefined
    row.show("name", [person.label])
    const answer = readChainAnswer(entry.words, posts)
    const namesAnother = answer.is === "LEAVE" && mentionsPerson(answer.reason, known)
    return { row, person, words: entry.words, answer: namesAnother ? { is: "unread" } : answer }
  }
  const reads = rows.filter((row) => !row.isStopped && isFirstOfItsText(row, seen)).flatMap((row) => readRow(row) ?? [])
  const standing = [...groupedBy(reads, ({ person }) => person).values()].flatMap((own) => standingRead(own) ?? [])
  return { writes: standing.flatMap((read) => writeWithWay(read, notice) ?? []), notes: [] }
}

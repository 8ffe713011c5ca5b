import type { Say } from "next-intl"
import { takesFile } from "@/lib/core/imports/rules/by-hand"
import type { Judged } from "@/lib/core/imports/rules/judge"
import { joinKept, updateKept } from "@/lib/core/imports/rules/kept"
import { sex } from "@/lib/core/imports/rules/kinds/choice"
import { PersonNames } from "@/lib/core/imports/rules/persons"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Change, Shown } from "@/lib/core/imports/schema/preview"
import { nameKey, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { describeOrigin } from "@/lib/core/people/rules/import/changes"
import { kindOfWord } from "@/lib/core/people/rules/import/words"
import type { EnteredAnswers, Origin } from "@/lib/core/people/schema/origins"
import { decideAnswer } from "@/lib/core/presence/rules/answer"
import { ANSWERS } from "@/lib/core/presence/schema"
import { type FileNote, listing } from "@/lib/kernel/file-note"
import { groupedBy } from "@/lib/kernel/grouped"
import { phrases } from "@/lib/kernel/listed"
import { MOST_RECEIPT_LINES, REPLY_FIELDS, type ReplyLine, type UnitMember, type UnitReply, unitReply } from "../schema"
import { identifyingKept } from "./identifying"
import { impliedAnswer, impliedNights, nightsOfStay } from "./implied"
import type { ReceiptContext, ReceiptRow } from "./list"
import { needsInRemark, type Substitute, substituteIn, withSubstitute } from "./remarks"
import { undoesEntry } from "./replies"
import { refusedValue } from "./reply-cells"
import { codeOfMember } from "./sheet"

/** A receipt may be filled in any of these languages. */
export function receiptContext(
  members: readonly UnitMember[],
  languages: readonly Say<"unitReceipts">[],
): ReceiptContext {
  const codes = [...ANSWERS, "halal", "vegetarian", "yes"] as const
  return {
    members,
    words: new Map(languages.flatMap((t) => codes.map((code) => [t(`values.${code}`).toLowerCase(), code]))),
  }
}

const keyOfRow = ({ values }: ReceiptRow): string => nameKey(splitAnnotation(values.name ?? "").name)

/** Finds the member of a row by the code of the downloaded form, or else by name. Unit and post count only among namesakes. Null: nobody. */
function memberFinder(
  rows: readonly ReceiptRow[],
  members: readonly UnitMember[],
): (row: ReceiptRow) => UnitMember | null | undefined {
  const bearers = groupedBy(members, ({ name }) => nameKey(name))
  const people = members.map((member) => {
    const belongs = [...member.units, member.post]
    return { ...member, phone: "", belongs, label: [member.name, ...belongs].join(" ").trim() }
  })
  const names = new PersonNames(
    people,
    rows.flatMap(({ values }) => values.name ?? []),
  )
  return (row) => {
    const { name = "", code = "", unit, post } = row.values
    const same = bearers.get(keyOfRow(row)) ?? []
    // A unit that numbers its lines under 编号 has not written codes.
    if (!/^R\S{6}$/.test(code)) return names.find(row, "name", { name, belongs: same.length > 1 ? [unit, post] : [] })
    const coded = same.find((member) => codeOfMember(member) === code)
    const isKnown = same.length > 0 || members.some((member) => codeOfMember(member) === code)
    return coded ?? (isKnown ? row.note("name", "reply_other_code", "error", { value: name, code }) : null)
  }
}

/** The substitutes whom reasons and remarks name. Their own rows tell post and phone, and the list may tell the post. */
function substitutesOf(rows: readonly ReceiptRow[], members: readonly UnitMember[]): Map<ReceiptRow, Substitute> {
  const rowsOf = groupedBy(rows, keyOfRow)
  const posts = new Map<string, string>()
  for (const [key, [only, other]] of groupedBy(members, ({ name }) => nameKey(name)))
    posts.set(key, (!other && only?.post) || "")
  for (const [key, [only, other]] of rowsOf)
    if (key !== "") posts.set(key, other ? "" : (only?.values.post ?? posts.get(key) ?? ""))
  const named = new Map<ReceiptRow, Substitute>()
  for (const row of rows) {
    const { reason, remark } = row.values
    const substitute = substituteIn(reason?.reason ?? "", posts) ?? substituteIn(remark?.remark ?? "", posts)
    if (!substitute || nameKey(substitute.name) === keyOfRow(row)) continue
    const [own, other] = rowsOf.get(nameKey(substitute.name)) ?? []
    const phones = own?.kept.filter(
      ({ heading, text }) => /手机|电话|联系方式/u.test(heading) && kindOfWord(text) === "phone",
    )
    named.set(row, { ...substitute, phone: other ? "" : phones?.[0]?.text })
  }
  return named
}

function textsOf(row: ReceiptRow): Record<string, string> {
  const { values } = row
  const given: Record<string, string> = {}
  for (const field of REPLY_FIELDS)
    for (const [key, value] of Object.entries(values[field] ?? {})) given[key] = phrases([given[key], value], "zh-CN")
  if (values.onLeave !== undefined) given.answer ??= values.onLeave ? "LEAVE" : "ATTEND"
  return { ...given, ...impliedNights(row, given) }
}

function changesOf(before: UnitReply, after: UnitReply): Change[] {
  const shown = (reply: UnitReply, field: keyof UnitReply): Shown =>
    reply[field] && ["answer", "diet", "wheelchair"].includes(field)
      ? { word: `unitReceipts.values.${field === "wheelchair" ? "yes" : reply[field]}` }
      : String(reply[field] || "")
  return REPLY_FIELDS.filter((field) => before[field] !== after[field]).map((field) => ({
    label: { word: `unitReceipts.fields.${field}` },
    from: shown(before, field),
    to: shown(after, field),
  }))
}

/** Whether the user has chosen the file's answer over one that somebody entered or withdrew. */
function replacesReply(
  row: ReceiptRow,
  { reply, standing, name }: UnitMember,
  given: UnitReply,
  origin: Origin,
): boolean {
  const isWithdrawn = standing === "unanswered"
  const word = ({ answer }: UnitReply) => ({ word: `unitReceipts.values.${answer}` })
  const change = {
    label: { word: "unitReceipts.fields.answer" },
    from: reply && !isWithdrawn ? word(reply) : "",
    to: word(given),
  }
  const data = { ...describeOrigin(origin), about: "value", heading: "", stored: "" }
  return takesFile(row, "answer", name, change, { code: "answer_stays", data })
}

/**
 * The lines of a filled receipt, also those that say nothing new. `kept`: what is stored, by the id of the participation. `cannotAsk`: it is
 * assumed that all attend whom a form without answers lists.
 */
export function planReplies(
  rows: readonly ReceiptRow[],
  { members }: ReceiptContext,
  kept: ReadonlyMap<string, KeptColumns>,
  cannotAsk = false,
  event?: Parameters<typeof decideAnswer>[3],
  entered?: EnteredAnswers,
): Judged<ReplyLine[]> {
  const memberOf = memberFinder(rows, members)
  const substitutes = substitutesOf(rows, members)
  const seen = new Map<string, number>()
  const strangers: ReceiptRow[] = []
  const lineOf = (row: ReceiptRow): ReplyLine | undefined => {
    const given = textsOf(row)
    const hasAnswers = row.hasColumn("answer") || row.hasColumn("onLeave")
    if (Object.keys(given).length === 0 && hasAnswers) {
      row.note(null, "reply_blank", "note")
      return row.settle("skipped")
    }
    const member = memberOf(row)
    if (member === null) strangers.push(row)
    if (!member) return undefined
    const earlier = seen.get(member.id)
    if (earlier !== undefined) return row.note("name", "reply_twice", "error", { row: earlier })
    if (!hasAnswers) Object.assign(given, impliedAnswer(row, given, cannotAsk, substitutes.get(row)))
    Object.assign(given, withSubstitute(row, given, substitutes.get(row)), needsInRemark(row, given, member))
    Object.assign(given, nightsOfStay(row, given, cannotAsk))
    if (row.isStopped) return undefined
    if (!given.answer) return row.note(hasAnswers ? "answer" : null, "reply_unanswered", "error")
    if (!hasAnswers) row.show("answer", [{ word: `unitReceipts.values.${given.answer}` }])
    const read = unitReply.safeParse(given)
    if (!read.success) {
      const field = REPLY_FIELDS.find((name) => name === read.error.issues[0]?.path[0]) ?? "answer"
      return row.note(field, "reply_value", "error", refusedValue(field, given[field] ?? ""))
    }
    const sound = decideAnswer(null, read.data, member.category, event)
    if (!sound.ok) return row.note("answer", "reply_unsound", "error", { why: sound.refusal.code })
    if (seen.size >= MOST_RECEIPT_LINES) return row.note(null, "reply_too_many", "error", { most: MOST_RECEIPT_LINES })
    seen.set(member.id, row.number)
    const { reply, presenceId } = member
    const origin = entered?.get(member.id)?.reply
    if (origin && undoesEntry(member, read.data, origin, cannotAsk) && !replacesReply(row, member, read.data, origin))
      return row.settle("unchanged")
    const stored = kept.get(member.id) ?? []
    row.kept = joinKept(identifyingKept(row, member, stored), row.kept)
    const changes = reply ? [...changesOf(reply, read.data), ...updateKept(stored, row.kept).changes] : []
    row.settle(!reply ? "create" : changes.length > 0 || presenceId === "" ? "update" : "unchanged", changes)
    return { ...read.data, participationId: member.id, ...(row.kept.length > 0 && { keptColumns: row.kept }) }
  }
  const writes = rows.flatMap((row) => (row.isStopped ? [] : (lineOf(row) ?? [])))
  return { writes, notes: settleStrangers(strangers, writes) }
}

/** Stops the rows of people who are not on the list, and says once what to do. A substitute joins the list when the office approves. */
function settleStrangers(rows: readonly ReceiptRow[], lines: readonly ReplyLine[]): FileNote[] {
  const standingIn = new Set(lines.map(({ substituteName }) => nameKey(substituteName)))
  const unlisted: string[] = []
  for (const row of rows) {
    const value = row.values.name ?? ""
    if (standingIn.has(keyOfRow(row))) {
      row.note("name", "reply_is_substitute", "warning", { value })
      row.settle("skipped")
    } else {
      row.note("name", "reply_stranger", "error", { value })
      unlisted.push(value)
    }
  }
  return listing("reply_strangers", unlisted)
}

/** Beds are shared by sex, and a receipt only keeps that column. `withoutSex`: the names of those who have none recorded, by id. */
export function sexNotes(lines: readonly ReplyLine[], withoutSex: ReadonlyMap<string, string>): FileNote[] {
  const stating = lines.filter(
    ({ answer, keptColumns = [] }) => answer === "ATTEND" && keptColumns.some(({ text }) => sex.betrays?.(text, null)),
  )
  return listing(
    "reply_sex_kept",
    stating.flatMap(({ participationId }) => withoutSex.get(participationId) ?? []),
  )
}

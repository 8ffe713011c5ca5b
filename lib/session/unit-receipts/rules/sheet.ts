import type { Say } from "next-intl"
import { nameKey } from "@/lib/core/names/rules/normalise"
import type { FieldsRefusal } from "@/lib/core/presence/rules/answer"
import { decideAnswer } from "@/lib/core/presence/rules/answer"
import { ANSWERS } from "@/lib/core/presence/schema"
import type { FileNote } from "@/lib/kernel/file-note"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed, phrases } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { FieldSpec, Table } from "@/lib/kernel/sheets/sheet"
import { isFormula, saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportTable } from "@/lib/session/documents/schema/report"
import type { ReplyLine, UnitMember } from "../schema"
import { COUNTED_FIELDS, MOST_COUNTED, REPLY_FIELDS, unitReply } from "../schema"
import { replyCell } from "./replies"
import { readReplyCell } from "./reply-cells"
import { replyRows } from "./reply-rows"

/** Tells namesakes apart. It begins with a letter, so that no spreadsheet takes it for a number. */
const codeOfMember = ({ id }: Pick<UnitMember, "id">): string => `R${id.slice(-6)}`
const COLUMNS = ["code", "name", "post", ...REPLY_FIELDS] as const
const ON_PAPER = [
  "name",
  "post",
  "answer",
  "reason",
  "substituteName",
  "arrival",
  "plate",
  "nights",
  "diet",
  "remark",
] as const

/** The receipt of some people with what their unit has said so far: to fill in as a spreadsheet, or with fewer columns by hand. */
export function replyTable(members: readonly UnitMember[], t: Say<"unitReceipts">, handwritten: boolean): ReportTable {
  const columns: readonly (typeof COLUMNS)[number][] = handwritten ? ON_PAPER : COLUMNS
  const header = (field: (typeof COLUMNS)[number]) =>
    field === "answer" || field === "diet" || field === "wheelchair"
      ? ([t(`headings.${field}`), 12] as const)
      : ([t(`fields.${field}`), 7] as const)
  const rows = members.map((member) =>
    columns.map((field) =>
      field === "code"
        ? codeOfMember(member)
        : field === "name" || field === "post"
          ? member[field]
          : member.reply
            ? replyCell(member.reply, field, t)
            : "",
    ),
  )
  return reportTable("", columns.map(header), rows, { handwritten })
}

/** `cell`: where it stands, such as "D5". `field`: its column, for a value that is not allowed there. */
export type ReplyProblem = {
  readonly cell: string
  readonly kind: "heading" | "stranger" | "twice" | "value" | FieldsRefusal["code"]
  readonly text: string
  readonly field?: string
}

/** The values that a column allows; "" for free text. */
function allowedIn(field: string | undefined, t: Say<"unitReceipts">, locale: Locale): string {
  if (field === "answer")
    return listed(
      ANSWERS.map((answer) => t(`values.${answer}`)),
      locale,
    )
  if (field === "diet") return listed([t("values.halal"), t("values.vegetarian")], locale)
  if (field === "wheelchair") return listed([t("values.yes"), t("values.no")], locale)
  const counted = COUNTED_FIELDS.find((name) => name === field)
  return counted ? t("wholeNumber", { most: MOST_COUNTED[counted] }) : ""
}

/** A problem as one line: its cell, what stands there, and what is wrong with it. */
export function problemText({ cell, kind, text, field }: ReplyProblem, t: Say<"unitReceipts">, locale: Locale): string {
  const allowed = kind === "value" ? allowedIn(field, t, locale) : ""
  return `${cell} ${text} · ${allowed === "" ? t(`problems.${kind}`) : t("notAllowed", { allowed })}`
}

/** The headings of forms that units make themselves. 是否请假 is none of them: its 是 means the opposite. */
const OTHER_HEADINGS: Partial<Record<(typeof COLUMNS)[number], readonly string[]>> = {
  name: ["代表姓名", "参会人", "参会人员", "名字"],
  answer: ["是否参会", "是否参加", "是否出席", "能否参会", "能否参加", "能否出席", "参会情况", "出席情况", "回复"],
  reason: ["请假原因", "请假理由", "事由"],
  arrival: ["抵达时间", "报到时间"],
  plate: ["车牌", "车号"],
}

/** A heading that contains 姓名 or 职务 with one of these words is about somebody else. */
const OTHERS = ["随行", "陪同", "司机", "联系", "填表", "单位", "数"]

const fieldsOf = (languages: readonly Say<"unitReceipts">[]): FieldSpec[] =>
  COLUMNS.map((key) => ({
    key,
    required: key === "name" || key === "answer",
    synonyms: [...languages.map((t) => t(`fields.${key}`)), ...(OTHER_HEADINGS[key] ?? [])],
    unless: OTHERS,
  }))

/**
 * Reads a filled receipt in any of these languages. With any problem it is to be refused as a whole. `blank`: how many of its
 * people have nothing filled in. `notes`: what was assumed, and the columns and sheets that were not read.
 */
export function readReplies(
  tables: readonly Table[],
  members: readonly Pick<UnitMember, "id" | "name" | "category">[],
  languages: readonly Say<"unitReceipts">[],
): { lines: ReplyLine[]; problems: ReplyProblem[]; blank: number; notes: FileNote[] } {
  const codes = [...ANSWERS, "halal", "vegetarian", "yes"] as const
  const words = new Map(languages.flatMap((t) => codes.map((code) => [t(`values.${code}`).toLowerCase(), code])))
  const byName = groupedBy(members, ({ name }) => nameKey(name))
  const { rows, notes, headless } = replyRows(tables, fieldsOf(languages), (name) => byName.has(nameKey(name)))
  const lines = new Map<string, ReplyLine>()
  const problems = headless.map((place): ReplyProblem => ({ ...place, kind: "heading" }))
  let blank = 0
  for (const { cells, placeOf } of rows) {
    const known = problems.length
    const fault = (kind: ReplyProblem["kind"], field: string) =>
      problems.push({ kind, field, cell: placeOf(field), text: textOf(cells[field]).slice(0, 40) })
    const given: Record<string, string> = {}
    for (const field of COLUMNS) {
      const text = textOf(cells[field]).trim()
      if (text === "" || saysNone(text)) continue
      const values = isFormula(cells[field]) ? null : readReplyCell(field, text, words)
      if (!values) fault("value", field)
      // The answer may have brought a reason of its own.
      for (const [key, value] of Object.entries(values ?? {})) given[key] = phrases([given[key], value], "zh-CN")
    }
    // A unit that numbers its lines under 编号 has not written codes.
    const code = /^\d{1,4}$/.test(given.code ?? "") ? undefined : given.code
    if (problems.length > known || Object.keys(given).every((field) => field === "code" && !code)) continue
    const [member, namesake] =
      byName.get(nameKey(given.name ?? ""))?.filter((candidate) => !code || codeOfMember(candidate) === code) ?? []
    const read = unitReply.safeParse(given)
    if (!member || namesake) fault("stranger", "name")
    else if (REPLY_FIELDS.every((field) => !given[field])) blank++
    else if (lines.has(member.id)) fault("twice", "name")
    else if (!read.success) fault("value", String(read.error.issues[0]?.path[0]))
    else {
      const sound = decideAnswer(null, read.data, member.category)
      if (sound.ok) lines.set(member.id, { ...read.data, participationId: member.id })
      else fault(sound.refusal.code, "answer")
    }
  }
  return { lines: [...lines.values()], problems, blank, notes }
}

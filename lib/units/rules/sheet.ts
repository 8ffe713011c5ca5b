import type { Say } from "next-intl"
import { reportTable } from "@/lib/documents/rules/report"
import type { ReportTable } from "@/lib/documents/schema/report"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Cell, Table } from "@/lib/kernel/sheet"
import { cellName, isBlank, isFormula, normaliseHeader, saysNone, textOf } from "@/lib/kernel/sheet"
import type { AnswerRefusal } from "@/lib/presence/rules/answer"
import { decideAnswer } from "@/lib/presence/rules/answer"
import { ANSWERS } from "@/lib/presence/schema"
import type { ReplyLine, UnitMember } from "../schema"
import { REPLY_FIELDS, unitReply } from "../schema"
import { replyCell } from "./replies"

/** Tells namesakes apart. It begins with a letter, so that no spreadsheet takes it for a number. */
const codeOfMember = ({ id }: UnitMember): string => `R${id.slice(-6)}`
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
export function replyTable(members: readonly UnitMember[], t: Say<"units">, handwritten: boolean): ReportTable {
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

/** `cell`: where it stands, such as "D5". */
export type ReplyProblem = {
  readonly cell: string
  readonly kind: "heading" | "stranger" | "twice" | "value" | AnswerRefusal["code"]
  readonly text: string
}

const ALSO = { 参加: "ATTEND", 不参加: "LEAVE", 回民: "halal", 素: "vegetarian", 普通: "", 否: "", no: "" }

/**
 * Reads a filled receipt in any of these languages, all sheets and all cells. With any problem it is to be refused as a whole.
 * `blank`: how many of its people have nothing filled in.
 */
export function readReplies(
  tables: readonly Table[],
  members: readonly UnitMember[],
  languages: readonly Say<"units">[],
) {
  const fields = new Map(
    languages.flatMap((t) => COLUMNS.map((field) => [normaliseHeader(t(`fields.${field}`)), field] as const)),
  )
  const codes = new Map<string, string>([
    ...Object.entries(ALSO),
    ...languages.flatMap((t) =>
      ([...ANSWERS, "halal", "vegetarian", "yes"] as const).map(
        (code) => [t(`values.${code}`).toLowerCase(), code] as const,
      ),
    ),
  ])
  const byName = groupedBy(members, ({ name }) => name.replace(/\s/g, ""))
  const lines = new Map<string, ReplyLine>()
  const problems: ReplyProblem[] = []
  let blank = 0
  for (const { rows, sheet } of tables.filter((table) => table.rows.some((row) => !row.every(isBlank)))) {
    const fieldsOf = (row: readonly Cell[] = []) => Array.from(row, (cell) => fields.get(normaliseHeader(textOf(cell))))
    const head = rows
      .slice(0, 15)
      .findIndex((row) => fieldsOf(row).includes("name") && fieldsOf(row).includes("answer"))
    if (head < 0) problems.push({ cell: sheet, kind: "heading", text: "" })
    const columns = fieldsOf(rows[head])
    for (const [at, row] of head < 0 ? [] : [...rows.entries()].slice(head + 1)) {
      const fault = (kind: ReplyProblem["kind"], column: number) =>
        problems.push({ kind, cell: cellName(at, column), text: textOf(row[column]).slice(0, 40) })
      const given: Record<string, string> = {}
      for (const [column, cell] of row.entries()) {
        const text = textOf(cell).trim()
        const field = columns[column]
        if (text === "" || saysNone(text)) continue
        const value =
          field === "answer" || field === "diet" || field === "wheelchair" ? codes.get(text.toLowerCase()) : text
        if (!field || field in given) fault("heading", column)
        else if (isFormula(cell) || value === undefined || (field === "wheelchair" && !["", "yes"].includes(value)))
          fault("value", column)
        else given[field] = value
      }
      if (Object.keys(given).length === 0 || problems.at(-1)?.cell.replace(/^[A-Z]+/, "") === `${at + 1}`) continue
      const [member, namesake] =
        byName
          .get(given.name?.replace(/\s/g, "") ?? "")
          ?.filter((candidate) => !given.code || codeOfMember(candidate) === given.code) ?? []
      const read = unitReply.safeParse(given)
      if (!member || namesake) fault("stranger", columns.indexOf("name"))
      else if (REPLY_FIELDS.every((field) => !given[field])) blank++
      else if (lines.has(member.id)) fault("twice", columns.indexOf("name"))
      else if (!read.success) fault("value", columns.map(String).indexOf(String(read.error.issues[0]?.path[0])))
      else {
        const sound = decideAnswer(null, read.data, member.category)
        if (sound.ok) lines.set(member.id, { ...read.data, participationId: member.id })
        else fault(sound.refusal.code, columns.indexOf("answer"))
      }
    }
  }
  return { lines: [...lines.values()], problems, blank }
}

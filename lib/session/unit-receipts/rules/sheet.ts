import type { Say } from "next-intl"
import { keptForExport } from "@/lib/core/imports/rules/kept"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportTable } from "@/lib/session/documents/schema/report"
import { REPLY_FIELDS, type UnitMember } from "../schema"
import { replyCell } from "./replies"

/** Tells namesakes apart. It begins with a letter, so that no spreadsheet takes it for a number. */
export const codeOfMember = ({ id }: Pick<UnitMember, "id">): string => `R${id.slice(-6)}`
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
export function replyTable(
  members: readonly UnitMember[],
  t: Say<"unitReceipts">,
  handwritten: boolean,
  kept: ReadonlyMap<string, KeptColumns>,
): ReportTable {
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
  const records = members.map(({ id }) => ({ keptColumns: (!handwritten && kept.get(id)) || [] }))
  const further = keptForExport(records)
  return reportTable(
    "",
    [...columns.map(header), ...further.map((column) => [column.header, 7] as const)],
    records.map((record, at) => [...(rows[at] ?? []), ...further.map(({ cell }) => cell(record))]),
    { handwritten },
  )
}

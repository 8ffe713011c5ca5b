import { saysAway } from "@/lib/core/names/rules/behind"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import { textOf } from "@/lib/kernel/sheets/sheet"
import type { Category, PersonValues } from "../../schema"
import { BLANK_PERSON, type FieldName } from "../../schema/fields"
import { needsFrom } from "../needs"
import { categoryIn } from "./category"
import {
  type Complain,
  NO_NAME,
  plainText,
  readDiet,
  readEmail,
  readEthnicity,
  readExecutiveGroup,
  readName,
  readPhone,
  readPresidiumDuty,
  readRank,
  readSex,
  readValue,
  wholeName,
} from "./cells"
import { dutyBehind, dutyNamed } from "./duty"
import { filledBy, IMPORT_FIELDS, type ImportField, isPart, limitOf } from "./fields"
import type { PersonRecord } from "./sheet-people"

/** A row of the file, normalised, with its problems. */
export type ParsedRow = {
  sheet: number
  sheetName: string
  row: number
  block?: number
  part?: number
  /** The original text by import field. */
  cells: Record<string, string>
  values: PersonValues
  /** The fields this file contains. Other fields are never changed. */
  given: ReadonlySet<FieldName>
  problems: CellProblem[]
}

export type ParsedSheet = {
  index: number
  name: string
  category: Category
  mapping: Readonly<Record<string, number>>
  records: PersonRecord[]
}

/** The preview shows cells up to this length. */
const SHOWN_LENGTH = 200

/** Only the cell is left out: a number that cannot be read does not replace the one that is known. */
const LEFT_OUT_ALONE = /^(?:phone_|bad_email$|diet_)/

/** These say that the cell of the name is no name of one person, so it is not judged as one. */
const NO_ONE_NAME: readonly string[] = ["several_names", "line_without_name"]

export function givenFields(sheet: Pick<ParsedSheet, "mapping" | "category">): Set<FieldName> {
  const given = new Set<FieldName>(["category", "listNumber"])
  for (const column of Object.keys(sheet.mapping)) for (const field of filledBy(column)) given.add(field)
  if (sheet.category === "STAFF" && given.has("post")) given.add("duty")
  return given
}

export function parseRow(
  sheet: ParsedSheet,
  record: PersonRecord,
  position: number,
  given: ReadonlySet<FieldName>,
): ParsedRow {
  const problems: CellProblem[] = [...(record.problems ?? [])]
  const complain: Complain = (field, code, severity, data) =>
    problems.push({ field, code, severity, ...(data ? { data } : {}) })
  const { cells } = record
  const text = (field: ImportField) => plainText(field, cells[field], limitOf(field), complain)

  const nobody = problems.some(({ code }) => NO_ONE_NAME.includes(code))
  const named = nobody ? NO_NAME : readName(wholeName(cells.name, cells.givenName), complain)
  const sex = readSex(text("sex"), complain) ?? named.sex
  const category = readCategory(text("category"), sheet.category, complain)
  const remark = text("remark")
  const needs = needsFrom(remark)
  const both = text("unitAndPost")
  const { post, duty: behindPost } = dutyBehind(text("post") || both || named.post, category)
  const behindName = dutyNamed(named.annotation, category)
  const marked = behindPost || behindName || dutyNamed(remark, category)
  // Without a column of duties, the column 职务 may hold nothing but the duty. A deputy gets it only when they are new.
  // A column such as 大会职务 may hold duties in the presidium beside those in a delegation.
  const duties = text("duty").split(/[、，,；;/兼]/u)
  const inPresidium = "presidiumDuty" in sheet.mapping ? [] : duties.filter((part) => /主席团|常务主席/u.test(part))
  const inGroup = inPresidium.length > 0 ? duties.filter((part) => !inPresidium.includes(part)).join(" ") : text("duty")
  const duty = inGroup || marked || ("duty" in sheet.mapping ? "" : dutyNamed(post, category))
  const groupName = text("groupName")
  if (named.annotation !== "" && behindName === "" && !groupName.includes(named.annotation)) {
    const code = saysAway(named.annotation) ? "marked_away" : "annotation_dropped"
    complain("name", code, "warning", { annotation: named.annotation })
  }
  if (cells.away) complain("name", "marked_away", "warning", { annotation: textOf(cells.away) })
  const number = Number(textOf(cells.listNumber).normalize("NFKC"))
  const read = {
    name: named.name,
    sex,
    ethnicity: readEthnicity(text("ethnicity")) || named.ethnicity,
    post,
    phone: readPhone(cells.phone, complain),
    email: readEmail(text("email"), complain),
    category,
    groupName,
    duty,
    rank: readRank(text("rank"), complain),
    presidiumDuty: readPresidiumDuty(text("presidiumDuty") || inPresidium.join(), complain),
    executiveGroup: readExecutiveGroup(text("executiveGroup"), complain),
    listNumber: Number.isInteger(number) && number > 0 && number < 100_000 ? number : position,
    ...needs,
    diet: readDiet(text("diet"), complain) || needs.diet,
    remark,
  } satisfies Partial<PersonValues>
  const others = IMPORT_FIELDS.flatMap((field) =>
    isPart(field) || field in read || !(field in cells) ? [] : [[field, readValue(field, text(field), complain)]],
  )
  const values: PersonValues = { ...BLANK_PERSON, ...Object.fromEntries(others), ...read }
  const shown: Record<string, string> = {}
  for (const [field, cell] of Object.entries(cells)) {
    const raw = textOf(cell)
    if (raw.trim() !== "") shown[field] = raw.slice(0, SHOWN_LENGTH)
  }
  const part = { ...(record.block ? { block: record.block } : {}), ...(record.part ? { part: record.part } : {}) }
  const place = { sheet: sheet.index, sheetName: sheet.name, row: record.row, ...part }
  const lost = problems.flatMap(({ field, code }) => (LEFT_OUT_ALONE.test(code) ? field : []))
  const further: FieldName[] = marked === "" ? [] : ["duty"]
  const known =
    lost.length + further.length > 0 ? new Set([...given, ...further].filter((field) => !lost.includes(field))) : given
  return { ...place, cells: shown, values, given: known, problems }
}

function readCategory(text: string, ofSheet: Category, complain: Complain): Category {
  if (text === "") return ofSheet
  const category = categoryIn(text)
  if (!category) complain("category", "unknown_category", "error", { value: text.slice(0, 20) })
  return category ?? ofSheet
}

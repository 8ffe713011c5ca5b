import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Reshaped } from "@/lib/core/imports/schema/list"
import type { Doubt } from "@/lib/core/imports/schema/preview"
import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import { isRemark, isTotal } from "@/lib/kernel/sheets/records"
import { columnName, isBlank, linesOf, normaliseHeader, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { isChain, wordsOf } from "@/lib/kernel/words"
import { groupKey } from "../groups"
import { type Content, columnsByContent, type Mapping } from "./by-content"
import { categoryIn } from "./category"
import { PEOPLE_COLUMNS } from "./columns"
import { below, headingOf } from "./headings"
import { namesUnit, type PeopleContext } from "./kinds"
import { isNameList, type PersonRecord, readNameLines, type SheetPeople } from "./name-lines"
import { readPlaceRequest } from "./placeholder-text"
import { kindOfWord, NUMBERING } from "./words"

const NAME_HEADINGS: ReadonlySet<string> = new Set(
  `${PEOPLE_COLUMNS.name.headings}|${PEOPLE_COLUMNS.name.fallback}`.split("|").map(normaliseHeader),
)

/** True for several columns below English headings. Only the headings show whether the surname stands first. */
export const hasEnglishHeadings = ({ rows }: Table): boolean =>
  (rows.find(({ length }) => length > 1) ?? [])
    .map(textOf)
    .some((text) => isAlphabetic(text) && /name/i.test(text) && NAME_HEADINGS.has(normaliseHeader(text)))

/** True for typed lines in which something looks like a heading, and what stands below it is not in its columns. */
function isOnlyLines({ rows, lines, notes = [] }: Table): boolean {
  if (!lines) return false
  if (isChain(lines) || notes.some(({ code }) => code === "uneven_lines")) return true
  const header = rows
    .slice(0, 30)
    .findIndex((row) => row.some((cell) => NAME_HEADINGS.has(normaliseHeader(textOf(cell)))))
  const isMoreThanName = (line: string, index: number): boolean =>
    NUMBERING.test(line) ||
    /[:：]|\p{Script=Han}[\s,，]*\d{7}/u.test(line) ||
    (/\p{Script=Han}/u.test(line) && (rows[index]?.length ?? 0) > 1) ||
    wordsOf(line)
      .slice(1)
      .some((word) => ["unit", "groupName", "sex"].includes(kindOfWord(word)))
  return (
    rows[header]?.length === 1 && lines.some((line, at) => at > header && !isRemark(line) && isMoreThanName(line, at))
  )
}

/** The people of columns that were copied without their headings. A column that is not told by its cells goes by its letter. */
function inColumns({ rows }: Table, mapping: Mapping, context: PeopleContext): SheetPeople {
  const fields = new Map(Object.entries(mapping).map(([field, column]) => [column, field]))
  const people: PersonRecord[] = []
  const remarks: { row: number; text: string }[] = []
  let above: Record<string, string> = {}
  for (const [index, row] of rows.entries()) {
    const filled = row.flatMap((cell, column) =>
      isBlank(cell) ? [] : [[fields.get(column) ?? columnName(column), textOf(cell).trim()] as const],
    )
    const cells = Object.fromEntries(filled)
    const text = Object.values(cells).join(" ")
    const isAlone = filled.length === 1
    const heading = isAlone ? headingOf(text) : null
    if (heading) above = below(above, heading)
    else if (isAlone && namesUnit(text, context)) above = { ...above, unit: text }
    else if (isTotal({ cells }) || (isAlone && (isRemark(text) || kindOfWord(text) === "other")))
      remarks.push({ row: index + 1, text })
    else if (filled.length > 0) people.push({ row: index + 1, cells: { ...above, ...cells } })
  }
  return { people, remarks, notes: [] }
}

/** 城关镇：何立秋 is a deputy of 城关镇代表团 where the event has that delegation. A list without groups has units instead. */
function placed({ cells, labelled }: PersonRecord, sheet: string, context: PeopleContext): PersonRecord["cells"] {
  const { unit = "", groupName, ...others } = cells
  if (groupName !== undefined)
    return unit === "" && !context.hasGroups && namesUnit(groupName, context) ? { ...others, unit: groupName } : cells
  if (!labelled || (categoryIn(cells.category ?? sheet) ?? "DEPUTY") !== "DEPUTY") return cells
  const label = groupKey(unit)
  const group = context.groups.find(
    ({ kind, name, shortName }) =>
      kind === "DELEGATION" && (shortName === label || groupKey(name).replace(/代表团$/u, "") === label),
  )
  return group ? { ...others, groupName: group.name } : cells
}

/** The first heading of a field that is written in the script of the `sample`. */
function usualHeading(field: string, sample: string): string {
  const headings = Object.entries(PEOPLE_COLUMNS)
    .find(([name]) => name === field)?.[1]
    .headings.split("|")
  return headings?.find((heading) => isAlphabetic(heading) === isAlphabetic(sample)) ?? field
}

/** People as rows of the `declared` fields. What the list has no field for is kept under its usual heading. */
export function asRows(
  read: SheetPeople,
  sheet: string,
  context: PeopleContext,
  declared: readonly string[],
): Reshaped {
  const people = read.people.map((person) => {
    const { away, ...own } = placed(person, sheet, context)
    const marked = away
      ? [{ field: "name", code: "marked_away", severity: "warning", data: { annotation: away } } as const]
      : []
    const problems = person.problems || away ? [...(person.problems ?? []), ...marked] : undefined
    return { row: person.row, own, problems }
  })
  const used = new Set(["name", ...people.flatMap(({ own }) => Object.keys(own))])
  const keys = [...new Set([...declared.filter((field) => used.has(field)), ...used])]
  const rows = [
    ...people.map(({ row, own, problems }) => ({ row, cells: keys.map((key) => own[key] ?? null), problems })),
    ...read.remarks.map(({ row, text }) => ({ row, cells: [text], isNote: true as const })),
  ]
  return {
    fields: keys.map((key) => (declared.includes(key) ? key : usualHeading(key, people[0]?.own.name ?? ""))),
    rows: rows.sort((a, b) => a.row - b.row),
    // The lines above the first person have been read as headings already.
    titles: [],
    isSure: false,
    notes: [{ code: "read_by_content", data: { sheet, count: people.length } }, ...read.notes],
  }
}

/** In an alphabet, a company may look like a person. */
const whichNames = (sheet: string, { mappings, isSideBySide }: Content): Doubt => ({
  key: `name_columns:${sheet}`.slice(0, 200),
  code: "name_columns",
  options: [
    ...mappings.map(({ example }, at) => ({ id: String(at), label: example })),
    ...(isSideBySide ? plainOptions("allColumns") : []),
  ],
  likely: !isSideBySide ? "0" : mappings.length > 2 ? "allColumns" : undefined,
  lasting: [],
})

/** The people of a sheet without headings: lines of names, or columns that are told by their cells. Null for any other sheet. */
export function reshapePeople(
  table: Table,
  { known, hasMain }: { readonly known: number; readonly hasMain: boolean },
  context: PeopleContext,
  declared: readonly string[],
): Reshaped | null {
  if ((hasMain || known > 1) && !isOnlyLines(table)) return null
  // The quotation marks of `"Lee, Ann" <ann@example.org>` make a mail program's list look like a spreadsheet's.
  const isAddressList = table.rows.some((row) => row.some((cell) => /\S ?<[^<>@]{1,64}@/.test(textOf(cell))))
  const asksForPlaces =
    context.holdsPlaces && table.lines?.some((line) => !line.includes("\t") && readPlaceRequest(line)?.isExplicit)
  const content = isAddressList || asksForPlaces ? null : columnsByContent(table)
  if (content?.hasHeadings) return null
  const read = (mapping?: Mapping): SheetPeople =>
    mapping
      ? inColumns(table, mapping, context)
      : readNameLines(linesOf(table), context.holdsPlaces ? { units: [] } : {})
  const rowsOf = (people: SheetPeople): Reshaped => asRows(people, table.sheet, context, declared)
  const [first, second] = content?.mappings ?? []
  if (content && first && second && isAlphabetic(first.example)) {
    const reshape = (answer: string): Reshaped => rowsOf(read(content.mappings[Number(answer)]?.mapping))
    return { ...reshape("0"), choice: { doubt: whichNames(table.sheet, content), reshape } }
  }
  if (first && !content?.isSideBySide) return rowsOf(read(first.mapping))
  const people = read()
  return isNameList(people) ? rowsOf(people) : null
}

import type { FileNote } from "@/lib/kernel/file-note"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type Cell, isBlank, saysNone, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import type { Columns, List, Reshaped, ValuesOf } from "../schema/list"
import {
  type Counts,
  KEEP,
  KEYS,
  type Preview,
  type PreviewSheet,
  READ,
  ROW_STATUSES,
  SHEET_SHAPES,
} from "../schema/preview"
import { givenAbove, labelsAbove, mayStandAbove } from "./above"
import type { Reader } from "./assigning"
import { usesOf } from "./columns"
import { type Doubts, plainOptions } from "./doubts"
import { firstHeader, HEADER_ROWS, type Header, headerAt, NO_HEADER } from "./header"
import { Vocabulary } from "./headings"
import { withLines } from "./lines"
import { readRows, type Settled } from "./read-rows"
import { fixedUses, reshapedSection } from "./reshaped"
import type { ImportRow } from "./row"
import { type Section, sectionsOf } from "./sections"
import { preferSheet } from "./sort-rows"
import { withWholeDays } from "./split-days"
import { findStateColumns } from "./states"

/** A file as one list. The noun gives each of `records` its verdict, and `preview` then shows all rows. */
export type ReadList<Values> = {
  readonly records: readonly ImportRow<Values>[]
  /** The rows that are left out because the file marks them as gone. `readLeftOut` reads their values. */
  readonly gone: readonly ImportRow<Values>[]
  preview(notes: readonly FileNote[]): Omit<Preview, "digest" | "others">
}

/** So many cells of a column tell whether its values fit a field. */
const SAMPLE = 50
/** The reader's notes on these say that they were read. Here they are questions. */
const ASKED_NOTES: readonly string[] = ["hidden_rows", "struck_rows"]

/** Notes on how text was cut into columns say nothing of a sheet that is reshaped. */
const OF_COLUMNS: readonly string[] = ["delimiter", "uneven_lines"]

/** A sheet as its reader sees it. The rows of a merged cell follow its first. */
function asDisplayed(table: Table): Table {
  if (!table.displayed) return table
  const rows = table.rows.map((cells) => [...cells])
  const heights = new Map((table.merges ?? []).map(({ row, column, rows: height }) => [`${row} ${column}`, height]))
  for (const { row, column, text } of table.displayed)
    for (const cells of rows.slice(row, row + (heights.get(`${row} ${column}`) ?? 1))) cells[column] = text
  return { ...table, rows }
}

/** A title or a note that gives colours a meaning. */
const OF_COLOURS = /底纹|底色|标[红黄绿蓝]|[红黄绿蓝灰]色(?:字|背景|填充|标|为|表示)/u

type Sheet = {
  readonly table: Table
  readonly index: number
  readonly header: Header
  readonly reshaped: Reshaped | null
  readonly read: boolean
}

/** The records of a sheet that is no list under headings. The user's choice of its shape goes before that of a row of headings. */
function reshapeSheet<Context>(
  table: Table,
  index: number,
  header: Header,
  hasChosenHeader: boolean,
  { list, context, doubts }: Reader<Context>,
): Reshaped | null {
  const key = KEYS.shape(index)
  const shape = SHEET_SHAPES.find((each) => each === doubts.given(key))
  if (hasChosenHeader && shape !== "grid") return null
  const reshaped = list.reshape?.(table, header, context, shape) ?? null
  if (shape || table.hidden || reshaped?.grid !== "guessed") return reshaped
  const doubt = {
    key,
    code: "shape",
    data: { sheet: table.sheet },
    options: plainOptions(...SHEET_SHAPES),
    assumed: "grid",
    lasting: [],
  }
  return doubts.ask(doubt) === "grid" ? reshaped : (list.reshape?.(table, header, context, "list") ?? null)
}

/** The sheets with most of what the list needs are read, so a side sheet neither stops the file nor adds to it. */
function sheetsOf<Context>(tables: readonly Table[], reader: Reader<Context>): Sheet[] {
  const { list, vocabulary, doubts } = reader
  const isNeeded = (field: string): boolean => list.columns[field]?.needed === true && !list.columns[field].above
  const weight = (fields: readonly string[]): number =>
    1000 + fields.filter(isNeeded).length + (fields.some((field) => list.columns[field]?.telling) ? 0.5 : 0)
  const sheets = tables.map((table, index) => {
    const chosen = Number(doubts.given(KEYS.header(index)) ?? Number.NaN)
    const found = chosen > 0 ? headerAt(table.rows, chosen - 1, vocabulary) : firstHeader(table.rows, vocabulary)
    const header = chosen === 0 ? NO_HEADER : found
    const reshaped = reshapeSheet(table, index, header, chosen > 0, reader)
    if (reshaped) {
      const rank = table.hidden ? -1 : reshaped.isSure ? weight(Object.keys(list.columns)) : 999
      return { table, index, header: NO_HEADER, reshaped, rank }
    }
    const fields = new Set(header.headings.flatMap(({ lower }) => vocabulary.fieldsOf(lower)))
    const isEmpty = table.hidden || table.rows.length <= header.last + 1
    const rank = isEmpty ? -1 : header.hasMain ? weight([...fields]) : header.known
    return { table, index, header, reshaped, rank }
  })
  const best = Math.max(0, ...sheets.map(({ rank }) => rank))
  const first = sheets.find(({ rank }) => rank === best)
  const wordsOf = ({ headings }: Header): string => headings.map(({ lower }) => lower).join("\n")
  return sheets.map(({ rank, ...sheet }) => {
    const isAlike =
      sheet.header.hasMain ||
      sheet.reshaped !== null ||
      (first !== undefined && wordsOf(sheet.header) === wordsOf(first.header))
    const chosen = doubts.given(KEYS.sheet(sheet.index))
    const read = chosen ? chosen === READ : rank === best && isAlike
    const choice = read ? sheet.reshaped?.choice : undefined
    const answer = choice && doubts.ask(choice.doubt)
    return { ...sheet, read, reshaped: choice && answer ? choice.reshape(answer) : sheet.reshaped }
  })
}

function withStates<Context>(alike: readonly Omit<Settled, "states">[], reader: Reader<Context>): Settled[] {
  const states = findStateColumns(alike, reader)
  return alike.map((section) => ({ ...section, states }))
}

/** The lines of sections under the same headings, and one use for each of their columns. */
function settle<Context>(alike: readonly Section[], reader: Reader<Context>): Settled[] {
  const { list, vocabulary, context, doubts } = reader
  const columns = alike[0]?.columns ?? []
  const namesGroup = (text: string, field?: string): boolean =>
    Object.entries(list.columns).some(
      ([key, { above, kind }]) => above && (field ?? key) === key && kind.names?.(text, context),
    )
  const linesWith = (main: number): ReturnType<typeof withLines> =>
    withLines(alike, { main, namesGroup, doubts, repeats: list.repeats })
  const headed = columns.findIndex((column) => vocabulary.meaningOf(column).known.includes(list.main))
  const lined = linesWith(headed)
  const entries = lined.flatMap(({ lines }) => lines.filter(({ kind }) => kind === "entry"))
  const sampled = columns.map((column, at) => {
    const sample: Cell[] = []
    for (const { cells } of entries) {
      const cell = cells[at] ?? null
      if (!isBlank(cell) && !saysNone(textOf(cell))) sample.push(cell)
      if (sample.length === SAMPLE) break
    }
    return { ...column, sample }
  })
  const isGiven = (field: string): boolean =>
    lined.every(
      (section) =>
        givenAbove(section, field, reader) !== undefined ||
        section.lines.some(({ group }) => group !== "" && namesGroup(group, field)),
    )
  const uses = usesOf(sampled, reader, isGiven)
  const main = vocabulary.mainAmong(uses.columns)
  const sections = (main === headed ? lined : linesWith(main)).map((section) => ({ ...section, uses }))
  return withStates(sections, reader)
}

/** The labels above a section that name a field for which it has no column, and that are not read for its rows. */
const labelsUnread = <Context>(section: Settled, { list, vocabulary }: Reader<Context>): string[] =>
  labelsAbove(section).flatMap(([whole, label = ""]) => {
    const fields = list.readsAllLines ? [] : vocabulary.fieldsOf(label)
    const isRead = (field: string): boolean =>
      mayStandAbove(list, field) || section.uses.columns.some(({ use }) => use === field)
    return fields.length > 0 && !fields.some(isRead) ? [whole] : []
  })

function notesOf<Context>(sheets: readonly Sheet[], sections: readonly Settled[], reader: Reader<Context>): FileNote[] {
  const named = (code: string, key: string, names: readonly string[]): FileNote[] =>
    names.length > 0 ? [{ code, data: { [key]: { list: [...new Set(names)] } } }] : []
  const unread = sheets.filter(({ read, table }) => !read && table.rows.length > 0).map(({ table }) => table)
  const namesOf = (tables: readonly Table[]): string[] => tables.map(({ sheet }) => sheet)
  const kept = sections.flatMap(({ uses, lines, states }) =>
    uses.columns.filter(
      ({ use }, at) =>
        use === KEEP &&
        !states.some(({ position }) => position === at) &&
        lines.some(({ cells }) => !isBlank(cells[at])),
    ),
  )
  const speaksOfColours = ({ titles, lines }: Settled): boolean =>
    [...titles, ...lines.flatMap(({ kind, cells }) => (kind === "note" ? cells.map(textOf) : []))].some((text) =>
      OF_COLOURS.test(text),
    )
  const own = sheets.flatMap(({ read, table, reshaped }) =>
    !read
      ? []
      : [
          ...(table.notes ?? []).filter(({ code }) => !reshaped || !OF_COLUMNS.includes(code)),
          ...(reshaped?.notes ?? []),
        ],
  )
  return [
    ...new Set(own.filter(({ code }) => !ASKED_NOTES.includes(code))),
    ...named("sheets_beside", "sheets", namesOf(sections.filter(({ block }) => block > 0).map(({ table }) => table))),
    ...named(
      "comments_unread",
      "sheets",
      namesOf(sections.map(({ table }) => table).filter(({ hasComments }) => hasComments)),
    ),
    ...named("colours_unread", "sheets", namesOf(sections.filter(speaksOfColours).map(({ table }) => table))),
    ...named(
      "labels_unread",
      "labels",
      sections.flatMap((section) => labelsUnread(section, reader)),
    ),
    ...named("sheets_left", "sheets", namesOf(unread.filter(({ hidden }) => !hidden))),
    ...named("hidden_sheets", "sheets", namesOf(unread.filter(({ hidden }) => hidden))),
    ...named("sheets_too_big", "sheets", namesOf(sheets.map(({ table }) => table).filter(({ refusal }) => refusal))),
    ...named(
      "columns_kept",
      "columns",
      kept.map(({ heading }) => heading),
    ),
  ]
}

const previewSheet = <Context>(
  { table, index, header, read, reshaped }: Sheet,
  { list, context }: Reader<Context>,
): PreviewSheet => ({
  ...(read && (reshaped?.grid || list.mayBeGrid?.(table, context)) ? { shape: reshaped?.grid ? "grid" : "list" } : {}),
  index,
  name: table.sheet,
  read,
  header: header.last < 0 ? 0 : header.first + 1,
  firstRows: table.rows
    .slice(0, HEADER_ROWS)
    .map((row) => row.map(textOf).filter(Boolean).slice(0, 4).join(" ").slice(0, 40)),
})

/**
 * Reads the sheets of a file as a declared list, and puts what they leave open to `doubts`. Refusals: too_many_records, and that of a sheet
 * beyond the limits, unless another sheet is the list.
 */
export function readList<Context, Declared extends Columns<Context>>(
  list: List<Context, Declared>,
  file: { readonly name: string; readonly tables: readonly Table[] },
  context: Context,
  doubts: Doubts,
): Outcome<ReadList<ValuesOf<Declared>>> {
  const reader: Reader<Context> = { list, context, doubts, vocabulary: new Vocabulary(list) }
  const sheets = sheetsOf(file.tables.map(asDisplayed).map(withWholeDays), reader)
  const refusal = file.tables.find((table) => table.refusal)?.refusal
  if (refusal && !sheets.some(({ read, header, reshaped }) => read && (header.hasMain || reshaped)))
    return refuse(refusal)
  const found = sheets.flatMap(({ table, index, header, reshaped, read }) =>
    read && !reshaped ? sectionsOf(table, index, header, reader.vocabulary, doubts) : [],
  )
  const shapes = groupedBy(found, ({ columns }) => columns.map(({ key }) => key).join("\n"))
  const sections = [...shapes.values()].flatMap((alike) => settle(alike, reader))
  const own = sheets.flatMap(({ read, reshaped, ...sheet }) => (read && reshaped ? [{ ...sheet, reshaped }] : []))
  for (const [fields, alike] of groupedBy(own, ({ reshaped }) => reshaped.fields.join("|"))) {
    const uses = fixedUses(fields.split("|"), list.columns)
    const parts = alike.map(({ table, index, reshaped }) => ({
      ...reshapedSection(table, index, reshaped, doubts),
      uses,
    }))
    sections.push(...withStates(parts, reader))
  }
  if (sections.reduce((sum, { lines }) => sum + lines.length, 0) > list.most)
    return refuse({ code: "too_many_records", most: list.most })
  const rows = readRows(sections, reader, file.name)
  const all = rows.flat()
  if (!list.repeats && !list.sheetsDiffer) preferSheet(all, list.main, file.tables)
  // Each value was read by the kind that the list declares for its field.
  const typed = all as unknown as ImportRow<ValuesOf<Declared>>[]
  const records = typed.filter(({ status }) => status === undefined || (list.readsAllLines && status === "skipped"))

  function preview(notes: readonly FileNote[]): Omit<Preview, "digest" | "others"> {
    const byUses = groupedBy([...sections.entries()], ([, { uses }]) => uses)
    const tables = [...byUses].map(([{ columns }, same]) => ({
      columns,
      rows: same.flatMap(([at]) => rows[at] ?? []).map((row) => row.preview()),
    }))
    const statuses = groupedBy(
      tables.flatMap((table) => table.rows),
      ({ status }) => status,
    )
    return {
      words: list.words,
      fields: Object.keys(list.columns),
      sheets: sheets.filter(({ table }) => table.rows.length > 0).map((sheet) => previewSheet(sheet, reader)),
      questions: doubts.questions(),
      notes: [...notesOf(sheets, sections, reader), ...notes],
      tables,
      counts: Object.fromEntries(ROW_STATUSES.map((status) => [status, statuses.get(status)?.length ?? 0])) as Counts,
    }
  }
  const gone = typed.filter(({ problems }) => problems.some(({ code }) => code === "row_gone" || code === "row_state"))
  return accept({ records, gone, preview })
}

import type { FileNote } from "@/lib/kernel/file-note"
import { phrases } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import { isRemark } from "@/lib/kernel/sheets/records"
import { isChain } from "@/lib/kernel/words"
import { below, headingOf, type ListHeading } from "./headings"
import { readLatinLine } from "./latin-line"
import { FIELD_LABEL, isNameLike, type LinePerson, labelCells, peopleIn, type Word, wordsIn } from "./line"
import { type LinePart, splitPlaceRequests } from "./placeholder-text"
import { NUMBERING } from "./words"

/** One person of a sheet without headings. `problems`: what was doubtful in their line. `labelled`: their unit stands before a colon. */
export type PersonRecord = {
  readonly row: number
  readonly cells: Readonly<Record<string, string>>
  readonly problems?: readonly CellProblem[]
  readonly labelled?: boolean
}
export type SheetPeople = {
  readonly people: readonly PersonRecord[]
  /** The lines that only belong to the sheet: 合计, 说明, signatures. */
  readonly remarks: readonly { readonly row: number; readonly text: string }[]
  /** What was assumed to find them. */
  readonly notes: readonly FileNote[]
}

const ASIDE =
  /^(?:[（(][^()（）]*[)）]$|[-—=_*~]{3,}$|[（(]?例如?[\s:：]|(?:会议)?(?:时\s*间|地\s*点|日\s*期)\s*[:：]|\d{4}\s*年[\d\s月日]*$)/u

/** 参会人员名单, the name of a meeting, and the headings of columns. */
const TITLE =
  /(?:名[单册]|通知|安排|如下|(?<!代)表|(?<![参到与])会议?|^(?:参[会加]|与会|出席)(?:人员|单位|范围|领导))(?:[(（][^()（）]{0,30}[)）])?[】》:：]?$|^(?:序号|姓\s{0,3}名)(?![:：])|\b(?:list|names?|attendees|participants|meeting|conference):?$/iu

const isLoneUnit = ([word, ...others]: readonly Word[], next: readonly Word[]): boolean =>
  others.length === 0 &&
  (word?.kind === "unit" ? next.some(isNameLike) : word?.kind === "either" && next.filter(isNameLike).length > 2)

/** True when the lines are numbered, or more of them have one name with details than have several names. */
function hasOnePerLine(lines: readonly string[], words: readonly (readonly Word[])[]): boolean {
  const longer = words.flatMap((own, index) => (own.length > 1 ? { own, line: lines[index] ?? "" } : []))
  const single = longer.filter(({ own, line }) => {
    const names = own.filter(({ kind }) => kind === "name").length
    return names === 1 || (names === 2 && NUMBERING.test(line))
  })
  return single.length * 2 > longer.filter(({ own }) => own.some(({ kind }) => kind === "name")).length
}

const MOST_JOINED = 12
const NAME_LABEL = /^[\d.、\s]*姓\s*名\s*[:：]/u

/** A remark that is broken over two lines, and the lines 单位：… below 姓名：…, join the line above. Their own stay, blank. */
function joined(written: readonly string[]): string[] {
  const lines = written.map((line) => line.trim())
  let last = 0
  for (const [index, line] of lines.entries()) {
    const above = index > 0 ? (lines[last] ?? "") : ""
    const isDetail = NAME_LABEL.test(above) && !NAME_LABEL.test(line) && line.search(FIELD_LABEL) === 0
    const isRest = /[(（][^()（）]{0,20}$/u.test(above) && /^[^()（）]{0,20}[)）]/u.test(line) && !NUMBERING.test(line)
    if ((isDetail || isRest) && index - last < MOST_JOINED) {
      lines[last] = `${above}${isDetail ? " " : ""}${line}`
      lines[index] = ""
    } else if (line !== "") last = index
  }
  return lines
}

type PlaceLine = { readonly heading: ListHeading | null; readonly parts: readonly LinePart[] }

function readPlaceLine(line: string, isLikely: boolean, units: readonly string[]): PlaceLine | null {
  if (isRemark(line) || ASIDE.test(line) || /[:：]$/u.test(line)) return null
  const [, label = "", rest = ""] = /^([^:：]{2,12})[:：](.+)$/u.exec(line) ?? []
  const heading = headingOf(label.replace(/^(?:参[会加]|出席)(?:单位|人员)?$/u, "出席人员").replace(/单位$/u, ""))
  const parts = splitPlaceRequests(heading ? rest : line, isLikely, units)
  return parts.length > 0 ? { heading, parts } : null
}

/** The lines that ask for places. A lone unit above names without a unit is their heading, unless it ends a run of units. */
function findPlaceLines(
  lines: readonly string[],
  words: readonly (readonly Word[])[],
  units: readonly string[],
): (PlaceLine | null)[] {
  const sure = lines.map((line) => readPlaceLine(line, false, units))
  const areMostUnits = sure.filter(Boolean).length * 2 > lines.filter(Boolean).length
  const all = areMostUnits ? lines.map((line) => readPlaceLine(line, true, units)) : sure
  return all.map((found, at) => {
    const line = lines[at] ?? ""
    if (!found || found.heading || found.parts.length > 1 || all[at - 1] || /^\d/.test(line)) return found
    const below = lines[at + 1] ? at + 1 : at + 2
    const next = all[below] ? [] : (words[below] ?? [])
    const headsNames = next.some(isNameLike) && !next.some(({ kind }) => kind === "unit")
    return headsNames && (!found.parts[0]?.request?.isExplicit || headingOf(line)) ? null : found
  })
}

/** Reads the lines of a list from the top, and remembers the headings that it has passed. */
class LineReader {
  readonly people: PersonRecord[] = []
  readonly remarks: { row: number; text: string }[] = []
  readonly counted: { group: string; stated: number; count: number }[] = []
  private above: Record<string, string> = {}
  /** 副团长： on a line of its own holds for the next line only. */
  private label: Record<string, string> = {}

  constructor(
    private readonly onePerLine: boolean,
    private readonly skipsOnlyTitles: boolean,
  ) {}

  remark(row: number, line: string): void {
    this.remarks.push({ row, text: line })
  }

  private head(heading: ListHeading): void {
    this.above = below(this.above, heading)
    if (heading.stated !== null) this.counted.push({ group: heading.value, stated: heading.stated, count: 0 })
  }

  /** `next`: the words of the line below. */
  read(row: number, line: string, words: readonly Word[], next: readonly Word[]): void {
    const [first] = words
    const heading = headingOf(line)
    if (heading) this.head(heading)
    else if (!first || isRemark(line) || ASIDE.test(line)) this.remark(row, line)
    else if (!/^\d|[参到]会$/u.test(line) && !readLatinLine(line) && isLoneUnit(words, next))
      this.head({ field: "groupName", value: first.text, stated: null })
    else this.readLabelled(row, line, first, words)
  }

  /** A line that asks for places, perhaps between names. */
  readPlaces(row: number, { heading, parts }: PlaceLine): void {
    if (heading) this.head(heading)
    const problems = [{ field: "name", code: "place_held", severity: "note" }] as const
    for (const { text, request } of parts)
      if (request) this.people.push({ row, cells: { ...this.above, name: text }, problems })
      else this.readPeople(row, text, wordsIn(text))
  }

  private readLabelled(row: number, line: string, first: Word, words: readonly Word[]): void {
    // A label that is a heading holds for the lines below it too: a long list is broken into lines.
    const labelled = first.label ? headingOf(first.text) : null
    if (labelled) this.head(labelled)
    else if (first.label) delete this.above.away
    if (first.label && words.length === 1 && !("remark" in labelCells(first))) this.label = labelCells(first)
    else this.readPeople(row, line, words)
  }

  private readPeople(row: number, line: string, words: readonly Word[]): void {
    const found: LinePerson[] =
      readLatinLine(line)?.map((cells) => ({ cells, problems: [] })) ?? peopleIn(words, this.onePerLine)
    const unsure = found.every(({ problems }) => problems.some(({ code }) => code === "unsure_name"))
    const isSentence = found.length === 0 || (unsure && words.some(({ kind }) => kind === "other"))
    const mayBeTitle = !this.skipsOnlyTitles || TITLE.test(line)
    if (isSentence && mayBeTitle && this.people.length === 0 && !NUMBERING.test(line)) {
      this.remark(row, line)
      return
    }
    if (found.length === 0) {
      const data = { value: line.slice(0, 60) }
      const problem = { field: "name", code: "line_without_name", severity: "error", data } as const
      this.people.push({ row, cells: { name: line }, problems: [problem] })
    }
    const labels = new Set(words.filter(({ label }) => label).map(({ text }) => text))
    for (const person of found) {
      const cells = { ...this.above, ...this.label, ...person.cells }
      // A label on the line above gives way to the person's own word, and is kept as a remark.
      const overruled = Object.entries(this.label).flatMap(([field, text]) => (cells[field] === text ? [] : text))
      if (overruled.length > 0) cells.remark = phrases([...overruled, cells.remark], officeLocale())
      const labelled = "unit" in this.label || labels.has(cells.unit ?? "")
      this.people.push({ row, cells, problems: person.problems, labelled })
      const counted = this.counted.at(-1)
      if (counted && counted.group === cells.groupName) counted.count += 1
    }
    this.label = {}
  }
}

/**
 * The people of a list that has no columns: a name in each line or many, with or without details, below headings of
 * delegations. Every line becomes people, a heading, a remark or an error. With the directory's `units`, a unit without a name
 * holds a place. Sentences above the first name are remarks; with `skipsOnlyTitles` only titles are.
 */
export function readNameLines(
  written: readonly string[],
  { units, skipsOnlyTitles = false }: { units?: readonly string[]; skipsOnlyTitles?: boolean } = {},
): SheetPeople {
  const lines = joined(written)
  const start = isChain(lines) ? lines.findIndex((line) => /^1\s*[.．、]/u.test(line)) : 0
  const withKind = (word: Word): Word =>
    isNameLike(word) && units?.includes(word.text) ? { ...word, kind: "unit" } : word
  const words = lines.map((line, index) => (index < start ? [] : wordsIn(line).map(withKind)))
  const places = units ? findPlaceLines(lines, words, units) : []
  const reader = new LineReader(hasOnePerLine(lines, words), skipsOnlyTitles)
  for (const [index, line] of lines.entries()) {
    const next = words[index + 1]?.length ? words[index + 1] : words[index + 2]
    if (line === "") continue
    const place = places[index]
    if (index < start) reader.remark(index + 1, line)
    else if (place) reader.readPlaces(index + 1, place)
    else reader.read(index + 1, line, words[index] ?? [], next ?? [])
  }
  const { people, remarks, counted } = reader
  const differing = counted.filter(({ stated, count }) => stated !== count)
  return { people, remarks, notes: differing.map((data): FileNote => ({ code: "count_differs", data })) }
}

/** True when what was read looks like a list of people, and not like some other text in which a few words could be names. */
export function isNameList({ people }: SheetPeople): boolean {
  const doubted = people.filter(({ problems = [] }) =>
    problems.some(({ code }) => code === "line_without_name" || code === "unsure_name"),
  )
  const bare = people.every(
    ({ cells, problems = [] }) => Object.keys(cells).length === 1 && problems[0]?.severity !== "error",
  )
  return people.length > 0 && (doubted.length * 2 <= people.length || (bare && people.length > 2))
}

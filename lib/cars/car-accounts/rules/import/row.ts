import { fenOf } from "@/lib/kernel/money"
import {
  type CellProblem,
  type FieldChange,
  hasErrors,
  type PreviewRow,
  type RowStatus,
} from "@/lib/kernel/sheets/import"
import type { SheetRecord } from "@/lib/kernel/sheets/records"
import { isFormula, saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { dayAfter, daysOf, realDay } from "@/lib/kernel/when/days"
import { monthsAfter } from "@/lib/kernel/when/period"
import { cellText } from "@/lib/kernel/when/plain"
import { yesOrNo } from "@/lib/kernel/yes-no"

const MONTH = /^(\d{4}) ?[年./-] ?(\d{1,2}) ?月?$/
const NUMBER = /^(?:约 ?)?(\d{1,3}(?:,\d{3})+|\d+)(\.\d+)? ?(.*)$/

/** Names are the same however they are spaced, and in whatever width or case. */
export const plainKey = (name: string): string =>
  name
    .normalize("NFKC")
    .replace(/[\s·•.-]/g, "")
    .toUpperCase()

/** One row of a file while it is read. A blank cell reads as undefined. So does one that cannot be read, which also leaves an error. */
export class FileRow {
  readonly problems: CellProblem[] = []

  /** `near`: a day of the year in which days without a year lie; null when the sheet names none. */
  constructor(
    readonly sheet: number,
    readonly record: SheetRecord,
    readonly when: WhenReader,
    private readonly near: string | null,
  ) {}

  get failed(): boolean {
    return hasErrors(this.problems)
  }

  fail(field: string | null, code: string, data: CellProblem["data"] = {}): undefined {
    this.problems.push({ field, code, severity: "error", data })
  }

  warn(field: string | null, code: string, data: CellProblem["data"] = {}): void {
    this.problems.push({ field, code, severity: "warning", data })
  }

  text(field: string, limit = 200): string | undefined {
    const cell = this.record.cells[field]
    if (isFormula(cell)) return this.fail(field, "formula_unread", { value: cell.text })
    const text = cellText(textOf(cell)).replace(/\s+/g, " ").trim()
    if (text.length > limit) return this.fail(field, "text_too_long", { limit })
    return text === "" || saysNone(text) ? undefined : text
  }

  /** The cell through `reader`, which returns null for what it cannot read. */
  read<Value>(field: string, reader: (text: string) => Value | null, code = "unknown_value"): Value | undefined {
    const text = this.text(field)
    return text === undefined ? undefined : (reader(text.normalize("NFKC")) ?? this.fail(field, code, { value: text }))
  }

  /** `unit`: what may follow the number. */
  number(field: string, unit: RegExp, least: number, most: number): number | undefined {
    const value = this.read(field, (text) => numberIn(text, unit), "car_number_unreadable")
    return value === undefined || (value >= least && value <= most)
      ? value
      : this.fail(field, "car_number_outside", { value, least, most })
  }

  fen(field: string, most: number): number | undefined {
    return this.read(
      field,
      (text) => [fenOf(text)].find((fen) => fen !== null && fen >= 0 && fen <= most) ?? null,
      "car_amount_unreadable",
    )
  }

  yes(field: string): boolean | undefined {
    return this.read(field, (text) => yesOrNo(text))
  }

  /** An ISO day. `last`: the day of the row above, for "6日". */
  day(field: string, last: string | null = null): string | undefined {
    const value = this.text(field)
    if (value === undefined) return undefined
    const written = this.when(this.record.cells[field], "day")
    const read = written && daysOf(written.days, { near: this.near, last, first: null })
    if (read && "problem" in read) return this.fail(field, read.problem, { value })
    const [day, other] = read?.days ?? []
    return day && !other && day >= "2000" && day < "2201" ? day : this.fail(field, "day_unreadable", { value })
  }

  /** The last day of a validity. Inspections are valid to the end of a month, and some licences for ever. */
  until(field: string): string | undefined {
    const text = textOf(this.record.cells[field]).normalize("NFKC").trim()
    if (/^(?:长期|永久)(?:有效)?$/.test(text)) return ""
    const [, year, month] = MONTH.exec(text) ?? []
    const first = year ? realDay(Number(year), Number(month), 1) : null
    return first ? dayAfter(monthsAfter(first, 1), -1) : this.day(field)
  }

  /** The row as the preview shows it. With an error, nothing of it is written. */
  shown(status: RowStatus, changes: readonly FieldChange[] = []): PreviewRow {
    const { row, block, cells } = this.record
    const texts = Object.entries(cells).map(([field, cell]) => [field, textOf(cell).trim().slice(0, 200)])
    return {
      sheet: this.sheet,
      row,
      ...(block ? { block } : {}),
      status: this.failed ? "error" : status,
      cells: Object.fromEntries(texts.filter(([, text]) => text !== "")),
      problems: this.problems,
      changes: this.failed ? [] : changes,
    }
  }
}

/** "1,200", "45 公里"; null for anything else. */
export function numberIn(text: string, unit: RegExp): number | null {
  const [, whole, part = "", rest = ""] = NUMBER.exec(text) ?? []
  return whole !== undefined && (rest === "" || unit.test(rest)) ? Number(whole.replaceAll(",", "") + part) : null
}

export const KILOMETRES = /^(?:km|公里|千米)$/i

type Values = Readonly<Record<string, string | number | boolean | undefined>>

/** The values that a row gives. A blank cell changes nothing. */
export function given<Of extends Values>(values: Of): { [Field in keyof Of]?: Exclude<Of[Field], undefined> } {
  const kept = {}
  for (const [field, value] of Object.entries(values)) if (value !== undefined) Object.assign(kept, { [field]: value })
  return kept
}

export const changesTo = (before: Values, after: Values): FieldChange[] =>
  Object.entries(after)
    .filter(([field, value]) => value !== undefined && value !== before[field])
    .map(([field, value]) => ({ field, from: String(before[field] ?? ""), to: String(value) }))

/** What importing one list would do. */
export type ListPlan<Write> = { readonly rows: readonly PreviewRow[]; readonly writes: readonly Write[] }

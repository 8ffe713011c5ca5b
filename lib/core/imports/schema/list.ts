import type { FileNote } from "@/lib/kernel/file-note"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"
import type { Doubt, SheetShape, Shown } from "./preview"

/** A cell that is not blank, while a kind reads it. `Context` is what the list knows of the office. */
export type CellAt<Context> = {
  readonly cell: Cell
  readonly text: string
  readonly field: string
  /** Only the fit of its column is tried, so nothing is known of its row. */
  readonly isTrial?: true
  readonly heading: string
  /** What its heading says in brackets, such as a unit. */
  readonly remark: string
  readonly context: Context
  /** The values of the row's fields that are declared before this one. */
  readonly earlier: Readonly<Record<string, unknown>>
  /** What stands above the row, the most telling first: its group, the title, the names of sheet and file. */
  readonly above: readonly string[]
  fail(code: string, data?: CellProblem["data"]): undefined
  warn(code: string, data?: CellProblem["data"]): void
  /** The answer. Without one the row waits. */
  ask(doubt: Doubt): string | undefined
  /** What the cell is read as, where that is not its text. */
  show(...values: Shown[]): void
  /** Keeps a part of the cell that is no part of its value with the record. */
  keep?(heading: string, text: string): void
}

/** A kind of value. */
export type Kind<Value, Context = unknown> = {
  /** What a cell holds, for docs/reference/lists.md. */
  readonly holds: string
  /** Undefined after `fail`, without an answer, and for a cell that says nothing. */
  read(at: CellAt<Context>): Value | undefined
  /** Whether a text is like its values, where `read` takes nearly anything. */
  fits?(text: string): boolean
  /** Whether a text can hardly be anything else, so that a column of such texts is asked about under any heading. */
  betrays?(text: string, context: Context): boolean
  /** One value of two: from two columns, or from the rows beside one merged name. */
  join?(first: Value, second: Value): Value
  /** The cell is the value, whatever it holds, because the noun reads it together with others. `read` is not called. */
  readonly asWritten?: true
  /** A merged cell counts for its first row only, as an amount does. */
  readonly once?: true
  /** Sees every cell of its columns before any is read. */
  survey?(text: string, context: Context): void
  /** Whether a text that stands by itself, as a group's row or a sheet's name does, is such a value. */
  names?(text: string, context: Context): boolean
}

type Column<Value, Context> = {
  /** Parted by bars. A heading that two columns have goes to the one that the file lacks otherwise. */
  readonly headings: string
  /** Headings that are this field only in a file that has no other column for it, the likeliest first. */
  readonly fallback?: string
  readonly kind: Kind<Value, Context>
  /** Of two columns for it, a command takes the one with the earlier heading, and says so. */
  readonly isRanked?: true
  /** A sheet with one of these fields goes before a sheet with none. */
  readonly telling?: true
  /** A file without it raises a question. */
  readonly needed?: true
  /** The only column whose cells betray it is taken under any heading. That is stated instead of asked. */
  readonly isToldByValues?: true
  /** Whether a text could be its value. A file without the field is asked about its unread columns of such texts. */
  wanted?(text: string, context: Context, columnOf: (field: string) => ToldColumn | undefined): boolean
  /** Fields whose column makes that question unnecessary. */
  readonly unless?: readonly string[]
  /** Fields whose cell is read instead where its own is blank. */
  readonly orElse?: readonly string[]
  /** A command does without it instead of asking, and says so. */
  readonly isDispensable?: true
  /** Several columns of a file may hold it, and are joined. */
  readonly several?: true
  /** Of two columns that could hold it, the one that is not chosen is this field. */
  readonly otherwise?: string
  /** It may stand above its rows instead: in a group's row, behind its heading in the title, or as the sheet's name. */
  readonly above?: true
  /** Its group's row holds for the groups below it too, until another one names this field. */
  readonly outer?: true
  /** A blank cell is taken for missing, without asking whether it repeats the one above. */
  readonly isNeverRepeated?: true
  /** Unknown headings that it takes all the same, for example because what they hold must not be kept for every reader. */
  readonly claims?: RegExp
}
export type Columns<Context> = Readonly<Record<string, Column<unknown, Context>>>

export type ValuesOf<Declared> = {
  -readonly [Field in keyof Declared]?: Declared[Field] extends { readonly kind: { read(at: never): infer Value } }
    ? Exclude<Value, undefined>
    : never
}

/** `row` as the spreadsheet numbers it. `cell`: where it stands (C5), if a row has several. `cells`: one for each field. */
type ReshapedRow = {
  readonly row: number
  readonly cell?: string
  readonly cells: readonly Cell[]
  /** A line that is no record. It is shown and counted. */
  readonly isNote?: true
  /** The same for a line of totals. */
  readonly isTotal?: true
  /** Of a record that was taken from a line of text: what was doubtful in that. The noun notes them. */
  readonly problems?: readonly CellProblem[]
}

/** The records of a sheet that is no table with headings. Unless `isSure`, it is read only if the file has no such table. */
export type Reshaped = {
  /** One that the list does not declare is the heading of a kept column. */
  readonly fields: readonly string[]
  readonly rows: readonly ReshapedRow[]
  readonly isSure: boolean
  /** They are the cells of a grid. A guess is stated, so that it can be overruled. */
  readonly grid?: "sure" | "guessed"
  /** What stands above them. By default, the first lines of the sheet. */
  readonly titles?: readonly string[]
  readonly notes?: readonly FileNote[]
  /** For a sheet that can be taken apart in several ways: the question, and the records that an answer gives. */
  readonly choice?: { readonly doubt: Doubt; reshape(answer: string): Reshaped }
}

export type ToldColumn = {
  /** The heading of its group of columns, or "". */
  readonly upper: string
  readonly heading: string
  readonly known: readonly string[]
  readonly sample: readonly Cell[]
}

/** Rows with a `gone` state are left out, and `unknown` states are asked about. Unless `isSure`, the column may be about something else. */
export type States = { readonly gone: readonly string[]; readonly unknown: readonly string[]; readonly isSure: boolean }

/** What a noun declares of a list that it imports. */
export type List<Context, Declared extends Columns<Context> = Columns<Context>> = {
  /** Under this name the office's answers are kept. */
  readonly name: string
  /** Each field's label is the message `<words>.<field>`. */
  readonly words: string
  /** The action in the audit log, which also finds past imports in the history. */
  readonly action: string
  /** In the order in which they are read. */
  readonly columns: Declared
  /** The field that names a record. */
  readonly main: string
  /** That field repeats over rows and sheets. So the noun itself joins rows, and says what a row without it is. */
  readonly repeats?: true
  /** A row without that field goes to the noun all the same, as a vacant room in a list of guests does. */
  readonly takesUnnamed?: true
  /** Each sheet has records of its own, even under the same names, as the rooms of two hotels are. */
  readonly sheetsDiffer?: true
  /** Fields that name a record which lacks the main one, as a plate names a car. */
  readonly otherMains?: readonly string[]
  /** The most rows of one file. */
  readonly most: number
  /** Headings of the list's own export that are worked out, and so not read again. */
  readonly derived?: string
  /** Whether a remark, a group's row or a sheet's name says that its records do not belong on the list. */
  isGone?(text: string): boolean
  /** The noun itself reads whether its field `remark` or `note` says so, because that depends on what is stored. */
  readonly judgesRemark?: true
  /** Words by which a remark or a column of state may say that a record has left. All such rows are one question. */
  readonly leaving?: RegExp
  /** Reads the different texts of a kept column as states, such as Confirmed and Cancelled. Null for any other column. `around`: all headings and titles. */
  readStates?(heading: string, texts: readonly string[], around: readonly string[]): States | null
  /** The uses of those columns that their place and their cells tell for sure. `known`: the fields that have a column's heading. */
  tell?(columns: readonly ToldColumn[], context: Context): readonly (string | undefined)[]
  /** Its rows depend on those above them. So it judges every line, also groups, notes and what is left out. */
  readonly readsAllLines?: true
  /** Whether a sheet could be read as a grid. The preview then lets the user choose its shape. */
  mayBeGrid?(table: Table, context: Context): boolean
  /** Takes apart a sheet of another shape, such as a grid or lines of names. `known`: how many fields its best headings name. `shape`: the user's choice. */
  reshape?(
    table: Table,
    headings: { readonly first: number; readonly known: number; readonly hasMain: boolean },
    context: Context,
    shape?: SheetShape,
  ): Reshaped | null
}

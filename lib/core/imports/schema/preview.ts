import { z } from "zod"
import type { FileNote } from "@/lib/kernel/file-note"
import type { Interval } from "@/lib/kernel/interval"
import type { PlainValue } from "@/lib/kernel/sentence"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import type { Zone } from "@/lib/kernel/zoned"

/** A value as the preview shows it: a text, an ISO day, or the message with this whole key. */
export type Shown = string | { readonly day: string } | { readonly word: string }
type QuestionData = Readonly<Record<string, PlainValue | Shown>>
export type Option = { readonly id: string; readonly label: Shown }

/** Something that a file leaves open. Its words are the messages `importer.asks.<code>`. */
export type Doubt = {
  /** The same for the same doubt, in every row and in every file. */
  readonly key: string
  readonly code: string
  readonly data?: QuestionData
  readonly options: readonly Option[]
  /** A text may be typed instead. The answer is then TYPED and that text. */
  readonly typed?: true
  /** Any number of its options may be chosen. The answer is then written by `joinChosen`. */
  readonly multiple?: true
  /** The answer that counts unless the user gives another. With it, the doubt is stated and not asked. */
  readonly assumed?: string
  /** What a command assumes instead of asking, where it has read such files from the start. */
  readonly likely?: string
  /** Which answers hold for later files too. Without it, every option does. */
  readonly lasting?: readonly string[]
}
export const TYPED = "="

const NONE_CHOSEN = "-"
export const joinChosen = (ids: readonly string[]): string => ids.join("|") || NONE_CHOSEN
export const splitChosen = (answer: string): string[] => (answer === NONE_CHOSEN ? [] : answer.split("|"))

/** `rows` and `examples`: the first few of its `count` rows. */
export type Question = Omit<Doubt, "assumed" | "likely" | "lasting"> & {
  readonly answer: string | null
  readonly by: "user" | "memory" | "assumption" | null
  readonly count: number
  readonly rows: readonly number[]
  readonly examples: readonly string[]
}

export const MOST_ANSWERS = 2000
/** All that the user has answered, chosen and mended, by key. The browser sends it again with the file. */
export const importAnswers = z
  .record(z.string().max(300), z.string().max(4000))
  .refine((answers) => Object.keys(answers).length <= MOST_ANSWERS)
export type Answers = Readonly<Record<string, string>>

/** `row` as the spreadsheet numbers it. `block` counts from 0 where a row has several records, and `cell` may then say where (C5). */
export type RowPlace = { readonly sheet: number; readonly row: number; readonly block: number; readonly cell?: string }

/** The keys of the answers that nobody is asked for. */
export const KEYS = {
  /** The name of the venue for new rooms that name none. */
  defaultVenue: "default_venue",
  /** The encoding of a text file, by its standard name. */
  encoding: "encoding",
  /** READ or SKIP */
  sheet: (index: number): string => `sheet:${index}`,
  /** The number of the row in which the headings begin, or 0 for none. */
  header: (index: number): string => `header:${index}`,
  /** One of SHEET_SHAPES */
  shape: (index: number): string => `shape:${index}`,
  /** A field, KEEP or OMIT */
  column: (key: string): string => `column:${key}`,
  /** READ or SKIP */
  row: ({ sheet, row, block }: RowPlace): string => `row:${sheet}:${row}:${block}`,
  /** The text that stands for the cell. */
  cell: ({ sheet, row, block }: RowPlace, position: number): string => `cell:${sheet}:${row}:${block}:${position}`,
} as const
export const SHEET_SHAPES = ["list", "grid"] as const
export type SheetShape = (typeof SHEET_SHAPES)[number]
export const READ = "read"
export const SKIP = "skip"
/** Uses of a column that are no field. */
export const KEEP = "*keep"
export const OMIT = "*omit"

/** joined: part of the record of a row above. waiting: for the answer to a question. */
export const ROW_STATUSES = ["create", "update", "unchanged", "joined", "waiting", "error", "skipped"] as const
export type RowStatus = (typeof ROW_STATUSES)[number]
export type Counts = Readonly<Record<RowStatus, number>>

/** Characters of a cell in the preview. A longer one cannot be mended there. */
export const SHOWN_CHARACTERS = 400

/** A cell that is stored as it is written is its text. `question`: the key of the one that it waits for. */
export type PreviewCell =
  | string
  | { readonly written: string; readonly shown?: readonly Shown[]; readonly question?: string }
export type Change = { readonly label: Shown; readonly from: Shown; readonly to: Shown }

export type PreviewRow = RowPlace & {
  readonly status: RowStatus
  readonly cells: readonly PreviewCell[]
  /** The values of fields that have no column. */
  readonly further?: Readonly<Record<string, readonly Shown[]>>
  readonly problems?: readonly CellProblem[]
  readonly changes?: readonly Change[]
  /** It was left out for its looks or by the user, who may have it read. */
  readonly mayRead?: true
}

/** `use`: a field, KEEP or OMIT. It is null until `question` is answered. `isFixed`: the sheet was reshaped, and has no such column. */
export type PreviewColumn = {
  readonly key: string
  readonly heading: string
  readonly use: string | null
  readonly isFixed?: true
  readonly question?: string
}
/** The rows that stand under the same headings, in whatever sheet. */
export type PreviewTable = { readonly columns: readonly PreviewColumn[]; readonly rows: readonly PreviewRow[] }

/** `header` as in KEYS. `firstRows`: a few words of each, to choose the headings by. */
export type PreviewSheet = {
  readonly index: number
  readonly name: string
  readonly read: boolean
  readonly header: number
  readonly firstRows: readonly string[]
  /** How it is read, if it could be read either way. */
  readonly shape?: SheetShape
}

/** The rows of a file that take a time and rooms, as they would be stored. Minutes since the epoch. */
export type Timetable = {
  readonly zone: Zone
  readonly rooms: readonly { readonly id: string; readonly name: string }[]
  readonly sessions: readonly (Interval & {
    readonly id: string
    readonly title: string
    readonly roomIds: readonly string[]
    readonly people: string
    readonly track: string
  })[]
}

export type Preview = {
  /** Each field's label is the message `<words>.<field>`. */
  readonly words: string
  readonly fields: readonly string[]
  readonly sheets: readonly PreviewSheet[]
  readonly questions: readonly Question[]
  readonly notes: readonly FileNote[]
  readonly tables: readonly PreviewTable[]
  readonly counts: Counts
  readonly timetable?: Timetable
  /** How many records change that have no row, such as members whom the list no longer names. */
  readonly others: number
  /** How many of the `others` are taken off the list. */
  readonly removed?: number
  /** Of everything that would be written. The confirmation sends it back, so that only what was seen is written. */
  readonly digest: string
}

export const openQuestions = ({ questions }: Pick<Preview, "questions">): Question[] =>
  questions.filter(({ answer }) => answer === null)

/** How many records a confirmation would write. */
export const writtenBy = ({ counts, others }: Pick<Preview, "counts" | "others">): number =>
  counts.create + counts.update + others

import { createHash } from "node:crypto"
import { basename } from "node:path"
import { messagesIn } from "@/lib/core/imports/queries/message"
import { Doubts } from "@/lib/core/imports/rules/doubts"
import { type Importer, judgeFile } from "@/lib/core/imports/rules/judge"
import { notesWithoutRead } from "@/lib/core/imports/rules/kept-note"
import { type ImporterWords, importerWords } from "@/lib/core/imports/rules/wording"
import type { Columns } from "@/lib/core/imports/schema/list"
import {
  type Doubt,
  joinChosen,
  KEEP,
  openQuestions,
  type Preview,
  type Question,
  TYPED,
} from "@/lib/core/imports/schema/preview"
import type { Locale } from "@/lib/kernel/locale"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { InputError } from "../input-error"
import { orBadInput } from "../plain-command"
import { type Asides, type LeftOut, noteOf } from "./asides"
import { tablesOf } from "./tables"

/** `answers`: the values of `--answer`. With `leavesOut`, a row that cannot be read is an aside, and does not refuse the file. */
export type Reading = {
  readonly answers: readonly string[]
  readonly asides: Asides
  readonly locale: Locale
  readonly leavesOut?: true
  /** The file's sheets, if they have been read already. */
  readonly tables?: readonly Table[]
  /** Thrown instead of any question when no column is one of the list's telling fields. */
  readonly wrongFile?: InputError
  /** Fields that are not in the command's result. No question about their columns and no fault in their cells stops it. */
  readonly unused?: readonly string[]
  /** Whether the command reads a column that no field takes. */
  readonly readsKept?: (heading: string) => boolean
}

/** A key may hold any text of the file, so a flag names it by a few signs that no shell minds. */
const flagName = (key: string): string => createHash("sha256").update(key).digest("hex").slice(0, 6)
const letterOf = (at: number): string =>
  (at < 26 ? "" : letterOf(Math.floor(at / 26) - 1)) + String.fromCharCode(97 + (at % 26))

function answerIn(flags: readonly string[], { key, options, multiple }: Doubt): string | undefined {
  const start = `${flagName(key)}=`
  const given = flags.findLast((flag) => flag.startsWith(start))?.slice(start.length)
  if (given && multiple)
    return given === "0"
      ? joinChosen([])
      : joinChosen([...given].map((letter) => options.find((_, at) => letterOf(at) === letter)?.id ?? letter))
  return given && (options.find((_, at) => letterOf(at) === given)?.id ?? TYPED + given)
}

export const doubtsOf = (answers: readonly string[], otherwise?: (doubt: Doubt) => string | undefined): Doubts =>
  new Doubts({}, new Map(), (doubt) => answerIn(answers, doubt) ?? otherwise?.(doubt), true)

/** The likeliest answer to a doubt whose key and options name no other of the list's `fields` than `unused` ones. */
function answerUnused(doubt: Doubt, fields: readonly string[], unused: readonly string[]): string | undefined {
  const ids = doubt.options.map(({ id }) => id)
  const [kind, subject = ""] = doubt.key.split(":")
  const named = (kind === "use" ? ids : [subject]).filter((id) => fields.includes(id))
  if (named.length === 0 || !named.every((field) => unused.includes(field))) return undefined
  return doubt.code === "misfit" ? KEEP : (doubt.assumed ?? doubt.likely ?? ids[0])
}

/** A question with the flag for each of its answers. */
function linesOf(question: Question, words: ImporterWords): string[] {
  const flag = `  --answer ${flagName(question.key)}=`
  return [
    `${words.question(question, "title")} ${words.grounds(question)}`,
    ...question.options.map(({ label }, at) => `${flag}${letterOf(at)}  ${words.shown(label)}`),
    ...(question.multiple ? [`${flag}0  ${words.shown({ word: "importer.noneOrSeveral" })}`] : []),
    ...(question.typed ? [`${flag}…  ${words.shown({ word: "importer.forAll" })}`] : []),
  ]
}

/** Adds what was assumed and left out to the asides. Throws InputError for the first row that cannot be read. */
function noteAsides(file: string, preview: Omit<Preview, "digest">, words: ImporterWords, reading: Reading): void {
  const { asides, leavesOut, readsKept } = reading
  for (const note of readsKept ? notesWithoutRead(preview, readsKept) : preview.notes) {
    // A command stores nothing, and has no sheets to tick.
    const code = { columns_kept: "columns_unread", sheets_left: "unread_sheets" }[note.code] ?? note.code
    asides.notes.push(noteOf({ ...note, code }))
  }
  for (const question of preview.questions.filter(({ by }) => by === "assumption")) {
    const values = { text: words.question(question, "assumed"), flag: flagName(question.key) }
    const others = question.options.flatMap(({ id, label }, at) =>
      id === question.answer ? [] : [`${letterOf(at)} ${words.shown(label)}`],
    )
    if (question.multiple) others.push(`0 ${words.shown({ word: "importer.noneOrSeveral" })}`)
    asides.notes.push({ namespace: "importer", key: "assumedUnless", values: { ...values, others: { list: others } } })
  }
  const sheets = preview.sheets.filter(({ read }) => read)
  const wrong: (LeftOut & { namespace: "import"; where: string })[] = []
  for (const { sheet, row, cell, status, problems = [] } of preview.tables.flatMap(({ rows }) => rows)) {
    const where = sheets.length > 1 ? `[${sheets.find(({ index }) => index === sheet)?.name}] ` : ""
    const found = problems.map(({ code, severity, data = {} }) => ({
      severity,
      aside: {
        namespace: "import",
        key: `problems.${code}`,
        values: data,
        line: row,
        where,
        ...(cell && { cell }),
      } as const,
    }))
    const error = status === "error" && found.find(({ severity }) => severity === "error")
    if (error) wrong.push(error.aside)
    else asides.notes.push(...found.filter(({ severity }) => severity !== "note").map(({ aside }) => aside))
  }
  const [first] = wrong
  if (first && !leavesOut)
    throw new InputError(
      "line",
      { file: `${file} ${first.where}`.trim(), line: first.line, more: wrong.length - 1 },
      first,
    )
  for (const aside of wrong) asides.left.push(aside)
}

/** What a file says as a declared list. A command cannot ask, so an open question throws InputError with the flags that settle it. */
export async function listIn<Context, Declared extends Columns<Context>, Writes>(
  file: string,
  importer: Importer<Context, Declared, Writes>,
  reading: Reading,
): Promise<{ writes: Writes; preview: Omit<Preview, "digest"> }> {
  const { locale, unused = [] } = reading
  const doubts = doubtsOf(reading.answers, (doubt) => answerUnused(doubt, Object.keys(importer.list.columns), unused))
  const judge: typeof importer.judge = (rows, ask, gone) => {
    for (const { problems } of rows)
      problems.splice(0, problems.length, ...problems.filter(({ field }) => !unused.includes(field ?? "")))
    return importer.judge(rows, ask, gone)
  }
  const tables = reading.tables ?? (await tablesOf(file, { answers: reading.answers, locale, passBigSheets: true }))
  const judged = orBadInput(file, await judgeFile({ ...importer, judge }, { name: basename(file), tables }, doubts))
  const words = importerWords(messagesIn(locale), locale, importer.list.words)
  const open = openQuestions(judged.preview)
  const uses = judged.preview.tables.flatMap(({ columns }) => columns.map(({ use }) => use))
  if (open.length > 0 && reading.wrongFile && !uses.some((use) => use === null || importer.list.columns[use]?.telling))
    throw reading.wrongFile
  if (open.length > 0)
    throw new InputError("doubts", {
      file,
      count: open.length,
      lines: open.flatMap((question) => linesOf(question, words)).join("\n"),
    })
  noteAsides(file, judged.preview, words, reading)
  return judged
}

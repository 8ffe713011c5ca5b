import { createHash } from "node:crypto"
import { columnName, normaliseHeader, textOf } from "@/lib/kernel/sheets/sheet"
import { type Doubt, KEEP, KEYS, OMIT, type Option, type PreviewColumn, TYPED } from "../schema/preview"
import { Assigning, type Reader } from "./assigning"
import { plainOptions } from "./doubts"
import { isQualified, isSerial } from "./headings"
import { isPrivate, labelOf, type Sampled } from "./samples"
import type { FileColumn } from "./sections"

/** `typed`: the texts that the user has given for all rows, by field. */
export type Uses = { readonly columns: readonly PreviewColumn[]; readonly typed: ReadonlyMap<string, string> }

/** What the user has chosen in the preview, now or for an earlier file. */
function takeChosen<Context>(work: Assigning<Context>): void {
  const { doubts, list } = work.reader
  for (const column of work.all) {
    const key = KEYS.column(column.key)
    const use = column.lower === "" ? doubts.given(key) : doubts.chosen(key)
    if (use === undefined) continue
    const declared = Object.hasOwn(list.columns, use) ? list.columns[use] : undefined
    if (use === KEEP || use === OMIT || (declared && (declared.several || !work.isTaken(use))))
      work.uses.set(column, use)
  }
}

/** The column with the earliest of these headings, which are parted by bars. */
const firstOf = (columns: readonly Sampled[], headings = ""): Sampled | undefined =>
  headings
    .split("|")
    .filter(Boolean)
    .flatMap((heading) => columns.filter(({ lower }) => normaliseHeader(lower) === normaliseHeader(heading)))[0]

/** What the list tells by place and cells. */
function takeTold<Context>(work: Assigning<Context>): void {
  const { list, vocabulary, context } = work.reader
  const seen = work.all.map((column) => ({
    ...column,
    heading: column.lower,
    known: vocabulary.meaningOf(column).known,
  }))
  for (const [at, use] of (list.tell?.(seen, context) ?? []).entries()) {
    const column = work.all[at]
    if (use && column && !work.uses.has(column) && (use === KEEP || use === OMIT || !work.isTaken(use)))
      work.uses.set(column, use)
  }
}

/** A field for which a column has the very heading, under that of a group, waits for the question about that. */
function takeFallbacks<Context>(work: Assigning<Context>): void {
  const doubted = work
    .free()
    .filter(isQualified)
    .flatMap((column) => work.reader.vocabulary.meaningOf(column).similar)
  for (const [field, { fallback }] of Object.entries(work.reader.list.columns)) {
    const column =
      fallback &&
      !work.isTaken(field) &&
      !doubted.includes(field) &&
      firstOf(
        work.free().filter((each) => !isQualified(each) && work.fits(field, each)),
        fallback,
      )
    if (column) work.uses.set(column, field)
  }
}

/** Of columns with the same claim, the user chooses. */
function settleRivals<Context>(work: Assigning<Context>, field: string, rivals: readonly Sampled[]): void {
  const declared = work.reader.list.columns[field]
  const fitting = rivals.filter((column) => work.fits(field, column))
  const filled = fitting.filter(({ sample }) => sample.length > 0)
  const claims = declared?.several ? fitting : filled.length > 0 ? filled : fitting.slice(0, 1)
  const isFree = declared?.several || !work.isTaken(field)
  const [first] = rivals
  if (claims.length === 0 && first && isFree) work.askUse([first], "misfit", [field])
  let winners = isFree ? claims : []
  if (winners.length > 1 && !declared?.several) {
    const key = `rivals:${field}:${claims.map((column) => column.key).join("|")}`.slice(0, 280)
    const other = declared?.otherwise ? work.word(declared.otherwise) : { word: "importer.options.keep" }
    const data = { field: work.word(field), headings: { list: claims.map(labelOf) }, other }
    const likely = declared?.isRanked ? firstOf(claims, declared.headings)?.key : undefined
    const answer = work.ask({ key, code: "rivals", data, options: claims.map(optionOf), likely }, claims, [field])
    if (answer === undefined) return
    winners = claims.filter((column) => column.key === answer)
  }
  for (const column of claims) work.uses.set(column, winners.includes(column) ? field : (declared?.otherwise ?? KEEP))
}

/** Headings that the list knows. One that several fields have goes to a field that has no other column. */
function takeKnown<Context>(work: Assigning<Context>): void {
  const { list, vocabulary } = work.reader
  const known = new Map(work.free().map((column) => [column, vocabulary.meaningOf(column).known]))
  for (const field of Object.keys(list.columns))
    settleRivals(
      work,
      field,
      work.free().filter((column) => known.get(column)?.join() === field),
    )
  for (const column of work.free()) {
    const all = known.get(column) ?? []
    const open = all.length > 1 ? all.filter((field) => !work.isTaken(field) && work.fits(field, column)) : []
    const needed = open.filter((field) => list.columns[field]?.needed)
    const [field, other] = needed.length === 1 ? needed : open
    if (other) work.askUse([column], "either", open)
    else if (field) work.uses.set(column, field)
    const claiming = Object.entries(list.columns).find(([, { claims }]) => claims?.test(labelOf(column)))
    if (claiming && all.length === 0) work.uses.set(column, claiming[0])
  }
}

/** Running numbers and what an export has worked out are not stored, and private numbers only on request. */
function omitUnwanted<Context>(work: Assigning<Context>): void {
  for (const column of work.free()) {
    if (isSerial(column) || work.reader.vocabulary.isDerived(column)) work.uses.set(column, OMIT)
    else if (column.sample.length > 0 && isPrivate(labelOf(column), column.sample)) {
      const doubt = { key: `private:${column.key}`, code: "private", data: { heading: labelOf(column) } }
      work.uses.set(
        column,
        work.reader.doubts.ask({ ...doubt, options: plainOptions(OMIT, KEEP), assumed: OMIT }) ?? OMIT,
      )
    }
  }
}

function askWhich<Context>(work: Assigning<Context>, field: string, alike: readonly Sampled[]): void {
  const key = `alike:${field}:${alike.map((column) => column.key).join("|")}`.slice(0, 280)
  const data = {
    field: work.word(field),
    headings: { list: alike.map(labelOf) },
    other: { word: "importer.options.keep" },
  }
  const answer = work.ask(
    { key, code: "rivals", data, options: [...alike.map(optionOf), ...plainOptions(KEEP)] },
    alike,
    [field],
  )
  if (answer !== undefined) for (const column of alike) work.uses.set(column, column.key === answer ? field : KEEP)
}

/** A column is asked about if its heading resembles that of a field without a column, or its cells betray that field. */
function askSimilar<Context>(work: Assigning<Context>): void {
  const { list, vocabulary } = work.reader
  const isBetrayed = (field: string, { sample }: Sampled): boolean =>
    sample
      .map((cell) => textOf(cell).trim())
      .filter((text) => !list.isGone?.(text) && list.columns[field]?.kind.betrays?.(text, work.reader.context)).length >
    sample.length * 0.6
  const fieldsOf = (column: Sampled): string[] =>
    [
      ...new Set([
        ...vocabulary.meaningOf(column).similar,
        ...Object.keys(list.columns).filter((field) => isBetrayed(field, column)),
      ]),
    ].filter((field) => column.sample.length > 0 && !work.isTaken(field) && work.fits(field, column))
  // Headings go before cells.
  const resembles = (column: Sampled): number => Math.sign(vocabulary.meaningOf(column).similar.length)
  for (const column of work.free().sort((a, b) => resembles(b) - resembles(a))) {
    const open = work.uses.has(column) ? [] : fieldsOf(column)
    const [field] = open
    if (field === undefined) continue
    const alike = work.free().filter((other) => resembles(other) && fieldsOf(other).join() === field)
    if (alike.length > 1 && alike.includes(column) && !list.columns[field]?.several) {
      askWhich(work, field, alike)
      continue
    }
    // 10月进展 and 11月进展 are one question.
    const stem = (each: Sampled): string => labelOf(each).replace(/[\d一二三四五六七八九十]/gu, "")
    const series = list.columns[field]?.several ? work.free().filter((other) => stem(other) === stem(column)) : [column]
    work.askUse(series, resembles(column) ? "similar" : "betrayed", open)
  }
}

/** `isGiven`: whether a field stands above the rows. */
function askNeeded<Context>(work: Assigning<Context>, isGiven: (field: string) => boolean): void {
  const { list, doubts } = work.reader
  const shape = createHash("sha256")
    .update(work.all.map(({ key }) => key).join("\n"))
    .digest("hex")
    .slice(0, 16)
  for (const [field, { needed }] of Object.entries(list.columns)) {
    if (!needed || work.isTaken(field) || isGiven(field)) continue
    if (field === list.main && list.otherMains?.some(work.isTaken)) continue
    const offered = work.free().filter((column) => column.sample.length > 0 && work.fits(field, column))
    const options = offered.map((column): Option => {
      const example = textOf(column.sample[0]).replace(/\s+/g, " ").slice(0, 12)
      return { id: column.key, label: `${labelOf(column)} (${example})` }
    })
    const isMain = field === list.main
    const doubt: Doubt = {
      key: `needed:${field}:${shape}`,
      code: isMain && offered.length === 0 ? "no_main" : "needed",
      data: { field: work.word(field) },
      options,
      ...(isMain ? {} : { typed: true }),
      ...(work.all.every(({ lower }) => lower === "") ? { lasting: [] } : {}),
    }
    const answer = doubts.ask(doubt)
    const column = offered.find(({ key }) => key === answer)
    if (column) work.uses.set(column, field)
    else if (answer !== undefined) work.typed.set(field, answer.slice(TYPED.length))
    else work.pending.add(field)
  }
}

const optionOf = (column: FileColumn): Option => ({
  id: column.key,
  label: column.key.includes("#") ? `${labelOf(column)} (${columnName(column.column)})` : labelOf(column),
})

/** What each column is read as. A column without a field is kept. `isSettled`: no question about them is open. */
export function usesOf<Context>(
  all: readonly Sampled[],
  reader: Reader<Context>,
  isGiven: (field: string) => boolean,
): Uses & { readonly isSettled: boolean } {
  const assigning = new Assigning(all, reader)
  takeChosen(assigning)
  takeTold(assigning)
  takeKnown(assigning)
  takeFallbacks(assigning)
  omitUnwanted(assigning)
  askSimilar(assigning)
  askNeeded(assigning, isGiven)
  const { uses, waits, typed, isSettled } = assigning
  const columns = all.map((column): PreviewColumn => {
    const question = waits.get(column)
    const head = { key: column.key, heading: labelOf(column) }
    return question ? { ...head, use: null, question } : { ...head, use: uses.get(column) ?? KEEP }
  })
  return { columns, typed, isSettled }
}

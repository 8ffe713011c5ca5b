import { namesOnePerson, onlyNames } from "../../person-name"
import { isPlace } from "../../places"
import { mentionsIn } from "../../scope"
import { mayBeRoom } from "../by-values"
import { LOOKED_AT, type SheetView } from "./sheet-view"

// Tells a grid from a list where no word does: the columns of a grid all hold sessions, and those of a list different things.

/** The texts in a list's columns differ in length by more than this factor. */
const MOST_UNEVEN = 3

/** True for a text that is nothing but the names of people in Latin letters. */
export function namesSpeakers(text: string): boolean {
  const mentions = text.length > 200 || /[\d:?!\p{sc=Han}]/u.test(text) ? [] : mentionsIn(text)
  const isShort = (mention: string): boolean => mention.replace(/ \(.*/, "").split(" ").length <= 4
  return mentions.length > 0 && namesOnePerson(mentions[0] ?? "") && mentions.every(isShort)
}

const share = (texts: readonly string[], test: (text: string) => boolean): number =>
  texts.filter(test).length / texts.length
const medianLength = (texts: readonly string[]): number =>
  texts.map(({ length }) => length).sort((a, b) => a - b)[texts.length >> 1] ?? 0

/** Sala 1, Sala 2; Großer Saal, Kleiner Saal. */
function shareAWord(labels: readonly string[]): boolean {
  const words = labels.flatMap((label) => [...new Set(label.toLowerCase().match(/\p{L}{3,}/gu))])
  return words.some((word) => words.filter((other) => other === word).length >= Math.max(2, labels.length * 0.6))
}

function holdDifferentThings(columns: readonly (readonly string[])[]): boolean {
  const differ = (measure: (texts: readonly string[]) => number, high: number, low: number): boolean =>
    columns.some((texts) => measure(texts) >= high) && columns.some((texts) => measure(texts) <= low)
  const lengths = columns.map(medianLength)
  return (
    differ((texts) => share(texts, (text) => namesSpeakers(text) || onlyNames(text)), 0.75, 0.34) ||
    differ((texts) => share(texts, isPlace), 0.75, 0.25) ||
    differ((texts) => 1 - new Set(texts).size / texts.length, 0.5, 0.25) ||
    columns.some((texts) => share(texts, (text) => !/\p{L}{2}/u.test(text)) > 0.5) ||
    Math.max(...lengths) > MOST_UNEVEN * Math.min(...lengths)
  )
}

/** Whether the columns `axis` are rooms with their sessions, beside the days and times in the columns `left`. */
export function hasShapeOfGrid(
  view: SheetView,
  head: number,
  left: readonly number[],
  axis: readonly number[],
): boolean {
  const labels = axis.map((column) => view.text(head, column))
  if (!labels.every(mayBeRoom)) return false
  const below = Array.from({ length: Math.min(LOOKED_AT, view.rows.length - head - 1) }, (_, at) => head + 1 + at)
  const rows = below.filter((row) => left.some((column) => view.when(row, column)?.clock))
  const times = rows.map((row) => left.map((column) => view.text(row, column)).join())
  // A list gives parallel sessions a row each.
  if (rows.length === 0 || times.some((time, at) => time === times[at - 1] && rows[at - 1] === (rows[at] ?? 0) - 1))
    return false
  const cells = rows.map((row) => axis.map((column) => view.text(row, column)))
  const spansColumns = cells.some((row) => row.some((text, at) => /\p{L}{2}/u.test(text) && text === row[at + 1]))
  if (spansColumns || shareAWord(labels)) return true
  const columns = axis
    .map((_, at) => cells.map((row) => row[at] ?? "").filter(Boolean))
    .filter(({ length }) => length > 0)
  return (
    columns.length > 1 &&
    !holdDifferentThings(columns) &&
    !columns.some((texts) => share(texts, view.context.isRoom) >= 0.5)
  )
}

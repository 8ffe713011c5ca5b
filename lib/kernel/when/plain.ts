import { timesIn } from "./find"
import type { Point } from "./phrase"
import { INVISIBLE, LONGEST_WHEN, STEPS } from "./spelling"

/** The text without marks that nobody sees. Joiners of scripts that need them stay. */
const visible = (text: string): string => text.replace(INVISIBLE, "")

/** Before what could be read as a formula the apostrophe is a guard and stays; a phone number is none. */
const APOSTROPHE = /^\s*'(?=[^'\s=+\-@＝＋－＠][^']*$|\+\d[\d\s()-]{6,}$)/

/**
 * The text of a cell as a reader sees it. The apostrophe with which spreadsheet programs keep a number as text is gone; one
 * that belongs to a pair stays.
 */
export const cellText = (text: string): string => visible(text).replace(APOSTROPHE, "")

/**
 * A day or a time in one spelling: half-width, one kind of dash, numbers in digits (三月五日 → 3月5日), no apostrophe of
 * a spreadsheet program in front.
 */
export const plainWhen = (text: string): string =>
  text.length > LONGEST_WHEN ? text : STEPS.reduce((plain, [pattern, put]) => plain.replace(pattern, put), text).trim()

/** The number in "Day 1: 18 March" is no part of the date. */
const COUNTED_DAY = /\bday \d{1,2}(?: ?[:,-]|(?= [a-z(]))/gi

/** English puts the weekday before the date. */
const dateOf = (point: Point | undefined): Point["origin"] | undefined =>
  point?.origin?.kind === "weekday" ? point.again : point?.origin

/** The days that stand anywhere in a title, a range as one: 2026年3月2日至6日会议安排. Each is given as a cell would hold it. */
export function daysInText(title: string): string[] {
  const text = plainWhen(title.slice(0, 180)).replace(COUNTED_DAY, " ")
  return timesIn(text, { listed: true }).flatMap(({ phrase }) => {
    const { places } = phrase?.from ?? {}
    const origin = dateOf(phrase?.from)
    if (origin?.kind !== "date" || origin.loose || origin.part.kind === "date" || !places?.origin) return []
    const last = phrase?.to && dateOf(phrase.to)?.kind === "date" ? phrase.to.places : places
    const end = (last.again ?? last.origin ?? places.origin).end
    return text.slice(places.origin.at, end) + (last.again && text[end] === ")" ? ")" : "")
  })
}

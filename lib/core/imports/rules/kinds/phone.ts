import { isDoubtfulPhone, mayBeMobile, type NormalisedPhone, normalisePhone } from "@/lib/core/names/rules/phone"
import { withoutEnd } from "@/lib/kernel/gaps"
import { withRemark } from "@/lib/kernel/listed"
import { isInChina, officeLocale } from "@/lib/kernel/office-profile"
import type { CellAt, Kind } from "../../schema/list"
import { keptWords } from "../kept-words"

/** A Chinese mobile number, or any with its country code. */
const UNMISTAKABLE = /^(?:1[3-9]\d{9}|\+[\d()]{9,18})$/
/** With a trunk prefix, or grouped as in North America. Bare digits may be an order number. */
const NATIONAL = /^(?!\d\d-\d\d-\d{4})\(?0[1-9][\d ()-]{8,14}$|^\(?\d{3}[). -]{1,2}\d{3}[. -]\d{4}$/
/** What parts two numbers: a mark, a space between two long ones, or the label of the second. */
const BETWEEN =
  /[/／、,，;；|\n]| or | ::: |(?<=\d)\s(?=\+)|(?<=\d{7})\s(?=\D{0,5}\d{7})|(?<=\d[)）]?)\s?(?=(?:手机|电话|座机|办公|短号|内线|宅)\S{0,2}[:：])/u

const isWhole = (read: NormalisedPhone): read is { phone: string } =>
  "phone" in read && !/^(?:1\d{0,9})?$/.test(read.phone)

const SHORT_NUMBER = /[(（]?(?:短号|小号|内线)[:： ]?(\d{3,6})(?!\d)[)）]?/gu

const mobileFirst = (numbers: readonly string[]): string[] =>
  [...new Set(numbers)].sort((a, b) => Number(mayBeMobile(b)) - Number(mayBeMobile(a)))

/** Somebody's own number among those of a row. A short number is never that. */
export const mainPhone = (numbers: readonly string[] = []): string | undefined =>
  numbers.find(({ length }) => length > 6)

/** A number as an export hides it: 139****1111. */
const MASKED = /(?<![\d*])\+?\d{0,4}\*{1,16}[\d转]{0,4}(?![\d*])/gu
/** Words before a colon or in brackets behind a number, and an extension in English. */
const BESIDE = /^(\D{1,4})[:：]|[(（]([^\d(（]{1,20})[)）]$|\s((?:ext\.?|x) ?\d{1,6})$/giu
const ONLY_LABEL = /^(?:手机号?码?|(?:联系|移动|办公)?电话|座机|固话|办公?|tel|mob(?:ile)?|cell)$/iu

/** A cell without its masked numbers, which say nothing. */
export const withoutMasked = (text: string): string =>
  text.includes("*") ? withoutEnd(text.replace(MASKED, "").replace(/^[\s/、,，;；]+/u, ""), /[\s/、,，;；]/u) : text

export const withoutWords = (part: string): string => part.replace(BESIDE, "").trim()

/** Keeps the words beside a number. They name it by its end, because kept columns are not masked. */
export function keepWords({ keep }: Pick<CellAt<unknown>, "keep">, part: string, phone: string): void {
  for (const [, before, bracketed, behind = bracketed ?? ""] of part.matchAll(BESIDE))
    if (!ONLY_LABEL.test(before ?? behind))
      keep?.(
        keptWords().phoneNote,
        withRemark(before ?? behind, keptWords().phoneEnding + phone.slice(-4), officeLocale()),
      )
}

/** Warns of each number that is imported although it is not valid. Returns the numbers. */
export function warnOfDoubtful({ warn }: Pick<CellAt<unknown>, "warn">, numbers: string[]): string[] {
  for (const value of numbers.filter(isDoubtfulPhone)) warn("phone_doubtful", { value })
  return numbers
}

/** The numbers of a cell, mobile ones first, and what else it holds. */
function numbersIn(text: string, at: CellAt<unknown>): { numbers: string[]; rest: string[] } {
  const read = normalisePhone(text)
  if (isWhole(read)) return { numbers: [read.phone], rest: [] }
  const parts = text
    .split(BETWEEN)
    .map((part) => part.trim())
    .filter(Boolean)
    .map((part) => ({ part, read: normalisePhone(withoutWords(part)) }))
  for (const each of parts) if (isWhole(each.read)) keepWords(at, each.part, each.read.phone)
  const numbers = parts.flatMap((each) => (isWhole(each.read) ? [each.read.phone] : []))
  return {
    numbers: mobileFirst(numbers),
    rest: parts.filter((each) => !isWhole(each.read)).map(({ part }) => part),
  }
}

/** Telephone numbers, mobile ones first, and the short numbers beside them. What is no number does not stop its row, and is named. */
export const phones: Kind<readonly string[]> = {
  holds: "one telephone number or several",
  read(at) {
    const { warn, show } = at
    if (isInChina() && /^1[3-9]\d{9}$/.test(at.text)) return warnOfDoubtful(at, [at.text])
    const text = withoutMasked(at.text.slice(0, 200))
    const { numbers, rest } = numbersIn(text.replace(SHORT_NUMBER, " ").trim(), at)
    for (const [, digits = ""] of text.matchAll(SHORT_NUMBER)) numbers.push(digits)
    for (const part of rest) {
      const read = normalisePhone(part)
      warn("problem" in read ? read.problem : "phone_short", { value: part.slice(0, 40) })
    }
    show(...numbers)
    return numbers.length > 0 ? warnOfDoubtful(at, numbers) : undefined
  },
  fits: (text) => /\d{3}/.test(text.normalize("NFKC")),
  betrays: (text) =>
    UNMISTAKABLE.test(text.replace(/[\s-]/g, "")) || (NATIONAL.test(text) && isWhole(normalisePhone(text))),
  join: (first, second) => mobileFirst([...first, ...second]),
}

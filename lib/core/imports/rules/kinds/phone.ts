import { type NormalisedPhone, normalisePhone } from "@/lib/core/names/rules/phone"
import type { Kind } from "../../schema/list"

const MOBILE = /^1[3-9]\d{9}$/
/** What parts two numbers: a mark, a space between two long ones, or the label of the second. */
const BETWEEN =
  /[/／、,，;；|\n]|(?<=\d{7})\s(?=\D{0,5}\d{7})|(?<=\d[)）]?)\s?(?=(?:手机|电话|座机|办公|短号|内线|宅)\S{0,2}[:：])/u

const isWhole = (read: NormalisedPhone): read is { phone: string } =>
  "phone" in read && !/^(?:1\d{0,9})?$/.test(read.phone)

const mobileFirst = (numbers: readonly string[]): string[] =>
  [...new Set(numbers)].sort((a, b) => Number(MOBILE.test(b)) - Number(MOBILE.test(a)))

/** The numbers of a cell, mobile ones first, and what else it holds. */
function numbersIn(text: string): { numbers: string[]; rest: string[] } {
  const read = normalisePhone(text)
  if (isWhole(read)) return { numbers: [read.phone], rest: [] }
  const parts = text
    .split(BETWEEN)
    .map((part) => part.trim())
    .filter(Boolean)
    .map((part) => ({ part, read: normalisePhone(part.replace(/^\D{1,4}[:：]|[(（]\D{1,6}[)）]$/gu, "")) }))
  const numbers = parts.flatMap((each) => (isWhole(each.read) ? [each.read.phone] : []))
  return {
    numbers: mobileFirst(numbers),
    rest: parts.filter((each) => !isWhole(each.read)).map(({ part }) => part),
  }
}

/** Telephone numbers, mobile ones first. What is no number does not stop its row, and is named. */
export const phones: Kind<readonly string[]> = {
  holds: "one telephone number or several",
  read({ text, warn, show }) {
    const { numbers, rest } = numbersIn(text.slice(0, 200))
    for (const part of rest) {
      const read = normalisePhone(part)
      warn("problem" in read ? read.problem : "phone_short", { value: part.slice(0, 40) })
    }
    show(...numbers)
    return numbers.length > 0 ? numbers : undefined
  },
  fits: (text) => /\d{3}/.test(text.normalize("NFKC")),
  betrays: (text) => MOBILE.test(text.replace(/[\s-]/g, "")),
  join: (first, second) => mobileFirst([...first, ...second]),
}

import { isAboutOthers } from "@/lib/core/imports/rules/headings"
import { isMostly } from "@/lib/core/imports/rules/samples"
import type { ToldColumn } from "@/lib/core/imports/schema/list"
import { KEEP } from "@/lib/core/imports/schema/preview"
import { folded } from "@/lib/core/names/rules/folded"
import { isHonorific, isParticle, isTitle } from "@/lib/core/names/rules/latin-names"
import { type Cell, textOf } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { namesIn } from "./several-names"
import { kindOfLatin, kindOfWord } from "./words"

/** True for a given name or a surname in an alphabet: Marta, van der Berg. */
export function isHalfName(text: string): boolean {
  const word =
    text
      .split(" ")
      .filter((part) => !isParticle(part))
      .join(" ") || text
  return (
    /^\p{Lu}[\p{L}\p{M}'’-]{1,30}$/u.test(word) &&
    kindOfLatin(word) === null &&
    !isTitle(word) &&
    yesOrNo(word) === null
  )
}

/** False for what is clearly no name: a company, a ticket type, a code, a yes or no. */
export function mayBeName(text: string): boolean {
  const [first = ""] = namesIn(text)
  if (["name", "perhaps", "either"].includes(kindOfWord(first))) return true
  return (
    /^[\p{L}\p{M} ,.'’-]{2,40}$/u.test(first) &&
    kindOfWord(first) === "other" &&
    kindOfLatin(first) === null &&
    yesOrNo(first) === null
  )
}

/** Whether most texts recur before the @ of the list's e-mail addresses, as names do and companies do not. */
export function agreesWithAddresses(sample: readonly Cell[], cells: readonly Cell[]): boolean {
  const mailboxes = cells
    .map(textOf)
    .filter((text) => text.includes("@"))
    .map((text) => folded(text.slice(0, text.indexOf("@"))))
    .join(" ")
  const recurs = (text: string): boolean =>
    text
      .split(/[\s,-]/)
      .map(folded)
      .some((word) => word.length > 2 && mailboxes.includes(word))
  return mailboxes !== "" && isMostly({ sample }, recurs)
}

/**
 * Finds the names under an unknown heading by the addresses beside them, and sets aside a column "Name" that disagrees with both
 * halves of the name. A file with no known heading is left to questions.
 */
export function tellNameColumns(columns: readonly ToldColumn[]): (string | undefined)[] {
  const halves = columns.filter(({ known, sample }) => known.includes("name") && known.length > 1 && sample.length > 0)
  const parts = halves.flatMap(({ sample }) => sample.map((cell) => textOf(cell).trim().toLowerCase()))
  const isOtherName = (column: ToldColumn): boolean =>
    halves.length > 1 &&
    /^name$/i.test(column.heading) &&
    !isMostly(column, (text) => parts.some((part) => text.toLowerCase().includes(part)))
  if (columns.some(({ known }) => known.includes("name")) || columns.every(({ known }) => known.length === 0))
    return columns.map((column) => (isOtherName(column) ? KEEP : undefined))
  const cells = columns.flatMap(({ sample }) => sample)
  const [only, other] = columns.filter(
    (column) =>
      column.known.length === 0 &&
      !isAboutOthers({ upper: column.upper, lower: column.heading }) &&
      isMostly(column, (text) => kindOfWord(text) === "name") &&
      agreesWithAddresses(column.sample, cells),
  )
  return columns.map((column) => (column === only && !other ? "name" : undefined))
}

/** The column that holds honorifics under a heading that may also mean a job title or a greeting. */
export function findHonorifics(columns: readonly ToldColumn[]): ToldColumn | undefined {
  if (columns.some(({ known }) => known.includes("honorific"))) return undefined
  return columns.find(
    (column) =>
      /^(?:title|salutation|(?:name )?prefix|称谓|称呼)$/i.test(column.heading.trim()) &&
      !isAboutOthers({ upper: column.upper, lower: column.heading }) &&
      column.sample.length > 0 &&
      isMostly(column, isHonorific),
  )
}

/** For the field of one half of a name: whether a text could be it, while the column of names has only the other half. */
export const completesName =
  (otherHalf: "givenName" | "familyName") =>
  (text: string, _context: unknown, columnOf: (field: string) => ToldColumn | undefined): boolean => {
    const isHalf = (cell: string): boolean => isHalfName(cell) || /^\p{sc=Han}{1,2}$/u.test(cell)
    const column = isHalf(text) ? columnOf("name") : undefined
    if (!column || !isMostly(column, (cell) => isHalf(cell) && kindOfWord(cell) !== "name")) return false
    return column.known.length === 0 || column.known.includes(otherHalf)
  }

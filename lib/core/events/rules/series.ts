import { chineseNumber, numberOf } from "@/lib/kernel/chinese-number"

/** The last ordinal of a title: 第九次, 第 9 次, "meeting 9". */
const ORDINAL =
  /(第\s*)(\d{1,4}|[一二三四五六七八九十百零〇两]{1,6})(\s*次)(?!.*第.+次)|(meeting\s+(?!20\d\d$)|\bno\.\s*|\s#)(\d{1,4})$/iu

/** "9th Board meeting", but no date such as "9th March meeting". */
const ENGLISH_ORDINAL =
  /(?<=^(?:the )?)(\d{1,4})(?:st|nd|rd|th)(?= (?!of |(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(?:uary|ruary|ch|il|e|y|ust|tember|ober|ember)?\b).*meeting)/i
const suffixOf = (number: number): string =>
  Math.floor(number / 10) % 10 === 1 ? "th" : (["th", "st", "nd", "rd"][number % 10] ?? "th")

function numberIn(numeral: string): number {
  const [hundreds, rest] = numeral.split("百")
  if (rest === undefined) return Number(/^\d+$/.test(numeral) ? numeral : numberOf(numeral))
  return 100 * Number(numberOf(hundreds ?? "")) + Number(numberOf(rest))
}

/** The number that a title gives its meeting: 十九届人大常委会第九次会议 → 9. */
export function ordinalOf(title: string): number | null {
  const found = ORDINAL.exec(title)
  return (found && numberIn(found[2] ?? found[5] ?? "")) || Number(ENGLISH_ORDINAL.exec(title)?.[1]) || null
}

/** The title with another number, written as the old one was. A title without a number stays. */
export const withOrdinal = (title: string, number: number): string =>
  !ORDINAL.test(title)
    ? title.replace(ENGLISH_ORDINAL, number + suffixOf(number))
    : title.replace(ORDINAL, (_, before?: string, numeral?: string, after?: string, english?: string) =>
        english
          ? `${english}${number}`
          : `${before}${/^\d/.test(numeral ?? "") ? number : chineseNumber(number)}${after}`,
      )

/** The year that a title names, for series that are counted anew each year: 2027年第3次主任会议. */
export const yearOf = (title: string): string => /(\d{4})\s*年/.exec(title)?.[1] ?? ""

/** A body's name with its term, where that belongs: 青川县人大常委会 → 青川县第十八届人大常委会. A name that has a term stays. */
export const withTerm = (name: string, term: string): string =>
  name.includes("届") || !term.endsWith("届") ? name : name.replace(/人大|人民代表大会/, (congress) => term + congress)

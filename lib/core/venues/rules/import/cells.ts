import { singleGaps } from "@/lib/kernel/gaps"
import { partsOutsideBrackets } from "@/lib/kernel/outside-brackets"
import { type Cell, isFormula, textOf } from "@/lib/kernel/sheets/sheet"

/** The text of a cell with half-width characters and single spaces. */
export const tidy = (cell: Cell | undefined): string =>
  isFormula(cell) ? "" : textOf(cell).normalize("NFKC").replace(/\s+/g, " ").trim()

const UNIT = "座|人|席|个|位|分钟|分|min|mins|minutes|seats?|people|persons?|pax"
const NUMBER = new RegExp(
  `^(?:up to|max\\.?|about|约|共|≈|≤|最多|至多|不超过|可坐|可容纳|容纳)?\\s*(\\d{1,9})(?:\\.0+)?\\s*[余多+]?\\s*(?:${UNIT})?(?:左右|以上|以内|以下)?$`,
  "i",
)
/** 40桌×10人, 40桌（每桌10人）, 10排×20座; 40桌/400人 says the whole itself. */
const TIMES = /^(\d{1,4})\s*(?:桌|排|行)\s*([x×*]|[(,]?\s*每[桌排行])\s*(\d{1,4})\s*[人座席位]\)?$/i
const WHOLE = /^\d{1,4}\s*桌\s*[/(,]?\s*(\d{1,5})\s*[人座席位]\)?$/
/** A remark without a number: 300座（固定）. */
const REMARK = /\([^()\d]*\)$/

/**
 * "712", "1,200座", "约 30 人", "40分钟", "8.0E+01", "40桌×10人" → the number; null when there is none, or more than one.
 */
export function wholeNumber(text: string): number | null {
  const plain = text
    .replace(/(\d),(?=\d{3}(?!\d))/g, "$1")
    .replace(REMARK, "")
    .trimEnd()
  if (/^\d(?:\.\d+)?e\+?\d{1,2}$/i.test(plain)) return Number.isInteger(Number(plain)) ? Number(plain) : null
  const [, tables, , each] = TIMES.exec(plain) ?? []
  if (tables && each) return Number(tables) * Number(each)
  const match = WHOLE.exec(plain) ?? NUMBER.exec(plain)
  return match ? Number(match[1]) : null
}

export const ENGLISH_LAYOUTS =
  "Theatre|Theater|Classroom|Boardroom|Banquet|Cabaret|U-shape|Horseshoe|Hollow square|Reception"
const FORM = `(?:${ENGLISH_LAYOUTS})(?: style)?|\\p{Script=Han}{1,6}(?:式|形|型|桌)|[UVTI]\\s?[形型式]|剧院|课桌|教室|宴会|酒会|沙发围坐`
const LAYOUT = new RegExp(`^(${FORM})\\s*[:(]?\\s*(.+?)\\)?$`, "iu")
const LAYOUT_BEHIND = new RegExp(`^(.+?)\\s*\\(?(${FORM})\\)?$`, "iu")

/** 剧院式300 课桌式150 */
const NEXT_LAYOUT = / (?=\p{Script=Han}{1,6}[式形型])/u
const layoutParts = (text: string): string[] =>
  partsOutsideBrackets(text, ",，、;；/\n").flatMap((part) => singleGaps(part).split(NEXT_LAYOUT))

type Layouts = { layouts: { layout: string; capacity: number }[]; unread: string[] }

/**
 * "剧院式300人，课桌式150人", "300（剧院式）" → the layouts, and the parts whose capacity cannot be told (宴会40桌). Null when the text is
 * no list of layouts.
 */
export function layoutsIn(text: string): Layouts | null {
  // 宴会40桌/400人 is one layout.
  const parts = (wholeNumber(text) === null ? layoutParts(text) : [text]).map((part) => part.trim())
  const read: Layouts = { layouts: [], unread: [] }
  for (const part of parts) {
    const [, layout = "", count = ""] = LAYOUT.exec(part) ?? []
    const [, before = "", behind = ""] = LAYOUT_BEHIND.exec(part) ?? []
    const [name, capacity] = layout === "" ? [behind, wholeNumber(before)] : [layout, wholeNumber(count)]
    if (capacity === null || name === "") read.unread.push(part)
    else read.layouts.push({ layout: name, capacity })
  }
  return read.layouts.length > 0 ? read : null
}

/** "扩声,投影、表决器" → the devices, without duplicates. */
export const listOf = (text: string): string[] => [
  ...new Set(
    text
      .split(/[,，、;；\n/]+/)
      .map((part) => part.trim())
      .filter((part) => part !== ""),
  ),
]

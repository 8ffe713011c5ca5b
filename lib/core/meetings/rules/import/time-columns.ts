import type { ToldColumn } from "@/lib/core/imports/schema/list"
import { KEEP } from "@/lib/core/imports/schema/preview"
import { normaliseHeader, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"

type Holds = "clock" | "day" | "period" | "weekday"

/** Programs also export when they remind of an entry, and when it was made. */
const OTHER_TIMES = /提醒|创建|更新|修改|提交|申请|显示|开放|reminder|created|updated|show/
/** At most a day, a weekday, a part of the day, a start and an end stand under one heading. */
const WIDEST = 5

/** What most cells of a column are. */
function holdsOf({ sample }: ToldColumn, read: WhenReader): Holds | undefined {
  const kinds = sample.map((cell): Holds | undefined => {
    if (/^(?:星期|周)[一二三四五六日天]$/u.test(textOf(cell).trim())) return "weekday"
    const written = read(cell, "clock") ?? read(cell, "day")
    if (!written) return undefined
    return written.spans.length > 0 ? "clock" : written.days.length > 0 ? "day" : written.half ? "period" : undefined
  })
  return kinds.find((kind) => kind && kinds.filter((other) => other === kind).length * 2 > sample.length)
}

/**
 * One heading 时间 or 日期 may stand above several columns: the day, 上午, the start and the end. Each of them is told by its cells. Beside
 * a column of starts, other times such as 签到时间 are kept.
 */
export function timeColumns(columns: readonly ToldColumn[], read: WhenReader): (string | undefined)[] {
  const words = columns.map(({ heading }) => normaliseHeader(heading))
  const has = (...fields: string[]): boolean =>
    columns.some(({ known }) => known.some((field) => fields.includes(field)))
  const isOtherTime = (word: string): boolean => OTHER_TIMES.test(word) || (has("from", "time") && /时间$/u.test(word))
  const uses = columns.map(({ known }, at): string | undefined =>
    known.length === 0 && isOtherTime(words[at] ?? "") ? KEEP : undefined,
  )
  const give = (at: number, field: string): void => {
    if (!uses.includes(field)) uses[at] = field
  }
  for (const [first, { known }] of columns.entries()) {
    if (!known.some((field) => field === "time" || field === "day") || uses[first]) continue
    const spanned = [first]
    while (spanned.length < WIDEST && ["", words[first]].includes(words[first + spanned.length] ?? "-"))
      spanned.push(first + spanned.length)
    for (const at of spanned.length > 1 ? spanned : []) {
      const holds = holdsOf(columns[at] as ToldColumn, read)
      if (holds === "clock" && known.includes("day") && has("time", "from")) continue
      if (holds) give(at, holds !== "clock" ? holds : uses.includes("time") ? "to" : "time")
    }
  }
  for (const [at, column] of columns.entries()) {
    const holds = column.heading === "" && !uses[at] ? holdsOf(column, read) : undefined
    const field = holds !== "clock" ? holds : columns[at - 1]?.known.includes("from") ? "to" : undefined
    if (field && field !== "day" && !has(field)) give(at, field)
  }
  return uses
}

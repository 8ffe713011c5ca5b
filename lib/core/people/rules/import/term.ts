import { readDay } from "@/lib/core/imports/rules/kinds/day"
import type { CellAt, Kind } from "@/lib/core/imports/schema/list"
import type { Shown } from "@/lib/core/imports/schema/preview"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { plainWhen } from "@/lib/kernel/when/plain"

/** One end of a term. `period`: as much of the ISO day as the cell has said, such as 2022-01. */
export type TermDay = { readonly day: string; readonly period: string }
type Term = { readonly from?: TermDay; readonly until?: TermDay }

const OPEN = /^(?:至?今|至?现在|现任|在[任职]|未离任|present)$/iu
const RANGE = /^(\d{4}.{0,8}?)起?(?:至|到|-{1,2}|[~—–])((?:19|20)\d\d.{0,8}|至?今|现在|)$/u
const YEAR = /^(?:19|20)\d\d年?$/u
const MONTH = /^\d{4}\D\d{1,2}(?:月份?)?$/u

/** Null where the text is no day with its year. Undefined while a question is open. */
function termDay(at: CellAt<unknown>, text: string, edge: "first" | "last"): TermDay | null | undefined {
  if (!/\d{4}/.test(text)) return null
  const whole = YEAR.test(text) ? `${text.slice(0, 4)}年${edge === "first" ? 1 : 12}月` : text
  const cell = whole === at.text ? at.cell : whole
  let lacksYear = false
  const ask: typeof at.ask = (doubt) => {
    lacksYear ||= doubt.code.includes("year")
    return lacksYear ? undefined : at.ask(doubt)
  }
  const context = { today: "", when: whenReader() }
  const day = readDay({ ...at, cell, text: whole, above: [], context, ask, show: () => {} }, { edge })
  if (lacksYear) return null
  return typeof day === "string" ? { day, period: day.slice(0, YEAR.test(text) ? 4 : MONTH.test(text) ? 7 : 10) } : day
}

const plain = ({ cell, text }: CellAt<unknown>): string =>
  typeof cell === "number" ? text : plainWhen(text.slice(0, 60)).replace(/\s/g, "")
const unreadable = (at: CellAt<unknown>): undefined => at.fail("day_unreadable", { value: at.text.slice(0, 40) })

export const termStart: Kind<Term> = {
  holds: "a day or a month with its year, or a range of two",
  read(at) {
    const text = plain(at)
    const [, start = text.replace(/起$/u, ""), end = ""] = RANGE.exec(text) ?? []
    const from = termDay(at, start, "first")
    const until = end === "" || OPEN.test(end) ? undefined : termDay(at, end, "last")
    if (from === null || until === null) return unreadable(at)
    at.show(...[from, until].filter((each) => each !== undefined).map(({ day }): Shown => ({ day })))
    return { from, until }
  },
}

export const termEnd: Kind<TermDay> = {
  holds: "a day or a month with its year",
  read(at) {
    if (OPEN.test(at.text)) return void at.show()
    const until = termDay(at, plain(at), "last")
    if (until) at.show({ day: until.day })
    return until === null ? unreadable(at) : until
  },
}

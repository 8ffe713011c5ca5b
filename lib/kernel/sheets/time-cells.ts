import { serialText } from "@/lib/kernel/when/serial"
import type { Role } from "@/lib/kernel/when/tokens"
import { readWritten, type Written } from "@/lib/kernel/when/written"
import { type Cell, isFormula, textOf } from "./sheet"

/** The days from 1982 to 2146, as spreadsheet programs number them. */
const isDaySerial = (number: number): boolean => number > 30_000 && number < 90_000

/** Programs put a time alone on the first day they know: 1900/1/0 9:00, 1899-12-30 09:00. */
const FIRST_DAY = /^(?:1900[-/]0?1[-/]0?0|1899[-/]12[-/]3[01])[ T]+(?=\d)/

/** 202603050900, 20260305T010000Z: days and times of programs, without anything between. */
const CLOSED = /^((?:19|20)\d{6})T?([01]\d|2[0-3])([0-5]\d)(?:[0-5]\d)?(Z|[+-]\d{2}:?\d{2})?$/i
/** Seconds or milliseconds since 1970, from 2001 to 2030: later seconds could also be 2031010109. */
const SINCE_1970 = /^1[0-8]\d{8}(?:\d{3})?$/

/** Days and times may arrive as the bare number a spreadsheet program keeps: 46086, 0.354166667. */
function whenText(cell: Cell, role: Role): string {
  const text = textOf(cell).trim().replace(FIRST_DAY, "")
  if (SINCE_1970.test(text)) return new Date(Number(text.padEnd(13, "0"))).toISOString()
  const closed = CLOSED.exec(text)
  if (closed) return `${closed[1]}T${closed[2]}:${closed[3]}${closed[4] ?? ""}`
  if (!/^\d*(?:\.\d+)?$/.test(text) || text === "") return text
  const number = Number(text)
  const isDay = isDaySerial(number) && (role === "day" || text.length >= 5)
  // Where a day is expected, 1.14 is the 14th of January.
  if (role === "day" && /^1\.\d\d?$/.test(text)) return text
  const isTime = text.includes(".") && number < 2 && (typeof cell === "number" || /\.\d{3}/.test(text))
  return (isDay && /^\d{5}(?:\.|$)/.test(text)) || isTime ? serialText(number) : text
}

/** Reads cells and remembers them: a list says the same days and times again and again. */
export type WhenReader = (cell: Cell | undefined, role: Role) => Written | null

/** Null for a formula without a result and for everything that is not wholly a day or a time. */
export function whenReader(): WhenReader {
  const known = new Map<string, Written | null>()
  return (cell, role) => {
    if (cell === undefined || cell === null || isFormula(cell)) return null
    const text = whenText(cell, role)
    const key = `${role}${text}`
    const found = known.get(key)
    if (found !== undefined) return found
    const read = readWritten(text, role)
    known.set(key, read)
    return read
  }
}

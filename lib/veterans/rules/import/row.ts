import type { CellProblem } from "@/lib/kernel/sheets/import"
import { type Cell, isFormula, saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import { LONGEST_HEALTH, TEXT_FIELDS, TEXT_LIMITS, type VeteranDetails } from "../../schema/veteran"
import { birthOf } from "../roll"
import type { OwnColumn } from "./fields"

/** What a row says of a veteran beside who they are. A blank cell says nothing. */
type ReadDetails = {
  readonly details: Partial<VeteranDetails>
  readonly health: string
  readonly isDead: boolean
  readonly problems: readonly CellProblem[]
}

/** A cell that begins by saying so, perhaps after a date. 丈夫已故 and 已故…之妻 are about somebody else. */
const SAYS_DEAD =
  /^[\d\s.\-/年月日于]*(?:已故|已?(?:去世|逝世|病故|死亡|离世)|deceased|died)(?:$|[\s\d，,。；;（(）)]|于)/iu

export const saysSpouse = (text: string): boolean => /遗属|遗孀|widow|surviving/iu.test(text)

/** `ofSpouses`: the sheet lists surviving spouses. */
export function readDetails(cells: Readonly<Record<string, Cell>>, ofSpouses: boolean): ReadDetails {
  const problems: CellProblem[] = []
  const text = (field: OwnColumn): string => {
    if (isFormula(cells[field])) problems.push({ field, code: "formula_cell", severity: "error" })
    const written = textOf(cells[field]).replace(/\s+/gu, " ").trim()
    return saysNone(written) ? "" : written
  }
  const within = (field: OwnColumn, written: string, limit: number): string => {
    if (written.length > limit) problems.push({ field, code: "too_long", severity: "error", data: { limit } })
    return written
  }
  const details: Partial<VeteranDetails> = {}
  for (const field of TEXT_FIELDS) {
    const written = field === "household" ? `${text(field)} ${text("familyPhone")}`.trim() : text(field)
    if (written !== "") details[field] = within(field, written, TEXT_LIMITS[field])
  }
  const born = text("bornOn")
  // As a number, 1938.10 has lost its zero and reads like January, so only its year is taken.
  const bornOn = birthOf(typeof cells.bornOn === "number" ? born.replace(/\.1$/, "") : born)
  if (bornOn) details.bornOn = bornOn
  if (bornOn === null || (bornOn.length === 4 && born.length > 5))
    problems.push({ field: "bornOn", code: "birth_unread", severity: "warning", data: { value: born.slice(0, 20) } })
  const standing = text("standing")
  const behindName = /[（(]([^）)]*)/u.exec(textOf(cells.name))?.[1] ?? ""
  const health = within("health", text("health"), LONGEST_HEALTH)
  const remark = details.remark ?? ""
  const isSpouse = ofSpouses || [standing, behindName].some(saysSpouse) || /遗[属孀]$/u.test(remark)
  if (isSpouse || standing !== "") details.standing = isSpouse ? "spouse" : "veteran"
  // In a row of a surviving spouse, the day of death is the veteran's.
  const hasDied = !isSpouse && /\d/.test(text("died"))
  const isDead = hasDied || [standing, behindName, remark, health].some((words) => SAYS_DEAD.test(words))
  return { details, health, isDead, problems }
}

import type { SheetChoice } from "@/lib/kernel/import"
import { type Cell, isBlank, type Table, textOf } from "@/lib/kernel/sheet"
import { isRemark, isTotal, readRows, type SheetRecord } from "@/lib/kernel/sheet-records"
import { PEOPLE_FIELDS } from "./fields"

/** `filledDown`: so many people have the group that stands above them. */
type SheetPeople = {
  people: SheetRecord[]
  /** The lines that only belong to the sheet: 合计, 说明, signatures. */
  remarks: SheetRecord[]
  filledDown: number
  /** The group of everybody, which only the name of the sheet tells. */
  sheetGroup: string | null
}

/** The fields of which a merged cell may stand beside several people. */
const MERGED = ["groupName", "unit"] as const
type Merged = (typeof MERGED)[number]
const textIn = ({ cells }: SheetRecord, field: Merged): string => textOf(cells[field]).trim()

const GROUP_LINE =
  /^(?:(?:[一二三四五六七八九十]{1,3}|\d{1,2})\s*[、.．)）]\s*)?([^\s\d].{1,28}?(?:代表团|工作组|小组|团组)|[^\s\d].{2,28}?[团组])\s*[:：]?\s*(?:[（(]?\s*共?\s*\d+\s*[人名位]\s*[)）]?)?$/u

/** The name of one delegation, as a sheet may have it: 城关镇代表团. Not 各代表团. */
const GROUP_NAME = /^(?![各全所]|\d)\p{Script=Han}{2,12}(?:代表团|工作组)$/u

/** 一、城关镇代表团（25人） on a line of its own stands above its members. Null for other lines. */
const groupLine = ({ alone }: SheetRecord): string | null =>
  alone === undefined || alone.length > 40 ? null : (GROUP_LINE.exec(alone)?.[1] ?? null)

/** Everybody below a line with a group is in it, where the sheet has no column for groups. `ofSheet`: the group of all. */
function inGroups(records: readonly SheetRecord[], ofSheet: string | null): SheetRecord[] {
  let group = ofSheet
  const people: SheetRecord[] = []
  for (const record of records) {
    const line = groupLine(record)
    if (line !== null) group = line
    else people.push(group === null ? record : { ...record, cells: { ...record.cells, groupName: group } })
  }
  return people
}

/**
 * A merged cell keeps its text in the first row only when a sheet is saved as text: the delegation stands beside its first
 * member, and every delegation stands once.
 */
function isMerged(people: readonly SheetRecord[], field: Merged): boolean {
  const named = people.map((person) => textIn(person, field)).filter((name) => name !== "")
  const [first] = people
  const once = new Set(named).size === named.length
  return (
    first !== undefined && textIn(first, field) !== "" && once && people.length > 2 && named.length * 2 <= people.length
  )
}

/** The people with what stands above them in merged cells, and for how many of them that was needed. */
function withMerged(people: readonly SheetRecord[]): Pick<SheetPeople, "people" | "filledDown"> {
  const fields = MERGED.filter((field) => isMerged(people, field))
  const above: Record<string, Cell> = {}
  const blank = people.filter((person) => fields.some((field) => textIn(person, field) === "")).length
  const filled = people.map((record) => {
    for (const field of fields) if (textIn(record, field) !== "") above[field] = record.cells[field] ?? null
    return { ...record, cells: { ...record.cells, ...above } }
  })
  return { people: filled, filledDown: blank }
}

/** One text that is a remark, or stands where nothing is read. */
function isAside({ cells, alone }: SheetRecord): boolean {
  const filled = Object.values(cells).filter((cell) => !isBlank(cell))
  return filled.length === 0 || (alone !== undefined && isRemark(alone)) || isTotal({ cells })
}

/** The people of a sheet with their groups, and the lines that are nobody. */
export function recordsIn(tables: readonly Table[], choice: SheetChoice): SheetPeople {
  const table = tables[choice.index]
  if (!table || !choice.include || choice.headerRow < 0 || !("name" in choice.mapping))
    return { people: [], remarks: [], filledDown: 0, sheetGroup: null }
  const records = readRows(table.rows, choice.headerRow, choice.mapping, PEOPLE_FIELDS, true)
  const byColumn = "groupName" in choice.mapping
  const isGroup = (record: SheetRecord): boolean => groupLine(record) !== null
  const remarks = records.filter((record) => (isAside(record) && !isGroup(record)) || (byColumn && isGroup(record)))
  const rest = records.filter((record) => !remarks.includes(record))
  const named = GROUP_NAME.test(table.sheet.trim()) ? table.sheet.trim() : null
  const sheetGroup = byColumn || records.some(isGroup) ? null : named
  return { ...withMerged(byColumn ? rest : inGroups(rest, sheetGroup)), remarks, sheetGroup }
}

import { isOfficePhone, OFFICE_PHONE_KEYS, WITH_OFFICE_PHONES } from "@/lib/core/people/rules/import/fields"
import type { ImportPlan } from "@/lib/core/people/rules/import/plan"
import type { ParsedRow } from "@/lib/core/people/rules/import/row"
import { personPhone } from "@/lib/core/people/rules/phone"
import { enumerated } from "@/lib/kernel/listed"
import { type CellProblem, type FieldChange, rowKey, type SheetChoice } from "@/lib/kernel/sheets/import"
import { mapColumns, saysNone, type Table } from "@/lib/kernel/sheets/sheet"
import { withFurtherChanges } from "./further-changes"

/** Reads the columns 办公电话 and 内线 as what they are. An event's list takes the first for the person's own number if there is no other. */
export function withOfficeColumns(sheet: SheetChoice, tables: readonly Table[]): SheetChoice {
  const { mapping } = mapColumns(tables[sheet.index]?.rows ?? [], sheet.headerRow, WITH_OFFICE_PHONES)
  const found = Object.entries(mapping)
  if (!found.some(([key]) => isOfficePhone(key))) return sheet
  const phones = found.filter(([key]) => key === "phone" || isOfficePhone(key))
  const others = Object.entries(sheet.mapping).filter(
    ([key, column]) => key !== "phone" && !phones.some(([, taken]) => taken === column),
  )
  return { ...sheet, mapping: Object.fromEntries([...others, ...phones]) }
}

type ReadNumber = ReturnType<typeof personPhone>

/** An office number may be an extension (8012), or have one (87654321转801). */
function readNumber(text: string): ReadNumber {
  if (/^\d{3,6}$/.test(text)) return { phone: text }
  const [, main, extension] = /^(.*\d)\s?(?:转|分机|ext\.?|#)\s?(\d{1,6})$/iu.exec(text) ?? []
  const read = personPhone(main ?? text)
  return extension && "phone" in read ? { phone: `${read.phone}转${extension}` } : read
}

function readCell(cell: string): ReadNumber[] {
  const text = cell.normalize("NFKC").trim()
  if (text === "" || saysNone(text)) return []
  const whole = readNumber(text)
  if ("phone" in whole) return [whole]
  const parts = text.split(/[\s/、,;|]+/u).filter(Boolean)
  const several = /[/、,;|\n]|\d{7}\s+\d{7}/u.test(text) ? parts.map(readNumber) : [whole]
  return several.every((read) => "phone" in read) ? several : [whole]
}

function officePhonesIn({ cells }: ParsedRow): { phones: string[]; problems: CellProblem[] } {
  const phones = new Set<string>()
  const problems: CellProblem[] = []
  for (const field of OFFICE_PHONE_KEYS) {
    const cell = cells[field] ?? ""
    for (const read of readCell(cell))
      if ("phone" in read) phones.add(read.phone)
      else problems.push({ field, code: read.problem, severity: "warning", data: { value: cell.slice(0, 40) } })
  }
  return { phones: [...phones].filter(Boolean), problems }
}

/** The numbers that an import adds, by `rowKey`. */
export type NewPhones = ReadonlyMap<string, readonly string[]>

/** The rows of a plan that are written or matched, with their persons. Null for somebody new. */
export const personsOfRows = ({ create, said }: ImportPlan): { row: ParsedRow; personId: string | null }[] => [
  ...create,
  ...said.map(({ row, person }) => ({ row, personId: person.personId })),
]

/**
 * Adds the office numbers that people do not have yet to a plan. `stored`: each person's own number, then the further ones. `readOnly`: the persons whose
 * details may not be written here.
 */
export function withOfficePhones(
  plan: ImportPlan,
  stored: ReadonlyMap<string, readonly string[]>,
  readOnly: ReadonlySet<string>,
): { plan: ImportPlan; newPhones: NewPhones } {
  const newPhones = new Map<string, string[]>()
  const changes = new Map<string, FieldChange>()
  const problemsOf = new Map<string, CellProblem[]>()
  for (const { row, personId } of personsOfRows(plan)) {
    const { phones, problems } = officePhonesIn(row)
    // A row may replace the person's own number, which is then no reason to leave out the same one here.
    const [own = "", ...further] = stored.get(personId ?? "") ?? []
    const added = phones.filter((phone) => phone !== (row.values.phone || own) && !further.includes(phone))
    problemsOf.set(rowKey(row), problems)
    if (added.length === 0) continue
    if (personId && readOnly.has(personId))
      problems.push({ field: "officePhone", code: "details_kept", severity: "warning" })
    else {
      newPhones.set(rowKey(row), added)
      changes.set(rowKey(row), { field: "officePhone", from: "", to: enumerated(added) })
    }
  }
  const rows = plan.rows.map((row) => ({ ...row, problems: [...row.problems, ...(problemsOf.get(rowKey(row)) ?? [])] }))
  return { plan: withFurtherChanges({ ...plan, rows }, changes), newPhones }
}

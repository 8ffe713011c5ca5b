import { createHash } from "node:crypto"
import { nameKey } from "@/lib/core/names/rules/normalise"
import type { OwnDays } from "@/lib/core/office/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { CellProblem, PreviewRow, SheetChoice, SheetInfo } from "@/lib/kernel/sheets/import"
import { foundSheets } from "@/lib/kernel/sheets/import-sheets"
import { isRemark, isTotal, readRows, type SheetRecord } from "@/lib/kernel/sheets/records"
import { type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { isSamePerson } from "../doers"
import { LEDGER_COLUMNS } from "./fields"
import { type LedgerRow, readLedgerRow } from "./row"

type Account = { readonly id: string; readonly name: string; readonly personId: string | null }

export type LedgerSituation = {
  readonly today: string
  readonly ownDays: OwnDays
  /** The importer supervises what names nobody who has an account. */
  readonly importer: Account
  readonly supervisors: readonly Account[]
  readonly people: readonly { readonly id: string; readonly name: string; readonly unit: string }[]
  /** The name of each known unit, by its name and by its short name. */
  readonly units: ReadonlyMap<string, string>
  readonly items: readonly {
    readonly title: string
    readonly unit: string
    readonly handedOn: string
    readonly state: string
  }[]
}

/** `keptSupervisor`: the name in the file, where it has no account. */
export type PlannedItem = LedgerRow & {
  readonly supervisorId: string
  readonly keptSupervisor: string
  readonly ownerId: string | null
  readonly askerId: string | null
}
export type LedgerPlan = {
  readonly rows: readonly PreviewRow[]
  readonly items: readonly PlannedItem[]
  readonly digest: string
}

/** The sheets of a file. Where 完成时间 is the only date to finish by, it is the deadline. */
export function sheetsOfLedger(tables: readonly Table[], choices: readonly SheetChoice[] | null): SheetInfo[] {
  return foundSheets(tables, choices, LEDGER_COLUMNS, ["title"], () => "items").map((sheet) => {
    const { doneOn, ...others } = sheet.mapping
    const lacksDue = !choices && doneOn !== undefined && !("due" in others) && !("firstDue" in others)
    return lacksDue ? { ...sheet, mapping: { ...others, due: doneOn } } : sheet
  })
}

export const recordsOf = (
  tables: readonly Table[],
  { index, include, headerRow, mapping }: SheetChoice,
): SheetRecord[] => (include ? readRows(tables[index]?.rows ?? [], headerRow, mapping, LEDGER_COLUMNS) : [])

const keyOf = (title: string, unit: string): string => `${title.replace(/\s/g, "")} ${unit}`

/** A heading between the rows, such as 一、会议决定事项, or a remark below them. */
function isNoItem(record: SheetRecord): boolean {
  const texts = new Set(Object.values(record.cells).map((cell) => textOf(cell).trim()))
  texts.delete("")
  const [only = ""] = texts
  return (
    isTotal(record) ||
    (texts.size === 1 &&
      (isRemark(only) || /^[（(]?[一二三四五六七八九十]{1,3}[、）)]/.test(only) || !textOf(record.cells.title)))
  )
}

/** Plans the import of a ledger. An item that is there already stays as it is: its history is not the file's to change. */
export function planLedger(
  tables: readonly Table[],
  sheets: readonly SheetChoice[],
  situation: LedgerSituation,
): LedgerPlan {
  const context = { ...situation, when: whenReader() }
  const known = groupedBy(situation.items, ({ title, unit }) => keyOf(title, unit))
  const namesakes = groupedBy(situation.people, ({ name }) => nameKey(name))
  const seen = new Map<string, number>()
  const items: PlannedItem[] = []

  function personOf(name: string, unit?: string): string | null {
    const found = (namesakes.get(nameKey(name)) ?? []).filter(
      (person) => unit === undefined || [unit, ""].includes(person.unit),
    )
    return found.length === 1 ? (found[0]?.id ?? null) : null
  }

  function judge(record: SheetRecord): Pick<PreviewRow, "status" | "problems" | "readAs"> {
    if (isNoItem(record)) return { status: "skipped", problems: [] }
    const { row, problems } = readLedgerRow(record.cells, context)
    if (!row) return { status: "error", problems }
    const problem = (
      field: string,
      code: string,
      severity: CellProblem["severity"],
      value: string | number = "",
    ): CellProblem => {
      return { field, code, severity, data: { value } }
    }
    const units = [...new Set(row.units.map((name) => situation.units.get(name) ?? name))]
    const [unit = ""] = units
    const key = keyOf(row.texts.title, unit)
    const there = known.get(key)?.find(({ handedOn }) => !row.hasHandedOn || handedOn === row.handedOn)
    if (there)
      return {
        status: "unchanged",
        problems: there.state === row.state ? [] : [problem("state", "ledger_item_known", "warning")],
      }
    const twin = seen.get(`${key} ${row.handedOn} ${row.due} ${row.texts.demand}`)
    if (twin) return { status: "skipped", problems: [problem("title", "ledger_row_twice", "warning", twin)] }
    const accounts = situation.supervisors.filter(({ name }) => nameKey(name) === nameKey(row.texts.supervisor))
    const supervisor = (accounts.length === 1 && accounts[0]) || situation.importer
    const ownerId = personOf(row.texts.owner, unit)
    if (isSamePerson(supervisor, { personId: ownerId, name: row.texts.owner }) || supervisor.name === row.texts.owner)
      return { status: "error", problems: [problem("owner", "ledger_supervisor_does", "error", supervisor.name)] }
    const keptSupervisor = accounts.length === 1 ? "" : row.texts.supervisor
    if (keptSupervisor) problems.push(problem("supervisor", "ledger_no_account", "note", keptSupervisor))
    for (const name of units)
      if (!situation.units.has(name)) problems.push(problem("unit", "ledger_new_unit", "note", name))
    seen.set(`${key} ${row.handedOn} ${row.due} ${row.texts.demand}`, record.row)
    items.push({
      ...row,
      units,
      supervisorId: supervisor.id,
      keptSupervisor,
      ownerId,
      askerId: personOf(row.texts.asker),
    })
    const days = { handedOn: row.handedOn, due: row.due, doneOn: row.doneOn }
    const readAs = Object.entries(days).flatMap(([field, day]) =>
      day && textOf(record.cells[field]) && day !== textOf(record.cells[field]) ? [[field, day]] : [],
    )
    return { status: "create", problems, readAs: Object.fromEntries(readAs) }
  }

  const rows = sheets.flatMap((sheet) =>
    recordsOf(tables, sheet).map((record): PreviewRow => {
      const cells = Object.entries(record.cells).map(([field, cell]) => [field, textOf(cell).slice(0, 200)])
      const place = { sheet: sheet.index, row: record.row, block: record.block }
      return { ...place, cells: Object.fromEntries(cells.filter(([, text]) => text)), changes: [], ...judge(record) }
    }),
  )
  return { rows, items, digest: createHash("sha256").update(JSON.stringify(items)).digest("hex") }
}

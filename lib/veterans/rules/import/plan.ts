import { createHash } from "node:crypto"
import { planDigest } from "@/lib/core/people/rules/import/digest"
import { type ImportPlan, type ImportSituation, planImport } from "@/lib/core/people/rules/import/plan"
import type { ParsedRow } from "@/lib/core/people/rules/import/row"
import { guessSheets } from "@/lib/core/people/rules/import/sheets"
import { pick } from "@/lib/kernel/pick"
import {
  type CellProblem,
  hasErrors,
  type PreviewRow,
  rowKey,
  type SheetChoice,
  type SheetInfo,
} from "@/lib/kernel/sheets/import"
import { foundSheets } from "@/lib/kernel/sheets/import-sheets"
import { readRows } from "@/lib/kernel/sheets/records"
import { type Cell, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { TEXT_FIELDS, type Veteran, type VeteranDetails, veteranDetails } from "../../schema/veteran"
import { homeKey } from "../address"
import { areaAfterMove, isOnRoll } from "../roll"
import { PERSON_COLUMNS, VETERAN_COLUMNS } from "./fields"
import { readDetails, saysSpouse } from "./row"

/** `health`: the remarks by person; null when the user is not named for them. */
type RollSituation = {
  readonly people: ImportSituation
  readonly veterans: readonly Veteran[]
  readonly health: ReadonlyMap<string, string> | null
  readonly today: string
}

/** What is written for one row beside its person. `personId` is null for somebody who is new. */
type RowWrite = { row: ParsedRow; personId: string | null; details: VeteranDetails; health: string }
export type RollPlan = {
  readonly rows: readonly PreviewRow[]
  readonly people: ImportPlan
  readonly writes: readonly RowWrite[]
  /** On the roll, and not in the file. */
  readonly missing: readonly string[]
  readonly digest: string
}

/** The sheets of a file. One without headings is read as a list of names. */
export function sheetsOfRoll(tables: readonly Table[], choices: readonly SheetChoice[] | null): SheetInfo[] {
  const kindOf = ({ sheet, rows }: Table, headerRow: number): string => {
    const title = [sheet, ...rows.slice(0, Math.max(0, headerRow)).flat().map(textOf)].join(" ")
    const heading = (rows[headerRow] ?? []).map(textOf)
    return (saysSpouse(title) && !/[及和与、含]遗属/u.test(title)) || heading.includes("遗属姓名")
      ? "spouse"
      : "veteran"
  }
  const sheets = foundSheets(tables, choices, VETERAN_COLUMNS, ["name"], kindOf)
  if (choices || sheets.some(({ include }) => include)) return sheets
  return guessSheets(tables).map((sheet) => ({ ...sheet, kind: "veteran" }))
}

/** The same sheets as the import of people reads them. */
export const personSheets = (sheets: readonly SheetChoice[]): SheetChoice[] =>
  sheets.map((sheet) => {
    const columns = Object.entries(sheet.mapping).filter(([key]) => PERSON_COLUMNS.some((column) => column === key))
    return { ...sheet, kind: "DEPUTY", mapping: Object.fromEntries(columns) }
  })

const COMPARED = ["standing", "bornOn", ...TEXT_FIELDS] as const
const problem = (code: string, severity: CellProblem["severity"], field = "name"): CellProblem => ({
  field,
  code,
  severity,
})

/**
 * Plans the import of a list. The import of people says who each row is, and this adds what the roll keeps of them. It brings back
 * nobody who has died or left, and a blank cell clears nothing.
 */
export function planRoll(
  tables: readonly Table[],
  sheets: readonly SheetChoice[],
  resolutions: Readonly<Record<string, string>>,
  { people: situation, veterans, health: kept, today }: RollSituation,
): RollPlan {
  const plan = planImport(tables, personSheets(sheets), resolutions, { ...situation, blankKeeps: true })
  const cellsAt = new Map<string, Readonly<Record<string, Cell>>>()
  for (const { index, include, headerRow, mapping } of sheets)
    for (const record of include ? readRows(tables[index]?.rows ?? [], headerRow, mapping, VETERAN_COLUMNS) : [])
      cellsAt.set(rowKey({ ...record, sheet: index }), record.cells)
  const meant = new Map<string, { row: ParsedRow; personId: string | null }>([
    ...plan.create.map(({ row, personId }) => [rowKey(row), { row, personId }] as const),
    ...plan.said.map(({ row, person }) => [rowKey(row), { row, personId: person.personId }] as const),
  ])
  const veteranOf = new Map(veterans.map((veteran) => [veteran.personId, veteran]))
  const gone = veterans.filter((veteran) => veteran.memberId !== null && !isOnRoll(veteran, today))
  const writes: RowWrite[] = []
  const leftOut = new Set<ParsedRow>()

  const rows = plan.rows.map((preview): PreviewRow => {
    if (preview.status === "skipped") return preview
    const written = cellsAt.get(rowKey({ ...preview, part: undefined })) ?? {}
    const own = Object.entries(written).map(([field, cell]) => [field, textOf(cell).slice(0, 200)])
    const shown = { ...preview, cells: { ...Object.fromEntries(own.filter(([, text]) => text)), ...preview.cells } }
    const { row, personId = null } = meant.get(rowKey(preview)) ?? {}
    if (!row) return shown
    const read = readDetails(written, sheets.find(({ index }) => index === preview.sheet)?.kind === "spouse")
    const leaveOut = (status: PreviewRow["status"], problems: readonly CellProblem[]): PreviewRow => {
      leftOut.add(row)
      return { ...shown, status, problems, changes: [], candidates: undefined, proposed: undefined }
    }
    const home = homeKey(read.details.address ?? "")
    const isSame = ({ name, address }: Veteran): boolean =>
      name === row.values.name && (home === "" || home === homeKey(address))
    const former = gone.find((veteran) => (personId ? veteran.personId === personId : isSame(veteran)))
    if (former) return leaveOut("skipped", [problem(former.diedOn ? "veteran_dead" : "veteran_left", "warning")])
    const before = veteranOf.get(personId ?? "")
    if (read.isDead)
      return before
        ? leaveOut("error", [problem("death_not_entered", "error")])
        : leaveOut("skipped", [problem("veteran_dead", "warning")])
    const problems = [...preview.problems, ...read.problems]
    if (hasErrors(problems)) return leaveOut("error", problems)

    const old = veteranDetails.parse(before ?? {})
    const details = { ...old, ...read.details }
    if (read.details.area === undefined) details.area = areaAfterMove(old, details)
    const health = kept && !kept.get(personId ?? "")?.includes(read.health) ? read.health : ""
    if (read.health !== "" && !kept) problems.push(problem("health_not_named", "warning", "health"))
    if (health !== "") problems.push(problem("health_added", "note", "health"))
    const changes = COMPARED.filter((field) => before && old[field] !== details[field]).map((field) => ({
      field,
      from: old[field],
      to: details[field],
    }))
    const differs = changes.length > 0 || health !== ""
    if (differs || preview.status === "create") writes.push({ row, personId, details, health })
    const status = preview.status === "unchanged" && differs ? "update" : preview.status
    return { ...shown, status, problems, changes: [...preview.changes, ...changes] }
  })

  const isRead = ({ row }: { row: ParsedRow }): boolean => !leftOut.has(row)
  const people = { ...plan, create: plan.create.filter(isRead), update: plan.update.filter(isRead) }
  const whole = [planDigest(people), writes.map((write) => pick(write, ["personId", "details", "health"]))]
  const digest = createHash("sha256").update(JSON.stringify(whole)).digest("hex")
  const isGone = new Set(gone.map(({ personId }) => personId))
  return {
    rows,
    people,
    writes,
    digest,
    missing: plan.missing.filter(({ personId }) => !isGone.has(personId)).map(({ name }) => name),
  }
}

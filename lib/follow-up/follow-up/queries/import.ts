import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { personsNamed } from "@/lib/core/people/queries/joinable"
import { unitsByOtherName } from "@/lib/core/people/queries/unit-names"
import type { UserActor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices, ImportPreview } from "@/lib/kernel/sheets/import"
import { notesOfSheets } from "@/lib/kernel/sheets/import-sheets"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { dayOf } from "@/lib/kernel/zoned"
import { aside } from "@/lib/platform/aside"
import { db, type Tx } from "@/lib/platform/db"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { mayRunFollowUp } from "../policy"
import { MOST_IMPORTED_ITEMS } from "../rules/import/fields"
import { type LedgerPlan, planLedger, recordsOf, sheetsOfLedger } from "../rules/import/plan"
import { unitNamesFor } from "./item-page"
import { CAN_SUPERVISE, whoIs } from "./items"

export type LedgerFile = { file: SpreadsheetFile; choices: ImportChoices | null }

/** Compares a file with the ledger as stored in `tx`. Refusals: not_allowed, too_many_records, and those of the file. */
export async function plannedLedger(
  tx: Tx,
  actor: UserActor,
  { file, choices }: LedgerFile,
  now: Date,
): Promise<Outcome<LedgerPlan & Pick<ImportPreview, "sheets" | "notes">>> {
  if (!mayRunFollowUp(actor)) return refuse({ code: "not_allowed" })
  const read = await aside("readTables", file)
  if (!read.ok) return read
  const sheets = sheetsOfLedger(read.value, choices?.sheets ?? null)
  const records = sheets.map((sheet) => recordsOf(read.value, sheet))
  if (records.flat().length > MOST_IMPORTED_ITEMS)
    return refuse({ code: "too_many_records", most: MOST_IMPORTED_ITEMS })
  const names = records.flat().flatMap(({ cells }) => [textOf(cells.owner), textOf(cells.asker)])
  const { zone, ownDays } = await officeSettingsOf(tx)
  const units = await tx.unit.findMany()
  const nameOfUnit = new Map(units.map(({ id, name }) => [id, name]))
  const items = await tx.followUpItem.findMany({ select: { title: true, unitId: true, handedOn: true, state: true } })
  const accounts = await tx.user.findMany({ where: CAN_SUPERVISE })
  const plan = planLedger(read.value, sheets, {
    today: dayOf(now, zone),
    ownDays,
    importer: { id: actor.id, name: actor.name, personId: (await whoIs(tx, actor)).personId },
    supervisors: accounts.map(({ id, displayName, personId }) => ({ id, name: displayName, personId })),
    people: await personsNamed(tx, actor, [...new Set(names)]),
    units: new Map([
      ...(await unitsByOtherName(tx)),
      ...[...nameOfUnit.values(), ...(await unitNamesFor(actor, tx))].map((name) => [name, name] as const),
    ]),
    items: items.map((item) => ({ ...item, unit: nameOfUnit.get(item.unitId) ?? "" })),
  })
  return accept({ ...plan, sheets, notes: notesOfSheets(read.value, sheets, (index) => records[index] ?? []) })
}

/** What importing a file would do. Refuses as `plannedLedger`. */
export async function previewLedger(actor: UserActor, input: LedgerFile, now: Date): Promise<Outcome<ImportPreview>> {
  const planned = await plannedLedger(db(), actor, input, now)
  if (!planned.ok) return planned
  const { items: _, ...preview } = planned.value
  return accept(preview)
}

/** previewLedger for the way to the browser. */
export const encodedLedgerPreview = async (...input: Parameters<typeof previewLedger>) =>
  encodeOutcome(await previewLedger(...input))

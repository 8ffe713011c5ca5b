import { matchNames } from "@/lib/core/directory/queries/match-names"
import { officeDay } from "@/lib/core/directory/queries/today"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { folded } from "@/lib/core/names/rules/folded"
import { searchableUnits, unitsByOtherName } from "@/lib/core/people/queries/unit-names"
import { atDesk } from "@/lib/deputies/suggestions/queries/desk"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices, ImportPreview } from "@/lib/kernel/sheets/import"
import { notesOfSheets } from "@/lib/kernel/sheets/import-sheets"
import { aside } from "@/lib/platform/aside"
import { db, type Tx } from "@/lib/platform/db"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { type LedgerPlan, type LedgerSituation, planLedger, signerName, type UnknownUnit } from "../rules/ledger/plan"
import { type LedgerItem, ledgerSheets, readLedger, recordsOf } from "../rules/ledger/read"
import { REPLY_LIMITS } from "../schema/kinds"
import { handlingsWhere } from "./handlings"
import { unitNames } from "./pages"

export type LedgerFile = { file: SpreadsheetFile; choices: ImportChoices | null }
/** `units`: the known ones, which are offered for the unknown. */
export type LedgerPreview = ImportPreview & { unknownUnits: readonly UnknownUnit[]; units: readonly Candidate[] }

async function situationFor(
  tx: Tx,
  actor: Actor,
  items: readonly LedgerItem[],
  today: string,
): Promise<LedgerSituation> {
  const units = new Map([
    ...[...(await unitsByOtherName(tx))].map(([other, name]) => [folded(other), name] as const),
    ...(await unitNames(tx)).map((name) => [folded(name), name] as const),
  ])
  const names = [...new Set(items.flatMap(({ signers }) => signers.map(signerName)))]
  const matches = await matchNames(actor, names, tx)
  const people = new Map(
    matches.map(({ typed, found, people: [first] }) => [typed, found === "one" && first ? first.personId : null]),
  )
  const days = [today, ...items.flatMap(({ parts }) => parts.map(({ handedOn }) => handedOn ?? today))]
  const ofYears = {
    number: { not: "" },
    intake: { year: { in: [...new Set(days.map((day) => Number(day.slice(0, 4))))] } },
  }
  const rows = await tx.suggestion.findMany({
    where: ofYears,
    select: { id: true, kind: true, number: true, title: true, intake: { select: { year: true, kind: true } } },
  })
  const known = rows.map(({ intake, ...item }) => ({
    ...item,
    year: intake.year,
    isFromLedger: intake.kind === "ledger",
  }))
  return { today, units, people, known, handlings: await handlingsWhere(tx, { suggestion: ofYears }) }
}

/** Compares a file with what is stored in `tx`. Refusals: not_allowed, those of the file, handling_ledger_too_long. */
export async function plannedLedger(
  tx: Tx,
  actor: Actor,
  { file, choices }: LedgerFile,
  now: Date,
): Promise<Outcome<Pick<ImportPreview, "sheets" | "notes"> & { plan: LedgerPlan }>> {
  if (!(await atDesk(actor, tx))) return refuse({ code: "not_allowed" })
  const read = await aside("readTables", file)
  if (!read.ok) return read
  const tables = read.value
  const today = await officeDay(now, tx)
  const sheets = ledgerSheets(tables, choices?.sheets ?? null)
  const items = readLedger(tables, sheets, today)
  if (items.length > REPLY_LIMITS.ledger) return refuse({ code: "handling_ledger_too_long", most: REPLY_LIMITS.ledger })
  const plan = planLedger(items, choices?.resolutions ?? {}, await situationFor(tx, actor, items, today))
  const notes = notesOfSheets(tables, sheets, (index) => (sheets[index] ? recordsOf(tables[index], sheets[index]) : []))
  return accept({ sheets, notes, plan })
}

/** What importing a ledger would do. Refusals: as `plannedLedger`. */
export async function previewLedger(actor: Actor, input: LedgerFile, now: Date): Promise<Outcome<LedgerPreview>> {
  const planned = await plannedLedger(db(), actor, input, now)
  if (!planned.ok) return planned
  const { plan, ...rest } = planned.value
  const { rows, digest, unknownUnits } = plan
  return accept({
    ...rest,
    rows,
    digest,
    unknownUnits,
    units: unknownUnits.length > 0 ? await searchableUnits(await unitNames()) : [],
  })
}

/** previewLedger for the way to the browser. */
export const encodedLedgerPreview = async (...input: Parameters<typeof previewLedger>) =>
  encodeOutcome(await previewLedger(...input))

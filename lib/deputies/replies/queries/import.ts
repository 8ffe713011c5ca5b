import { matchNames } from "@/lib/core/directory/queries/match-names"
import { officeDay } from "@/lib/core/directory/queries/today"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Judged } from "@/lib/core/imports/rules/judge"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import type { Preview } from "@/lib/core/imports/schema/preview"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { unitsByOtherName } from "@/lib/core/people/queries/unit-names"
import { atDesk, suggestionSettingsOf } from "@/lib/deputies/suggestions/queries/desk"
import { SIGNED } from "@/lib/deputies/suggestions/queries/filters"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { db, type Tx } from "@/lib/platform/db"
import { LedgerUnits } from "../rules/ledger/kinds"
import { type LedgerRow, SUGGESTION_LEDGER } from "../rules/ledger/list"
import { type LedgerSituation, type LedgerWrites, needUnits, planLedger, signersIn } from "../rules/ledger/plan"
import { type LedgerItem, ledgerItems } from "../rules/ledger/read"
import { REPLY_LIMITS } from "../schema/kinds"
import { handlingsWhere } from "./handlings"
import { unitNames } from "./pages"

async function situationFor(
  tx: Tx,
  actor: Actor,
  items: readonly LedgerItem[],
  { today, units }: Pick<LedgerSituation, "today" | "units">,
): Promise<LedgerSituation> {
  const matches = await matchNames(actor, [...new Set(items.flatMap(({ row }) => signersIn(row)))], tx)
  const people = new Map(
    matches.map(({ typed, found, people: [first] }) => [typed, found === "one" && first ? first.personId : null]),
  )
  const days = [today, ...items.flatMap(({ parts }) => parts.map(({ handedOn }) => handedOn ?? today))]
  const ofYears = {
    number: { not: "" },
    intake: { year: { in: [...new Set(days.map((day) => Number(day.slice(0, 4))))] } },
  }
  const intake = { select: { year: true, kind: true } }
  const rows = await tx.suggestion.findMany({
    where: ofYears,
    select: {
      id: true,
      kind: true,
      number: true,
      title: true,
      subject: true,
      keptColumns: true,
      intake,
      texts: { select: { grounds: true }, orderBy: { version: "desc" }, take: 1 },
      signers: { where: SIGNED, select: { personId: true, name: true }, orderBy: { position: "asc" } },
    },
  })
  const known = rows.map(({ intake: { year, kind }, texts, ...item }) => ({
    ...item,
    grounds: texts[0]?.grounds ?? "",
    year,
    isFromLedger: kind === "ledger",
    keptColumns: keptColumns.parse(item.keptColumns),
  }))
  const { periods } = await suggestionSettingsOf(tx)
  const { ownDays } = await officeSettingsOf(tx)
  return { today, units, periods, ownDays, people, known, handlings: await handlingsWhere(tx, { suggestion: ofYears }) }
}

/** Compares a file with what is stored in `tx`. Refusals: not_allowed, handling_ledger_too_long, and as `planImport`. */
export async function plannedLedger(
  tx: Tx,
  actor: Actor,
  input: ImportInput,
  now: Date,
): Promise<Outcome<Planned<LedgerWrites>>> {
  if (!(await atDesk(actor, tx))) return refuse({ code: "not_allowed" })
  const names = (await unitNames(tx)).map((name) => [name, name] as const)
  const units = new LedgerUnits(new Map([...(await unitsByOtherName(tx)), ...names]))
  const context = { today: await officeDay(now, tx), units, when: whenReader(), orders: new Set<string>() }
  let count = 0
  async function judge(rows: readonly LedgerRow[]): Promise<Judged<LedgerWrites>> {
    needUnits(rows)
    const items = ledgerItems(rows)
    count = items.length
    return planLedger(items, await situationFor(tx, actor, items, context))
  }
  const planned = await planImport(tx, { list: SUGGESTION_LEDGER, context, judge }, input)
  return count > REPLY_LIMITS.ledger ? refuse({ code: "handling_ledger_too_long", most: REPLY_LIMITS.ledger }) : planned
}

/** What importing a ledger would do. Refuses as `plannedLedger`. */
export async function previewLedger(actor: Actor, input: ImportInput, now: Date): Promise<Outcome<Preview>> {
  const planned = await plannedLedger(db(), actor, input, now)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewLedger for the way to the browser. */
export const encodedLedgerPreview = async (...input: Parameters<typeof previewLedger>) =>
  encodeOutcome(await previewLedger(...input))

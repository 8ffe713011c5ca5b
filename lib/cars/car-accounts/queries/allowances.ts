import { carReaderOf } from "@/lib/cars/cars/queries/reader"
import { personsWithAllowance } from "@/lib/cars/cars/queries/usual-payer"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import type { Zone } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { type Allowance, allowancesOf, isCost, type Statement, statementsOf, yearProgress } from "../rules/allowance"
import { costOf } from "../rules/entries"
import { payersOf } from "../rules/sheet"
import { payerKey } from "../schema/money"
import type { TripSheet } from "../schema/register"
import { type CarAccountAccess, carAccountAccessOf } from "./access"
import { daysIn, entriesOf } from "./entries"
import { instantsIn, shownTo } from "./register"
import { sheetsOf } from "./sheets"

export type AllowanceYear = CarAccountAccess & {
  readonly year: number
  readonly progress: number
  readonly allowances: readonly Allowance[]
  /** How much less the whole office has spent than by the same day of the year before; null when that year has no costs. */
  readonly lessThanLastYear: number | null
  readonly lastYearHadAllowances: boolean
}

/** The allowances of a year, by default of this one. Null for those who do not keep the accounts. */
export async function allowancesFor(actor: Actor, asked: number | undefined, now: Date): Promise<AllowanceYear | null> {
  const access = await carAccountAccessOf(actor, now)
  if (!access?.mayKeep) return null
  const year = asked ?? Number(access.today.slice(0, 4))
  const date = access.today.startsWith(String(year)) ? access.today.slice(5) : "12-31"
  const [entries, before] = await Promise.all([
    entriesOf(db(), { day: daysIn(year) }),
    db().carEntry.groupBy({
      by: ["kind"],
      where: { day: { gte: `${year - 1}-01-01`, lte: `${year - 1}-${date}` } },
      _sum: { fen: true },
    }),
  ])
  const sumBefore = (kind: string): number => before.find((row) => row.kind === kind)?._sum.fen ?? 0
  const spentBefore = 0 - sumBefore("TRIP") - sumBefore("OTHER")
  const progress = yearProgress(year, access.today)
  return {
    ...access,
    year,
    progress,
    allowances: allowancesOf(entries, year, access.today),
    lessThanLastYear: spentBefore > 0 && progress > 0 ? spentBefore - costOf(entries.filter(isCost)) : null,
    lastYearHadAllowances: sumBefore("GRANT") > 0,
  }
}

/** Statements, with the trips that their entries name. */
export type Statements = {
  readonly month: string
  readonly zone: Zone
  readonly statements: readonly Statement[]
  readonly trips: ReadonlyMap<string, TripSheet>
}

/** `payer`: the key of the only one that is wanted. The caller checks the right. */
export async function statementsOfMonth(month: string, payer?: string): Promise<Statements> {
  const entries = await entriesOf(db(), { day: daysIn(month.slice(0, 4)) })
  const statements = statementsOf(entries, month).filter((statement) => !payer || payerKey(statement.payer) === payer)
  const ids = statements.flatMap((statement) => statement.entries.flatMap(({ tripId }) => tripId ?? []))
  const trips = await sheetsOf(db(), { id: { in: [...new Set(ids)] } })
  const { zone } = await officeSettingsOf()
  return { month, zone, statements, trips: new Map(trips.map((trip) => [trip.id, trip])) }
}

/** A trip whose time has come and which has no mileage yet, so that no statement has its costs. `payers` are keys. */
export type UnrecordedTrip = Readonly<{ ticket: string; from: number; payers: readonly string[] }>
export type OfficeStatements = Statements & { readonly unrecorded: readonly UnrecordedTrip[] }

async function unrecordedIn(month: string, zone: Zone, now: Date): Promise<UnrecordedTrip[]> {
  const trips = await sheetsOf(db(), {
    number: { not: null },
    state: { in: ["PLANNED", "UNDER_WAY"] },
    startsAt: { ...instantsIn(month, zone), lte: now },
  })
  const withAllowance = await personsWithAllowance(db(), month.slice(0, 4))
  return trips.map((trip) => ({
    ticket: trip.ticket,
    from: trip.from,
    payers: payersOf(trip, withAllowance).map(payerKey),
  }))
}

/** 月度对账单, by default of this month. Null for those who do not keep the accounts. */
export async function statementsFor(
  actor: Actor,
  input: { month?: string; payer?: string },
  now: Date,
): Promise<(CarAccountAccess & OfficeStatements) | null> {
  const access = await carAccountAccessOf(actor, now)
  if (!access?.mayKeep) return null
  const { trips, ...statements } = await statementsOfMonth(input.month ?? access.today.slice(0, 7), input.payer)
  const reader = await carReaderOf(actor)
  const open = await unrecordedIn(statements.month, access.zone, now)
  const unrecorded = open.filter(({ payers }) => !input.payer || payers.includes(input.payer))
  return {
    ...access,
    ...statements,
    unrecorded,
    trips: new Map([...trips].map(([id, trip]) => [id, shownTo(reader, trip)])),
  }
}

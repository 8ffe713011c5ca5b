import type { MessageKey } from "next-intl"
import { keptForExport } from "@/lib/core/imports/rules/kept"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { fromMinutes } from "@/lib/kernel/interval"
import { yuanText } from "@/lib/kernel/money"
import { yuanInCapitals } from "@/lib/kernel/official/capitals"
import { officialDay, officialMonth } from "@/lib/kernel/official/dates"
import { messageOfData } from "@/lib/kernel/sentence"
import { dayOf, shortDay, timeOf } from "@/lib/kernel/zoned"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportPaper, ReportTable } from "@/lib/session/documents/schema/report"
import type { AllowanceYear, OfficeStatements, UnrecordedTrip } from "../queries/allowances"
import type { Register } from "../queries/register"
import type { VehicleAccounts } from "../queries/vehicle-accounts"
import { isCost, type Statement } from "../rules/allowance"
import { costOf } from "../rules/entries"
import { routeOf } from "../rules/phone"
import type { Price } from "../rules/price"
import { hasTimes, metresDriven, purposeOf, whoRides } from "../rules/sheet"
import type { VehicleAccount } from "../rules/vehicle-account"
import { EXPENSE_KINDS, payerKey } from "../schema/money"
import type { RecordTime, TripSheet } from "../schema/register"
import { clockOn, type Wording } from "./slips"
import { statementLines, unrecordedNotes } from "./statement-lines"
import { breakText, payerName, pricedVehicles, sharesText, warningText } from "./words"

/** In a spreadsheet amounts are numbers, so that they can be added. */
export type TableWording = Wording & { readonly format: "pdf" | "xlsx" }
type Column = MessageKey<"carAccounts.columns">

const amountOf =
  ({ format, locale }: TableWording) =>
  (fen: number): string | number =>
    format === "xlsx" ? fen / 100 : yuanText(fen, locale, { withFen: true })

/** "2027年3月行车记录". A spreadsheet names its sheet by the stored year or month. */
export function titleOf(title: string, period: string, { t, locale, format }: TableWording): string {
  if (format === "xlsx") return `${title} ${period}`
  return period.length === 4
    ? t("ofYear", { year: period, title })
    : t("ofMonth", { month: officialMonth(period, locale), title })
}

/** Headings with their widths. */
export const columnsOf = ({ t }: Wording, widths: Partial<Record<Column, number>>): [string, number][] =>
  Object.entries(widths).map(([name, width]) => [messageOfData(t, `columns.${name}`), width])

/** A table whose first rows are these records. A spreadsheet also has their kept columns. */
export function tableWithKept(
  wording: TableWording,
  widths: Partial<Record<Column, number>>,
  rows: ReportTable["rows"],
  records: readonly { readonly keptColumns: KeptColumns }[],
): ReportTable {
  const kept = wording.format === "xlsx" ? keptForExport(records) : []
  const columns = [...columnsOf(wording, widths), ...kept.map(({ header }) => [header, 8] as const)]
  const whole = rows.map((row, at) => [...row, ...kept.map(({ cell }) => cell(records[at] ?? { keptColumns: [] }))])
  return reportTable("", columns, whole)
}

const sumBy = <Row>(rows: readonly Row[], value: (row: Row) => number): number =>
  rows.reduce((sum, row) => sum + value(row), 0)

function registerRow(trip: TripSheet, wording: TableWording): (string | number)[] {
  const { t, zone, locale } = wording
  const { record } = trip
  const amount = amountOf(wording)
  const metres = metresDriven(trip)
  const isDone = trip.state === "DONE"
  const inDay = record?.inAt ? dayOf(record.inAt, zone) : ""
  const isSheet = wording.format === "xlsx"
  const clock = (at?: Date | null): string =>
    !at || !hasTimes(trip, zone) ? "" : isSheet ? timeOf(at, zone) : clockOn(trip.day, at, wording).replace(" ", "\n")
  // A spreadsheet's times are read back, so it has no words among them.
  const time = (name: RecordTime): string =>
    trip.untimed.includes(name) ? (isSheet ? "" : t("register.untimed")) : clock(record?.[name])
  const inLines = (text: string): string => (isSheet ? text : text.replaceAll("、", "\n"))
  // A spreadsheet's route is read back, so it has only places.
  const route = [routeOf(trip), isSheet ? "" : breakText(t, trip, locale)].filter(Boolean).join("\n")
  return [
    isSheet ? trip.day : shortDay(fromMinutes(trip.from), zone, locale),
    trip.ticket,
    trip.vehicle.name,
    trip.driver?.name ?? "",
    inLines(whoRides(trip)),
    purposeOf(trip),
    // A place alone would be read back as a drive from the base.
    isSheet && route === trip.stops[0]?.place ? `${route} → ${route}` : route,
    time("outAt"),
    time("inAt"),
    record?.outKm ?? "",
    record?.inKm ?? "",
    metres === null ? "" : metres / 1000,
    isDone ? amount(costOf(trip.entries) - (record?.extraFen ?? 0)) : "",
    isDone ? amount(record?.extraFen ?? 0) : "",
    inLines(sharesText(t, trip, locale)),
    t(trip.doubts.length > 0 ? "states.doubted" : `states.${trip.state}`),
    ...(isSheet ? [inDay > trip.day ? inDay : ""] : []),
  ]
}

/** 行车记录 of a month or a year, with its sums. */
export function registerPaper({ trips, period }: Register, wording: TableWording): ReportPaper {
  const { t, officeName } = wording
  const amount = amountOf(wording)
  const done = trips.filter(({ state }) => state === "DONE")
  const extra = sumBy(done, ({ record }) => record?.extraFen ?? 0)
  const sums = [
    sumBy(done, (trip) => metresDriven(trip) ?? 0) / 1000,
    amount(sumBy(done, ({ entries }) => costOf(entries)) - extra),
    amount(extra),
  ]
  const isSheet = wording.format === "xlsx"
  const widths = {
    day: isSheet ? 9.5 : 5,
    ticket: 6.4,
    vehicle: 7,
    driver: 4.4,
    riders: 5,
    purpose: 6,
    route: 10,
    outAt: 3.8,
    inAt: 3.8,
    outKm: 4.6,
    inKm: 4.6,
    km: 4,
    fare: 5.2,
    extra: 4.4,
    shares: 7,
    state: 4.4,
    ...(isSheet && { inDay: 6.5 }),
  }
  const rows = [
    ...trips.map((trip) => registerRow(trip, wording)),
    [t("total"), ...Array<string>(10).fill(""), ...sums, "", "", ...(isSheet ? [""] : [])],
  ]
  return {
    title: titleOf(t("register.title"), period, wording),
    subtitle: officeName,
    landscape: true,
    blocks: [tableWithKept(wording, widths, rows, trips)],
  }
}

/** 月度对账单: the sums of all payers, and then each one's lines: on paper a page to sign for each, in a spreadsheet one sheet for all. */
export function statementPaper(
  { month, statements, unrecorded, ...around }: OfficeStatements,
  wording: TableWording,
): ReportPaper {
  const { t, locale, officeName, format } = wording
  const amount = amountOf(wording)
  const title = t("statement.paper", { month: officialMonth(month, locale) })
  const sums = (own: Statement) => {
    const ofAllowance = (fen: number) => (own.hasAllowance ? amount(fen) : "")
    return [
      payerName(t, own.payer),
      ofAllowance(own.opening),
      ofAllowance(own.granted),
      amount(own.used),
      ofAllowance(own.closing),
    ]
  }
  const heads = columnsOf(wording, { payer: 8, opening: 6, added: 6, spent: 6, closing: 6 })
  const total = [t("total"), "", "", amount(sumBy(statements, ({ used }) => used)), ""]
  const below = format === "xlsx" ? unrecordedNotes(unrecorded, wording).map((note) => [note, "", "", "", ""]) : []
  const summary = reportTable(t("statement.summary"), heads, [...statements.map(sums), total, ...below])
  const amounts = format === "xlsx" ? { amount: 5.5 } : { credit: 5.5, debit: 5.5 }
  const widths = { day: 6.5, ticket: 5, text: 15, ...amounts, balance: 5.5 }
  const lines = (own: Statement) =>
    statementLines(own, around, wording).map(({ entry, fen, ticket, text, balance }) => [
      entry.day,
      ticket,
      text,
      ...(format === "xlsx" ? [amount(fen)] : isCost(entry) ? ["", amount(0 - fen)] : [amount(fen), ""]),
      own.hasAllowance ? amount(balance) : "",
    ])
  const [only, other] = statements
  const named = only && !other ? `${title} ${payerName(t, only.payer)}` : title
  if (format === "xlsx") {
    const all = statements.flatMap((own) => lines(own).map((line) => [payerName(t, own.payer), ...line]))
    return {
      title: named,
      subtitle: officeName,
      blocks: [summary, reportTable(t("statement.lines"), columnsOf(wording, { payer: 8, ...widths }), all)],
    }
  }
  const lacking = (open: readonly UnrecordedTrip[]): ReportBlock[] =>
    unrecordedNotes(open, wording).map((text) => ({ kind: "text", text }))
  const page = (own: Statement): ReportBlock[] => [
    reportTable("", heads, [sums(own)]),
    lines(own).length > 0
      ? reportTable(t("statement.lines"), columnsOf(wording, widths), lines(own))
      : { kind: "text", text: t("statement.noLines") },
    { kind: "text", text: t("statement.spentInCapitals", { sum: yuanInCapitals(own.used) }) },
    ...lacking(other ? unrecorded.filter(({ payers }) => payers.includes(payerKey(own.payer))) : unrecorded),
    { kind: "text", text: t("statement.rule") },
    { kind: "signatures", labels: [t("statement.signKeeper"), t("statement.signPayer")] },
  ]
  const pages = statements.flatMap((own): ReportBlock[] => [
    { kind: "page", text: `${title} ${payerName(t, own.payer)}` },
    ...page(own),
  ])
  return {
    title: named,
    subtitle: officeName,
    blocks: only && !other ? page(only) : [summary, ...lacking(unrecorded), ...pages],
  }
}

/** The allowances of a year, with forecasts and what was saved. */
export function allowancesPaper({ year, today, allowances }: AllowanceYear, wording: TableWording): ReportPaper {
  const { t, locale, officeName } = wording
  const amount = amountOf(wording)
  const rows = allowances.map((own) => [
    own.payer.name,
    ...[own.granted, own.used, own.balance].map(amount),
    own.forecast === null ? "" : amount(own.forecast),
    amount(own.saved),
    warningText(t, own, locale),
  ])
  const sum = (key: "granted" | "used" | "balance" | "saved") => amount(sumBy(allowances, (own) => own[key]))
  const total = [t("total"), sum("granted"), sum("used"), sum("balance"), "", sum("saved"), ""]
  const widths = { payer: 6, granted: 6, used: 6, balance: 6, forecast: 6, saved: 6, warning: 8 }
  return {
    title: titleOf(t("allowances.title"), String(year), wording),
    subtitle: today.startsWith(String(year))
      ? t("asOf", { officeName, day: officialDay(today, locale) }).trim()
      : officeName,
    blocks: [reportTable("", columnsOf(wording, widths), [...rows, total])],
  }
}

/** 单车核算: each vehicle's year, and its single expenses. */
export function vehicleAccountsPaper(
  { year, accounts, expenses, vehicles }: VehicleAccounts,
  wording: TableWording,
): ReportPaper {
  const { t, officeName } = wording
  const amount = amountOf(wording)
  const heads: [string, number][] = [
    ...columnsOf(wording, { vehicle: 5, trips: 3, km: 5, litres: 4, consumption: 6 }),
    ...EXPENSE_KINDS.map((kind): [string, number] => [t(`expenseKinds.${kind}`), 5]),
    ...columnsOf(wording, { extra: 5, sum: 5, perKm: 4 }),
  ]
  const sums = accounts.map((own) => [
    own.vehicle.name,
    own.trips,
    own.metres / 1000,
    own.litres,
    own.litresPer100Km ?? "",
    ...[...own.byKind, own.tolls, own.total].map(amount),
    own.fenPerKm === null ? "" : amount(own.fenPerKm),
  ])
  const all = (value: (own: VehicleAccount) => number): number => sumBy(accounts, value)
  const costs = [
    ...EXPENSE_KINDS.map((_, at) => all(({ byKind }) => byKind[at] ?? 0)),
    all(({ tolls }) => tolls),
    all(({ total }) => total),
  ]
  const driven = [
    all(({ trips }) => trips),
    all(({ metres }) => metres) / 1000,
    sumBy(expenses, ({ millilitres }) => millilitres) / 1000,
  ]
  const names = new Map(vehicles.map(({ id, name }) => [id, name]))
  const lines = expenses
    .toReversed()
    .map(({ day, vehicleId, kind, fen, millilitres, note }) => [
      day,
      names.get(vehicleId) ?? "",
      t(`expenseKinds.${kind}`),
      amount(fen),
      millilitres / 1000 || "",
      note,
    ])
  const blocks = [
    reportTable(t("statement.summary"), heads, [...sums, [t("total"), ...driven, "", ...costs.map(amount), ""]]),
    reportTable(
      t("statement.lines"),
      columnsOf(wording, { day: 5, vehicle: 5, expenseKind: 5, amount: 5, litres: 4, note: 16 }),
      lines,
    ),
  ]
  return { title: titleOf(t("costs.title"), String(year), wording), subtitle: officeName, landscape: true, blocks }
}

export function pricesPaper(prices: readonly Price[], wording: TableWording): ReportPaper {
  const { t, officeName } = wording
  const rows = prices.map((price) => [
    price.validFrom,
    pricedVehicles(t, price),
    ...[price.kmFen, price.tripFen, price.waitFen].map(amountOf(wording)),
  ])
  const widths = { validFrom: 5, vehicles: 8, perKm: 5, perTrip: 5, perHour: 5 }
  return { title: t("prices.title"), subtitle: officeName, blocks: [reportTable("", columnsOf(wording, widths), rows)] }
}

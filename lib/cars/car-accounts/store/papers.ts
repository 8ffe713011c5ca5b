import type { z } from "zod"
import { daySpan } from "@/lib/cars/cars/queries/plan"
import { carReaderOf } from "@/lib/cars/cars/queries/reader"
import { personsWithAllowance } from "@/lib/cars/cars/queries/usual-payer"
import { openOffice } from "@/lib/core/events/store/office"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { ReportPaper, ReportTable } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { type CarAccountAccess, carAccountAccessOf } from "../queries/access"
import { allowancesFor, statementsFor } from "../queries/allowances"
import { withGuests } from "../queries/guests"
import { driversTable, placesTable, requestsTable, vehiclesTable } from "../queries/lists"
import { pricesOf } from "../queries/prices"
import { registerFor } from "../queries/register"
import { sheetsOf } from "../queries/sheets"
import { vehicleAccountsFor } from "../queries/vehicle-accounts"
import type { exportInput, slipsInput } from "../schema/papers"
import {
  allowancesPaper,
  pricesPaper,
  registerPaper,
  statementPaper,
  type TableWording,
  titleOf,
  vehicleAccountsPaper,
} from "../templates/accounts"
import { daySheetsPaper } from "../templates/day-sheets"
import { slipsPaper } from "../templates/slips"

type Printed = Promise<Outcome<PrintedFile, PrintRefusal>>
type ExportInput = z.output<typeof exportInput>

const wordingOf = ({ zone, officeName }: CarAccountAccess, { locale }: PrintMoment) => ({
  t: wordsFor(locale, "carAccounts"),
  zone,
  locale,
  officeName,
})

/**
 * The 派车单 of one trip or of a day, or the day's sheet of each car. A day leaves out what is void. They have phones, so only the
 * dispatcher prints them.
 */
export async function printSlips(actor: Actor, input: z.output<typeof slipsInput>, when: PrintMoment): Printed {
  const access = await carAccountAccessOf(actor, when.now)
  if (!access?.mayRecord) return refuse({ code: "not_allowed" })
  const byCar = "day" in input && input.by === "car"
  const ofDay = (day: string) => {
    const { from, to } = daySpan(day, access.zone)
    const begins = { startsAt: { gte: fromMinutes(from), lt: fromMinutes(to) } }
    const goesOn = { startsAt: { lt: fromMinutes(from) }, endsAt: { gt: fromMinutes(from) } }
    return { state: { not: "CANCELLED" }, OR: byCar ? [begins, goesOn] : [begins] }
  }
  const sheets = await sheetsOf(db(), {
    number: { not: null },
    ...("trip" in input ? { id: input.trip } : ofDay(input.day)),
  })
  const [first] = sheets
  if (!first) return refuse({ code: "nothing_to_print" })
  const wording = wordingOf(access, when)
  const { trips, people } = await withGuests(sheets, wording)
  const report = byCar
    ? daySheetsPaper(input.day, trips, wording)
    : slipsPaper(
        trips.sort((a, b) => a.ticket.localeCompare(b.ticket)),
        wording,
        await personsWithAllowance(db(), first.day.slice(0, 4)),
      )
  return handOutReport(actor, { id: await openOffice(), zone: access.zone }, { report, people }, when)
}

/** Null when the actor may not have it. */
async function paperOf(
  actor: Actor,
  input: ExportInput,
  access: CarAccountAccess,
  wording: TableWording,
  now: Date,
): Promise<ReportPaper | null> {
  const { list, period } = input
  const year = period ? Number(period.slice(0, 4)) : undefined
  const worded = <Data>(data: Data | null, paper: (data: Data, wording: TableWording) => ReportPaper) =>
    data ? paper(data, wording) : null
  switch (list) {
    case "register":
      return worded(await registerFor(actor, { period, vehicleId: input.vehicle }, now), registerPaper)
    case "statement":
      return worded(
        await statementsFor(actor, { month: period && `${period}-01`.slice(0, 7), payer: input.payer }, now),
        statementPaper,
      )
    case "allowances":
      return worded(await allowancesFor(actor, year, now), allowancesPaper)
    case "costs":
      return worded(await vehicleAccountsFor(actor, year, now), vehicleAccountsPaper)
    case "prices":
      return pricesPaper(await pricesOf(), wording)
    default: {
      if (!access.mayKeep) return null
      const tables = { vehicles: vehiclesTable, drivers: driversTable, places: placesTable }
      const reader = await carReaderOf(actor, wording.locale)
      const table: ReportTable = await (list === "requests"
        ? requestsTable(wording, reader, period)
        : tables[list](wording, reader))
      const name = wording.t(`lists.${list}`)
      const title = list === "requests" && period && input.format === "pdf" ? titleOf(name, period, wording) : name
      return { title, subtitle: access.officeName, landscape: true, blocks: [table] }
    }
  }
}

/** A list of the fleet, the register or an account, as a spreadsheet or a PDF. */
export async function exportList(actor: Actor, input: ExportInput, when: PrintMoment): Printed {
  const access = await carAccountAccessOf(actor, when.now)
  const { format } = input
  const report = access && (await paperOf(actor, input, access, { ...wordingOf(access, when), format }, when.now))
  if (!access || !report) return refuse({ code: "not_allowed" })
  return handOutReport(actor, { id: await openOffice(), zone: access.zone }, { report, format, people: [] }, when)
}

import { fleetShown } from "@/lib/cars/cars/queries/fleet"
import type { CarReader } from "@/lib/cars/cars/queries/reader"
import { servedRequests } from "@/lib/cars/cars/queries/requests"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { headsOf, stateShown, whoOf } from "@/lib/cars/cars/rules/rides"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { fromMinutes } from "@/lib/kernel/interval"
import { enumerated } from "@/lib/kernel/listed"
import { stampOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportTable } from "@/lib/session/documents/schema/report"
import { PAST_ORIGIN } from "../schema/register"
import { columnsOf, type TableWording, tableWithKept } from "../templates/accounts"
import type { Wording } from "../templates/slips"
import { approverText } from "../templates/words"
import { mileagesOf } from "./readings"
import { instantsIn } from "./register"

// The lists of the fleet, under headings that the import reads back. The caller checks the right.
// Each holds what its reader sees on the pages.

const yesNo = ({ t }: Wording, value: boolean): string => t(value ? "yes" : "no")

export async function vehiclesTable(wording: TableWording, reader: CarReader): Promise<ReportTable> {
  const [{ vehicles, drivers }, mileages] = await Promise.all([fleetShown(reader.dispatches), mileagesOf(db())])
  const rows = vehicles.map((vehicle) => {
    const driver = drivers.find(({ id }) => id === vehicle.driverId)
    return [
      vehicle.name,
      vehicle.plate,
      wording.t(`vehicleKinds.${vehicle.kind}`),
      vehicle.seats,
      ...[vehicle.hired, vehicle.onCall, vehicle.retired].map((value) => yesNo(wording, value)),
      vehicle.inspectionUntil,
      vehicle.insuranceUntil,
      ...[driver?.name, driver?.phone, driver?.licence, driver?.licenceUntil].map((text) => text ?? ""),
      vehicle.note,
      mileages.get(vehicle.id) ?? "",
    ]
  })
  const widths = {
    vehicle: 5,
    plate: 6,
    kind: 4,
    passengers: 5,
    hired: 3,
    onCall: 5,
    retired: 3,
    inspectionUntil: 7,
    insuranceUntil: 7,
    driver: 4,
    phone: 7,
    licence: 5,
    licenceUntil: 8,
    note: 10,
    odometer: 6,
  }
  return tableWithKept(wording, widths, rows, vehicles)
}

export async function driversTable(wording: TableWording, reader: CarReader): Promise<ReportTable> {
  const { vehicles, drivers } = await fleetShown(reader.dispatches)
  const rows = drivers.map(({ id, name, phone, licence, licenceUntil, hired, retired }) => [
    name,
    phone,
    licence,
    licenceUntil,
    yesNo(wording, hired),
    yesNo(wording, retired),
    enumerated(vehicles.filter(({ driverId }) => driverId === id).map((vehicle) => vehicle.name)),
  ])
  const widths = { driver: 5, phone: 7, licence: 5, licenceUntil: 8, hired: 3, retired: 3, usualVehicles: 8 }
  return tableWithKept(wording, widths, rows, drivers)
}

/** Each place with its drive from the base, and then the drives between other places. */
export async function placesTable(wording: TableWording, reader: CarReader): Promise<ReportTable> {
  const [{ baseId }, places, drives] = await Promise.all([
    carRuleOf(),
    db().place.findMany({ orderBy: { id: "asc" } }),
    db().placeDistance.findMany({ include: { from: true, to: true }, orderBy: [{ fromId: "asc" }, { toId: "asc" }] }),
  ])
  const fromBase = new Map(drives.filter(({ fromId }) => fromId === baseId).map((drive) => [drive.toId, drive]))
  const isListed = ({ id, unlisted }: { id: string; unlisted: boolean }): boolean => !unlisted && !reader.hidesPlace(id)
  const listed = places
    .filter(isListed)
    .map((place) => ({ ...place, keptColumns: reader.dispatches ? keptColumns.parse(place.keptColumns) : [] }))
  const own = listed.map(({ id, name, otherNames, address, far, home }) => {
    const drive = fromBase.get(id)
    const way = drive ? [drive.from.name, drive.minutes, drive.metres / 1000] : ["", "", ""]
    return [name, enumerated(otherNames), address, yesNo(wording, far), yesNo(wording, home), ...way]
  })
  const between = drives
    .filter(({ from, to }) => isListed(from) && isListed(to))
    .filter(({ fromId, toId }) => fromId < toId && fromId !== baseId && toId !== baseId)
    .map(({ from, to, minutes, metres }) => [to.name, "", "", "", "", from.name, minutes, metres / 1000])
  const widths = { place: 8, otherNames: 8, address: 14, far: 4, home: 4, from: 8, minutes: 6, km: 6 }
  return tableWithKept(wording, widths, [...own, ...between], listed)
}

/** The requests of a month or a year, or all. */
export async function requestsTable(wording: Wording, reader: CarReader, period?: string): Promise<ReportTable> {
  const { t, zone } = wording
  const stamp = (minute: number | null): string => (minute === null ? "" : stampOf(fromMinutes(minute), zone))
  const requests = await servedRequests(db(), {
    originKind: { not: PAST_ORIGIN },
    at: period ? instantsIn(period, zone) : undefined,
  })
  const rows = requests
    .map(reader.shown)
    .map((request) => [
      stamp(request.at),
      stamp(request.backAt),
      whoOf(request),
      headsOf(request) + Number(request.escort === true),
      reader.placeName(request.fromId, request.fromName),
      reader.placeName(request.toId, request.toName),
      t(`shapes.${request.shape}`),
      request.purpose,
      request.payerName || t("payers.office"),
      t(
        `requestStates.${request.state === "APPROVED" && request.served ? "served" : stateShown(request, request.rides.length > 0)}`,
      ),
      enumerated([...new Set(request.rides.map(({ ticket }) => ticket))]),
      request.askedByName,
      approverText(t, request),
    ])
  const widths = {
    time: 9,
    backAt: 9,
    riders: 8,
    heads: 3,
    from: 7,
    to: 7,
    shape: 5,
    purpose: 10,
    payer: 6,
    state: 4,
    ticket: 6,
    asker: 5,
    approver: 5,
  }
  return reportTable("", columnsOf(wording, widths), rows)
}

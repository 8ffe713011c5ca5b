import { licenceFor, mayDrive } from "@/lib/cars/cars/rules/fitness"
import { type DriverInput, LICENCES, type Licence, type VehicleInput } from "@/lib/cars/cars/schema/fleet"
import { mainPhone } from "@/lib/core/imports/rules/kinds/phone"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import type { ValuesOf } from "@/lib/core/imports/schema/list"
import type { FleetColumns } from "./fleet-list"

type FleetRow = ImportRow<ValuesOf<FleetColumns>>

export const driverKey = ({ values }: FleetRow): string => `${values.driver} ${mainPhone(values.phone)}`

/** The class of a new driver that the file leaves out. It is asked, unless all that they drive is a small car. */
export function askLicence(row: FleetRow, name: string, drivesBus: boolean): Licence | undefined {
  const options = LICENCES.map((id) => ({ id, label: id }))
  const doubt = { key: `car_licence:${driverKey(row)}`, code: "car_licence", data: { name }, options, lasting: [] }
  const answer = row.ask("driver", drivesBus ? doubt : { ...doubt, assumed: "C1" })
  return LICENCES.find((known) => known === answer)
}

/** A driver who stands in several rows may have a licence in only one of them. */
export function shareLicences(rows: readonly FleetRow[]): void {
  const licences = new Map(rows.flatMap((row) => (row.values.licence ? [[driverKey(row), row.values.licence]] : [])))
  for (const row of rows) if (row.values.driver) row.values.licence ??= licences.get(driverKey(row))
}

export function noteLicence(row: FleetRow, { licence }: DriverInput, vehicle: VehicleInput): void {
  const needed = vehicle.licence || licenceFor(vehicle.seats)
  if (!mayDrive(licence, needed)) row.note("driver", "car_licence_low", "warning", { licence, needed })
}

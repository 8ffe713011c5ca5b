import type { Refusal } from "@/lib/kernel/outcome"
import type { Driver, Licence, Vehicle } from "../schema/fleet"

/** What else each class may drive: 机动车驾驶证申领和使用规定, annex 1. */
const INCLUDES: Readonly<Record<Licence, readonly Licence[]>> = {
  A1: ["A3", "B1", "B2", "C1", "C2"],
  A2: ["B1", "B2", "C1", "C2"],
  A3: ["C1", "C2"],
  B1: ["C1", "C2"],
  B2: ["C1", "C2"],
  C1: ["C2"],
  C2: [],
}

/** With the driver, a small car has up to 9 seats and a medium bus up to 19. */
export const licenceFor = (seats: number): Licence => (seats < 9 ? "C1" : seats < 19 ? "B1" : "A1")

export const mayDrive = (licence: Licence, needed: Licence): boolean =>
  licence === needed || INCLUDES[licence].includes(needed)

export const hasExpired = (until: string, day: string): boolean => until !== "" && until < day

/** Why a vehicle may not be on the road up to this ISO day; null when it may. */
export function vehicleUnfit(vehicle: Vehicle, day: string): Refusal | null {
  const { name, inspectionUntil, insuranceUntil } = vehicle
  if (vehicle.retired) return { code: "vehicle_retired", name }
  if (hasExpired(inspectionUntil, day)) return { code: "inspection_expired", name, until: inspectionUntil }
  return hasExpired(insuranceUntil, day) ? { code: "insurance_expired", name, until: insuranceUntil } : null
}

/** Why somebody may not drive this vehicle up to this ISO day; null when they may. */
export function driverUnfit(driver: Driver, vehicle: Vehicle, day: string): Refusal | null {
  const { name, licence, licenceUntil } = driver
  if (driver.retired) return { code: "driver_retired", name }
  if (hasExpired(licenceUntil, day)) return { code: "licence_expired", name, until: licenceUntil }
  if (mayDrive(licence, vehicle.licence)) return null
  return { code: "licence_too_low", name, licence, vehicle: vehicle.name, needed: vehicle.licence }
}

/** Why a vehicle cannot go with its own driver on this ISO day; null when it can. */
export function whyIdle({ drivers }: { drivers: readonly Driver[] }, vehicle: Vehicle, day: string): Refusal | null {
  const driver = drivers.find(({ id }) => id === vehicle.driverId)
  const ofDriver: Refusal | null = driver
    ? driverUnfit(driver, vehicle, day)
    : { code: "car_without_driver", name: vehicle.name }
  return vehicleUnfit(vehicle, day) ?? ofDriver
}

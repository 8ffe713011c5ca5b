import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { fromMinutes, type Interval, overlaps } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { fleetOf } from "../queries/fleet"
import { holdsIn } from "../queries/plan"
import { driverUnfit, vehicleUnfit } from "../rules/fitness"
import { takenBy } from "../rules/judge"
import { dayIn } from "../rules/rides"
import { lockCars } from "./lock"

/** Time of a vehicle and its driver that another noun needs. `cause` is its own word in capitals, such as BUS_RUN. */
type VehicleHold = Interval & {
  readonly cause: string
  readonly causeId: string
  readonly vehicleId: string
  readonly driverId: string | null
  readonly title: string
  /** The hold is deleted with this event. */
  readonly eventId: string | null
}

/** The rows of the ledger that hold a vehicle and its driver. */
export const holdRows = ({ vehicleId, driverId, from, to, ...hold }: VehicleHold) =>
  [
    { subjectKind: "CAR", subjectId: vehicleId },
    ...(driverId ? [{ subjectKind: "DRIVER", subjectId: driverId }] : []),
  ].map((subject) => ({ ...hold, ...subject, from: fromMinutes(from), to: fromMinutes(to), exclusive: true }))

export async function releaseVehicle(tx: Tx, cause: string, causeIds: readonly string[]): Promise<void> {
  await tx.occupancy.deleteMany({ where: { cause, causeId: { in: [...causeIds] } } })
}

/**
 * Holds a vehicle and a driver in place of what the same cause held before. A refusal writes nothing, and says who has them, or
 * which of licence, inspection and insurance is lacking. The caller checks the right and writes the audit row.
 */
export async function holdVehicle(tx: Tx, hold: VehicleHold): Promise<Outcome<null>> {
  await lockCars(tx)
  const { zone } = await officeSettingsOf(tx)
  const { vehicles, drivers } = await fleetOf(tx)
  const vehicle = vehicles.find(({ id }) => id === hold.vehicleId)
  const driver = drivers.find(({ id }) => id === hold.driverId)
  if (!vehicle) return refuse({ code: "no_such_vehicle" })
  if (hold.driverId && !driver) return refuse({ code: "no_such_driver" })
  if (hold.to <= hold.from) return refuse({ code: "outage_ends_first" })
  const day = dayIn({ zone }, hold.to - 1)
  const unfit = vehicleUnfit(vehicle, day) ?? (driver ? driverUnfit(driver, vehicle, day) : null)
  if (unfit) return refuse(unfit)
  const others = (await holdsIn(tx, [hold])).filter(({ causeId }) => causeId !== hold.causeId)
  for (const { id, name } of driver ? [vehicle, driver] : [vehicle]) {
    const other = others.find((standing) => standing.subjectId === id && overlaps(standing, hold))
    if (other) return refuse(takenBy({ zone }, name, other, hold))
  }
  await releaseVehicle(tx, hold.cause, [hold.causeId])
  const { cause, causeId, vehicleId, driverId, title, eventId, from, to } = hold
  await tx.occupancy.createMany({ data: holdRows({ cause, causeId, vehicleId, driverId, title, eventId, from, to }) })
  return accept(null)
}

import { servedRequests } from "@/lib/cars/cars/queries/requests"
import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
import { LIVE_STATES } from "@/lib/cars/cars/schema/request"
import { fromMinutes } from "@/lib/kernel/interval"
import { minuteOfDay, type Zone } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import type { Car } from "../schema/phone"

/** The origin of the requests of teams. Their key is the id of the team, the day, and a mark of what was asked, parted by spaces. */
export const TEAM_ORIGIN = "tour"

/** The days for which a team has a request, each with its car or null. */
export async function carsOfTeam(tx: Tx, teamId: string, zone: Zone): Promise<Record<string, Car | null>> {
  const requests = await servedRequests(tx, {
    originKind: TEAM_ORIGIN,
    originKey: { startsWith: `${teamId} ` },
    state: { in: LIVE_STATES },
  })
  return Object.fromEntries(
    requests.map(({ originKey, rides: [ride] }): [string, Car | null] => [
      originKey.split(" ")[1] ?? "",
      ride
        ? {
            leg: ride.leg,
            minute: minuteOfDay(fromMinutes(ride.pickUpAt), zone),
            vehicle: vehicleTitle({ name: ride.vehicleName, plate: ride.plate }),
            driver: ride.driverName,
            phone: ride.driverPhone,
          }
        : null,
    ]),
  )
}

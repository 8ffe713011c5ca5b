import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatingCustoms } from "../../schema"
import { type Constraint, constraint } from "../../schema/constraint"
import { seatsByGivenRank } from "../top-table"
import { hallIndex } from "./hall-index"
import { hasTarget } from "./near"

export type DefaultsInput = { geometry: HallGeometry; speakerIds?: readonly string[]; customs?: SeatingCustoms }

/** The distance within which a door counts as near, in seats, and an aisle for speakers (directly at it). */
const DOOR_WITHIN = 14

/**
 * 常用要求 of a meeting of a People's Congress. Hard: delegations in one block
 * with their heads in front; voting units for deputies, if only some seats have one. Weighed: no single empty seat in a
 * block, speakers at an aisle, people with a wheelchair or walking difficulties near a door and at an aisle.
 * Requirements the hall cannot fulfil are left out. The ids are fixed, so the same meeting gets the same list.
 */
export function defaultConstraints({ geometry, speakerIds = [], customs }: DefaultsInput): Constraint[] {
  const doors = hasTarget(geometry, "door")
  const aisles = hasTarget(geometry, "aisle")
  const needy = { traits: ["nearExit"] }
  // Around tables people sit by rank or mixed, not by delegation.
  const inRows = geometry.tables.length === 0
  // At an ordinary event, a seat stays empty when somebody drops out.
  const inBlocks = inRows && !seatsByGivenRank(customs)
  const list: unknown[] = [
    ...(inBlocks
      ? [
          { id: "contiguous", kind: "contiguous" },
          { id: "headsInFront", kind: "headsInFront" },
        ]
      : []),
    ...(hallIndex(geometry).votingUnits ? [{ id: "votingSeats", kind: "votingSeats" }] : []),
    ...(inBlocks ? [{ id: "noLoneSeat", kind: "noLoneSeat", weight: 30 }] : []),
    ...(aisles && inRows ? [{ id: "nearExitAisle", kind: "near", who: needy, target: "aisle", weight: 40 }] : []),
    ...(doors
      ? [
          {
            id: "nearDoor",
            kind: "near",
            who: { traits: ["wheelchair", "nearExit"] },
            target: "door",
            within: DOOR_WITHIN,
            weight: 20,
          },
        ]
      : []),
    ...(aisles && inRows && speakerIds.length > 0
      ? [{ id: "speakersAisle", kind: "near", who: { traits: ["speaker"] }, target: "aisle", weight: 50 }]
      : []),
  ]
  return list.map((written) => constraint.parse(written))
}

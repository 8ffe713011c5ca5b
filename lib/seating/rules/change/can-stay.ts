import type { SeatChange } from "../../schema/change"
import { proposeChange } from "./propose"
import type { ChangeInput } from "./sort-out"

/** False if leaving everybody on the floor in place causes errors, or leaves people unseated, that moving them would avoid. */
export function canFloorStay(input: ChangeInput, change: SeatChange): boolean {
  const countFaults = (isSettled: boolean): number => {
    const [proposal] = proposeChange({ ...input, isSettled }, change, ["recommended"]).proposals
    return proposal ? proposal.errors + proposal.unseated.length : 0
  }
  const faults = countFaults(true)
  return faults === 0 || faults <= countFaults(false)
}

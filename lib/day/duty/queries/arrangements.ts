import type { SchedulePart } from "@/lib/session/itineraries/queries/arrangements"
import { shiftsOf } from "../queries"
import { shiftArrangements } from "../rules/arrangements"

export const schedulePart: SchedulePart = {
  noun: "duty",
  read: async ({ tx, event, now }) => shiftArrangements(await shiftsOf(event, tx), now),
}

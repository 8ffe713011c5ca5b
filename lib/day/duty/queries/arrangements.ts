import type { ReadablePart } from "@/lib/session/itineraries/queries/arrangements"
import { shiftsOf } from "../queries"
import { shiftArrangements } from "../rules/arrangements"

export const schedulePart: ReadablePart = {
  noun: "duty",
  read: async ({ tx, event, now }) => shiftArrangements(await shiftsOf(event, tx), now),
}

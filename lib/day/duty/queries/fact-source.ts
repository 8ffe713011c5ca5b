import type { FactSource } from "@/lib/session/itineraries/queries/arrangements"
import { differencesFromHeard } from "@/lib/session/itineraries/rules/arrangements"
import { shiftsOf } from "../queries"
import { shiftArrangements } from "../rules/arrangements"

export const factSource: FactSource = {
  noun: "duty",
  compare: async ({ tx, event, now }, heard) =>
    differencesFromHeard(heard, shiftArrangements(await shiftsOf(event, tx), now), now),
}

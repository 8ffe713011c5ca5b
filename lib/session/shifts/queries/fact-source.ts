import type { FactSource } from "@/lib/session/itineraries/queries/arrangements"
import { differencesFromHeard } from "@/lib/session/itineraries/rules/arrangements"
import { compareShifts, rotaArrangements } from "../rules/arrangements"
import { loadShifts } from "./rota"

export const factSource: FactSource = {
  noun: "shifts",
  compare: async ({ tx, event, now }, heard) =>
    compareShifts(differencesFromHeard(heard, rotaArrangements(await loadShifts(event.id, tx), now), now)),
}

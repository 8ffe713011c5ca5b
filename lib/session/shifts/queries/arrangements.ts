import type { SchedulePart } from "@/lib/session/itineraries/queries/arrangements"
import { compareShifts, rotaArrangements } from "../rules/arrangements"
import { loadShifts } from "./rota"

export const schedulePart: SchedulePart = {
  noun: "shifts",
  comparison: compareShifts,
  read: async ({ tx, event, now }) => rotaArrangements(await loadShifts(event.id, tx), now),
}

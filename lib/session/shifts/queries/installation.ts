import type { EventPart } from "@/lib/core/findings/rules/details"
import type { Tx } from "@/lib/platform/db"
import type { RotaRows } from "../facts"
import { loadOtherShifts } from "./rota"

/** For the facts. Callers check permissions. */
export const installation = async (
  tx: Tx,
  { event }: EventPart,
  rows: RotaRows,
): Promise<Awaited<ReturnType<typeof loadOtherShifts>> | undefined> =>
  rows.ShiftHolder.length > 0 ? loadOtherShifts(tx, event.id) : undefined

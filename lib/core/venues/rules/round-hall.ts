import type { HallGeometry } from "../schema"
import { atRoundTable } from "./seat-name"

/** True for a hall in which every seat is at a numbered table, round or long: no rows, and no seats on a stage. */
export const isRoundHall = ({ tables, seats }: HallGeometry): boolean => tables.length > 0 && seats.every(atRoundTable)

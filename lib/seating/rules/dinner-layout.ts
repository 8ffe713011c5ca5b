import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry } from "@/lib/core/venues/schema"

/** True for a hall that is seated on the floor plan alone: it has tables or no seats yet, and no seats on a stage. */
export const isDinnerLayout = ({ seats }: HallGeometry): boolean =>
  seats.every(({ area }) => area !== "stage") && (seats.length === 0 || seats.some(atRoundTable))

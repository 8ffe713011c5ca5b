import type { WantedTable } from "@/lib/core/venues/rules/floor-plan/first-layout"
import type { SeatingSituation } from "./situation"

/** The tables for "150 guests at tables of 10". */
export const firstTables = (
  _: Pick<SeatingSituation, "participants" | "attendIds">,
  { guests, size }: { readonly guests: number; readonly size: number },
): WantedTable[] => new Array(Math.ceil(guests / size)).fill({ chairs: size })

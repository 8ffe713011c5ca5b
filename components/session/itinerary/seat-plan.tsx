import { type SeatWay, seatValues } from "@/lib/core/venues/rules/seat-name"
import type { PlaceAround } from "@/lib/seating/rules/around/sides"
import type { SeatMark as Mark } from "@/lib/session/itineraries/rules/mini-map"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import type { OwnWords } from "./own-words"

export type SeatView = {
  /** The address of the hall's drawing, and of the page with the large plan. */
  drawing: string
  page: string
  mark: Mark
  way: SeatWay
  onStage?: boolean
  /** There is no stage in front of the seat to tell its side by. */
  withoutStage?: boolean
  tableName?: string
  /** Where people sit around tables, and there is no stage to face: the place at them, or "behind". */
  around?: PlaceAround | "behind"
}

/** "西门进，第 3 排，面向主席台左侧". */
export function wayWords(
  { venues }: OwnWords,
  seat: NonNullable<ItineraryEntry["seat"]>,
  { way, around, onStage, withoutStage, tableName = "" }: SeatView,
): string {
  if (around) return around === "behind" ? venues("way.behind") : venues("way.around", around)
  const { row, at } = seatValues(seat)
  const values = {
    row,
    at,
    numbered: String(/^\d+$/.test(row)),
    name: tableName,
    named: String(tableName !== ""),
    side: venues(`way.side.${way.side}`),
    door: way.door ?? "",
  }
  if (onStage) return venues("way.onStage", values)
  if (withoutStage) return venues(way.door ? "way.onPlanByDoor" : "way.onPlan", values)
  return way.door ? venues("way.full", values) : venues("way.noDoor", values)
}

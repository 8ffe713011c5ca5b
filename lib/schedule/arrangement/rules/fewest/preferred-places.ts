import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import { isWithinProgramme, programmeHours } from "@/lib/schedule/conflicts/rules/programme-hours"
import type { Piece, Spot } from "./pieces"
import type { Places } from "./places"

/** The places to try in turn: within the hours of the programme, then also running past its end, then all. */
export function preferredPlaces(places: Places, pieces: readonly Piece[], prepared: Prepared): Places[] {
  if (programmeHours(prepared).length === 0) return [places]
  const narrowed = (mayRunOver: boolean): Places => {
    const suits = (index: number, { from }: Spot): boolean => {
      const { now, length } = pieces[index] as Piece
      return from === now.from || isWithinProgramme(from, mayRunOver ? from : from + length, prepared)
    }
    return {
      of: (index) => places.of(index).filter((spot) => suits(index, spot)),
      at(index, from, room) {
        const spot = places.at(index, from, room)
        return spot && suits(index, spot) ? spot : null
      },
    }
  }
  return [narrowed(false), narrowed(true), places]
}

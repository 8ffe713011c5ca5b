import { fenOf } from "@/lib/kernel/money"
import { hasErrors } from "@/lib/kernel/sheets/import"
import { labelKey } from "../labels"
import { bedsIn, complain, type Line, placeIn, remark, stepFreeIn, textIn } from "./cells"

/** A room as a file has it. What the file does not say is null. */
export type ReadRoom = {
  readonly hotel: string
  readonly floor: string
  readonly number: string
  readonly beds: number
  readonly stepFree: boolean | null
  readonly priceFen: number | null
}

export const roomKey = (hotel: string, number: string): string => labelKey(`${hotel}/${number}`)

function priceIn(line: Line): number | null {
  const value = textIn(line, "price")
  if (value === "") return null
  const [amount = "", ...units] = value.split("/")
  const fen = units.every((unit) => /^[间晚天夜·]+$/u.test(unit.trim())) ? fenOf(amount) : null
  return fen !== null && fen >= 0 ? fen : complain(line, "price", "unknown_value", { value })
}

/** The room of each row. Null for a row with an error, and for a room without beds. */
export function readRooms(lines: readonly Line[]): { line: Line; room: ReadRoom | null }[] {
  const seen = new Map<string, number>()
  return lines.map((line) => {
    const place = placeIn(line)
    const beds = bedsIn(line)
    const ticked = stepFreeIn(line) ?? (/无障碍|accessible/iu.test(textIn(line, "kind")) || null)
    const stepFree = ticked ?? ("stepFree" in line.cells ? false : null)
    const priceFen = priceIn(line)
    const key = roomKey(place.hotel, place.number)
    const earlier = seen.get(key)
    if (hasErrors(line.problems)) return { line, room: null }
    if (place.number === "") complain(line, "room", "room_number_missing")
    else if (beds === null) complain(line, "beds", "beds_missing", { room: place.number })
    else if (earlier !== undefined) complain(line, "room", "hotel_room_twice", { room: place.number, row: earlier })
    else if (beds === 0) remark(line, "beds", "room_without_beds", { room: place.number })
    else {
      seen.set(key, line.row)
      return { line, room: { ...place, beds, stepFree, priceFen } }
    }
    return { line, room: null }
  })
}

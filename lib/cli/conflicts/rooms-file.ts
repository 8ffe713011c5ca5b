import { basename } from "node:path"
import { placeRooms } from "@/lib/core/venues/rules/import/places"
import { readRoomsFile } from "@/lib/core/venues/rules/import/read"
import type { ImportProblem } from "@/lib/core/venues/rules/import/types"
import type { RoomDto, TravelMinutes } from "@/lib/core/venues/schema"
import { type Asides, noteOf } from "../files/asides"
import { tablesOf } from "../files/tables"
import { InputError } from "../input-error"

export type Rooms = { rooms: RoomDto[]; travel: TravelMinutes }

/**
 * Reads rooms and travel times from a spreadsheet. Rows that cannot be read are added to `asides`. Throws InputError when
 * no room is left.
 */
export async function readRooms(file: string, asides: Asides): Promise<Rooms> {
  const read = readRoomsFile(await tablesOf(file))
  const placed = placeRooms(read.rooms, [])
  const reasonOf = ({ code, value }: ImportProblem) =>
    ({ namespace: "venues", key: `import.problems.${code}`, values: { value } }) as const
  const [first] = read.problems
  if (read.rooms.length === 0 && first)
    throw new InputError("row", { file, sheet: first.sheet, row: first.row }, reasonOf(first))
  if (read.rooms.length === 0) throw new InputError("nothing", { file, what: "rooms" })
  const where = `${basename(file)} `
  for (const problem of [...read.problems, ...placed.problems]) {
    const aside = { ...reasonOf(problem), line: problem.row, where }
    if (["remark_line", "out_of_use", "layout_unread", "location_unread"].includes(problem.code))
      asides.notes.push(aside)
    else asides.left.push(aside)
  }
  asides.notes.push(...[...read.notes, ...placed.notes].map(noteOf))
  const unsized = read.rooms.flatMap(({ name, layouts }) => (layouts ? [] : name))
  if (unsized.length > 0) asides.notes.push(noteOf({ code: "rooms_unsized", data: { rooms: { list: unsized } } }))
  const rooms = placed.rooms.map((room): RoomDto => {
    const layouts = room.layouts ?? []
    return {
      id: `${room.venue}/${room.name}`,
      venueId: room.venue,
      venueName: room.venue,
      address: room.address ?? "",
      name: room.name,
      floor: room.floor ?? "",
      layouts,
      capacity: layouts[0]?.capacity ?? 0,
      equipment: room.equipment ?? [],
      opensAt: room.opensAt ?? 0,
      closesAt: room.closesAt ?? 1440,
      setUpMinutes: room.setUpMinutes ?? 0,
      clearAwayMinutes: room.clearAwayMinutes ?? 0,
      hallId: null,
    }
  })
  return { rooms, travel: Object.fromEntries(read.travel.map(({ from, to, minutes }) => [`${from}>${to}`, minutes])) }
}

import { basename } from "node:path"
import { VENUES, type VenueRow } from "@/lib/core/venues/rules/import/list"
import { readVenueRows } from "@/lib/core/venues/rules/import/read-rooms"
import type { RoomDto, TravelMinutes } from "@/lib/core/venues/schema"
import { noAsides, noteOf } from "../files/asides"
import { listIn, type Reading } from "../files/list"
import { InputError } from "../input-error"

export type Rooms = { rooms: RoomDto[]; travel: TravelMinutes }

/**
 * Reads rooms and travel times from a spreadsheet. Rows that cannot be read are added to `asides`. Throws InputError when
 * no room is left.
 */
export async function readRooms(file: string, { asides, ...reading }: Reading): Promise<Rooms> {
  const judge = (rows: readonly VenueRow[]) => {
    const writes = readVenueRows(rows, [])
    for (const { row } of [...writes.rooms, ...writes.travel]) row.settle("create")
    return { writes, notes: writes.notes }
  }
  const own = noAsides()
  const importer = { list: VENUES, context: null, judge }
  const { writes: read, preview } = await listIn(file, importer, { ...reading, asides: own, leavesOut: true })
  const [first] = own.left
  if (read.rooms.length === 0 && first) {
    const sheet = first.where?.trim().slice(1, -1) || (preview.sheets.find((each) => each.read)?.name ?? "")
    throw new InputError("row", { file, sheet, row: first.line }, { ...first, namespace: "import" })
  }
  if (read.rooms.length === 0) throw new InputError("nothing", { file, what: "rooms" })
  const where = `${basename(file)} `
  asides.notes.push(...own.notes.map((note) => ({ ...note, where })))
  asides.left.push(...own.left.map((left) => ({ ...left, where })))
  const unsized = read.rooms.flatMap(({ name, layouts }) => (layouts.length > 0 ? [] : name))
  if (unsized.length > 0) asides.notes.push(noteOf({ code: "rooms_unsized", data: { rooms: { list: unsized } } }))
  const rooms = read.rooms.map((room): RoomDto => {
    const { layouts } = room
    return {
      id: `${room.venue}/${room.name}`,
      venueId: room.venue,
      venueName: room.venue,
      address: room.address ?? "",
      name: room.name,
      floor: room.floor ?? "",
      layouts,
      capacity: layouts[0]?.capacity ?? 0,
      equipment: room.equipment,
      opensAt: room.opensAt ?? 0,
      closesAt: room.closesAt ?? 1440,
      setUpMinutes: room.setUpMinutes ?? 0,
      clearAwayMinutes: room.clearAwayMinutes ?? 0,
      hallId: null,
    }
  })
  return { rooms, travel: Object.fromEntries(read.travel.map(({ from, to, minutes }) => [`${from}>${to}`, minutes])) }
}

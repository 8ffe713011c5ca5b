import { mayCreateEvent } from "@/lib/core/events/policy"
import { isProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"
import { findRoom } from "@/lib/core/meetings/rules/import/find-room"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import { isHallJson } from "@/lib/core/venues/rules/exchange/hall-format"
import { readSketch } from "@/lib/core/venues/rules/exchange/sketch"
import { parseHall, seatTotal } from "@/lib/core/venues/rules/hall-check"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { HallDescription } from "@/lib/core/venues/schema"
import type { Actor } from "@/lib/kernel/actor"
import { officeZone } from "@/lib/kernel/office-profile"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { aside } from "@/lib/platform/aside"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { recogniseDocument, recogniseTables } from "../rules/recognise"
import type { RecognisedFile } from "../schema"

/** What a file holds, told by its content alone. Writes nothing. Refusals: not_allowed, and those of readTables. */
export async function recogniseFile(actor: Actor, file: SpreadsheetFile, now: Date): Promise<Outcome<RecognisedFile>> {
  if (!mayCreateEvent(actor)) return refuse({ code: "not_allowed" })
  if (isProgramme({ name: "", bytes: file.bytes })) return accept(recogniseDocument(file.bytes))
  const tables = await aside("readTables", file, { passBigSheets: true })
  return tables.ok ? accept(recogniseTables(tables.value, dayOf(now, officeZone()), file.name)) : tables
}

/** `notes`: what was passed over in a JSON file. `unread`: the cells of a drawing that are no seats, or hold a formula. */
type HallRead = { description: HallDescription; notes: Refusal[]; unread: string[] }

/** What is no part of a hall's name: 座位图 behind it, or all that a program calls a sheet. */
const NO_NAME = /^(?:sheet|工作表)\s*\d*(?:\s*\(\d+\))?$|(?:座位|座次|座席|平面)(?:示意)?[图表]$/iu

/** The hall that a JSON file describes, or that is drawn on one sheet. Refusals: not_allowed, and those of the readers. */
export async function readHallFile(actor: Actor, file: SpreadsheetFile, sheet: number): Promise<Outcome<HallRead>> {
  if (!(await canEditVenues(actor))) return refuse({ code: "not_allowed" })
  if (isHallJson("", file.bytes)) {
    const notes: Refusal[] = []
    const parsed = parseHall(file.bytes, (note) => notes.push(note))
    return parsed.ok ? accept({ description: parsed.value, notes, unread: [] }) : parsed
  }
  const tables = await aside("readTables", file)
  if (!tables.ok) return tables
  const chosen = tables.value.slice(sheet, sheet + 1).map((table) => ({ ...table, hidden: false }))
  const names = [chosen[0]?.sheet ?? "", file.name.replace(/^.*[\\/]|\.\w+$/g, "")]
  const drawn = readSketch(
    chosen,
    names.map((name) => name.trim().replace(NO_NAME, "")).find(Boolean) ?? names[1] ?? "",
  )
  if (!drawn.ok) return drawn
  const { description, notes } = drawn.value
  return accept({ description, notes: [], unread: [...notes.ignored, ...notes.formulas] })
}

/** `roomId`: the room of the hall's name, if there is exactly one. */
export type HallPreview = Omit<HallRead, "description"> & {
  name: string
  seats: number
  roomId: string | null
  rooms: { id: string; title: string; hasHall: boolean }[]
}

/** A hall from a file, with the rooms to which it can be given. Writes nothing. Refusals: those of readHallFile. */
export async function previewHall(actor: Actor, file: SpreadsheetFile, sheet: number): Promise<Outcome<HallPreview>> {
  const read = await readHallFile(actor, file, sheet)
  if (!read.ok) return read
  const { description, notes, unread } = read.value
  const rooms = await plainRooms()
  return accept({
    name: description.name,
    seats: seatTotal(description),
    notes,
    unread,
    roomId: findRoom(description.name, rooms).roomId,
    rooms: rooms.map((room) => ({ id: room.id, title: roomTitle(room), hasHall: room.hallId !== null })),
  })
}

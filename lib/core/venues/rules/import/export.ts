import { keptForExport } from "@/lib/core/imports/rules/kept"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { clockText } from "@/lib/kernel/day-minutes"
import { enumerated } from "@/lib/kernel/listed"
import type { RoomDto } from "../../schema"

const FIELDS = [
  "venue",
  "name",
  "floor",
  "layout",
  "capacity",
  "setUpMinutes",
  "clearAwayMinutes",
  "address",
  "equipment",
  "hours",
] as const

/** The rooms as a list that the import reads again, with a row for each layout. `kept`: by the id of the room. */
export function roomsTable(
  rooms: readonly RoomDto[],
  kept: ReadonlyMap<string, KeptColumns>,
  labelOf: (field: (typeof FIELDS)[number]) => string,
): { columns: { header: string; width: number }[]; rows: (string | number)[][] } {
  const records = rooms.map((room) => ({ ...room, keptColumns: kept.get(room.id) ?? [] }))
  const further = keptForExport(records)
  return {
    columns: [...FIELDS.map(labelOf), ...further.map(({ header }) => header)].map((header) => ({ header, width: 16 })),
    rows: records.flatMap((room) =>
      room.layouts.map(({ layout, capacity }) => [
        ...[room.venueName, room.name, room.floor, layout, capacity, room.setUpMinutes, room.clearAwayMinutes],
        ...[room.address, enumerated(room.equipment), `${clockText(room.opensAt)}-${clockText(room.closesAt)}`],
        ...further.map(({ cell }) => cell(room)),
      ]),
    ),
  }
}

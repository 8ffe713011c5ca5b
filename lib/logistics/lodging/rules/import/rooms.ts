import { joinKept } from "@/lib/core/imports/rules/kept"
import { money } from "@/lib/core/imports/rules/kinds/numbers"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Columns, Kind, List, ValuesOf } from "@/lib/core/imports/schema/list"
import { MOST_FEN } from "@/lib/kernel/money"
import { MOST_BEDS, MOST_ROOMS } from "../../schema"
import { bedsOfKind, PLACE_COLUMNS, stepFreeByRemark } from "./cells"
import { type KnownHotels, placesOf } from "./places"

/** A room as a file has it. What the file does not say is null or missing. */
export type ReadRoom = {
  readonly hotel: string
  readonly floor: string
  readonly number: string
  readonly beds: number
  readonly stepFree: boolean | null
  readonly priceFen: number | null
  readonly keptColumns?: KeptColumns
}

/** A price that is merged over several rooms holds for each. */
const price: Kind<number> = {
  holds: "yuan for the room and one night",
  read: (at) => money(MOST_FEN).read({ ...at, text: at.text.replace(/(?:\/ ?[间晚天夜·]{1,3}){1,2}$/u, "") }),
}

const columns = {
  ...PLACE_COLUMNS,
  room: { ...PLACE_COLUMNS.room, needed: true },
  price: { headings: "房价|价格|单价|协议价|会议价|每晚价格|房费|协议价格|会议价格|协议房价|Price|Rate", kind: price },
} as const satisfies Columns<unknown>

export type RoomRow = ImportRow<ValuesOf<typeof columns>>

/** A hotel's list of its rooms. */
export const HOTEL_ROOMS: List<unknown, typeof columns> = {
  name: "hotel-rooms",
  words: "lodging.fields",
  action: "lodging.import",
  columns,
  main: "room",
  sheetsDiffer: true,
  most: MOST_ROOMS,
  isGone: (remark) => /^(?:已|暂时?|正在)?(?:取消|停用|维修|装修|不可用)中?(?:$|[，,。；;（(])/u.test(remark),
}

/** The beds of a kind of room that is not known. Null without a kind, and undefined while the question is open. */
function askedBeds(row: RoomRow, kind: string): number | null | undefined {
  if (kind === "") return null
  const options = Array.from({ length: MOST_BEDS }, (_, at) => ({ id: String(at + 1), label: String(at + 1) }))
  const answer = row.ask("kind", { key: `beds:${kind}`, code: "beds_of_kind", data: { value: kind }, options })
  return answer === undefined ? undefined : Number(answer)
}

/** The rooms of each row that is sound. A row whose room has no beds is settled here. */
export function readRooms(rows: readonly RoomRow[], known: KnownHotels): Map<RoomRow, ReadRoom[]> {
  const places = placesOf(rows, known)
  const seen = new Map<string, number>()
  const read = new Map<RoomRow, ReadRoom[]>()
  for (const row of rows) {
    const own = places.get(row) ?? []
    if (row.isStopped) continue
    const { kind = "", price: priceFen = null, beds = bedsOfKind(kind) ?? askedBeds(row, kind) } = row.values
    if (beds === undefined) continue
    const room = own[0]?.number ?? ""
    const twice = own.find(({ key }) => seen.has(key))
    if (beds === null) row.note("beds", "beds_missing", "error", { room })
    else if (twice) row.note("room", "hotel_room_twice", "error", { room: twice.number, row: seen.get(twice.key) ?? 0 })
    else if (seen.size + own.length > MOST_ROOMS)
      row.note("room", "too_many_hotel_rooms", "error", { most: MOST_ROOMS })
    else if (beds === 0) {
      row.note("beds", "room_without_beds", "warning", { room })
      row.settle("skipped")
    } else {
      const stepFree =
        row.values.stepFree ??
        stepFreeByRemark(row) ??
        (/无障碍|accessible/iu.test(kind) || (row.hasColumn("stepFree") ? false : null))
      if (row.values.beds === undefined) row.show("beds", [String(beds)])
      const kept = joinKept(kind === "" ? [] : [{ heading: "房型", text: kind }], row.kept)
      for (const { key } of own) seen.set(key, row.number)
      const rooms = own.map(({ hotel, floor, number, keeps }) => {
        return { hotel, floor, number, beds, stepFree, priceFen, keptColumns: joinKept(keeps, kept) }
      })
      read.set(row, rooms)
    }
  }
  return read
}

import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import { takesAbove } from "@/lib/core/imports/rules/row"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { ValuesOf } from "@/lib/core/imports/schema/list"
import { TYPED } from "@/lib/core/imports/schema/preview"
import { groupedBy } from "@/lib/kernel/grouped"
import { LABEL_LIMIT, NAME_LIMIT } from "../../schema"
import { floorOf, roomKey } from "../labels"
import { hotelIn, type PLACE_COLUMNS } from "./cells"

type Row = ImportRow<ValuesOf<typeof PLACE_COLUMNS>>

/** `keeps`: its building, where that is no part of its number. */
export type Place = {
  readonly hotel: string
  readonly floor: string
  readonly number: string
  readonly key: string
  readonly keeps: KeptColumns
}

/** `usual`: the hotel of rows that name none, unless there are several. `rooms`: by `roomKey`. */
export type KnownHotels = {
  readonly hotels: readonly string[]
  readonly usual: string
  readonly rooms: ReadonlyMap<string, { readonly keptColumns: KeptColumns }>
}

const BUILDING = "楼号"
const FILE_NAME = /\.[a-z]{2,4}$/i

/** The hotel of each row by its room, on the sheets whose every room is known in just one hotel. */
function hotelsByRoom(rows: readonly Row[], { hotels, rooms }: KnownHotels): Map<Row, string | undefined> {
  const found = rows.flatMap((row) =>
    (row.values.hotel ? [] : (row.values.room ?? [])).map((number) => ({
      row,
      having: hotels.filter((hotel) => rooms.has(roomKey(hotel, number))),
    })),
  )
  const sure = [...groupedBy(found, ({ row }) => row.line.place.sheet).values()].filter((sheet) =>
    sheet.every(({ having }) => having.length === 1),
  )
  return new Map(sure.flat().map(({ row, having }) => [row, having[0]]))
}

const BY_ROOM = {
  key: "hotel_by_room",
  code: "hotel_by_room",
  options: plainOptions("yes", "no"),
  assumed: "yes",
  lasting: [],
}

/** The hotel of its cell, of the row above, of the title or the sheet's name. Otherwise the only one, that of its room, or the user says which. */
function hotelOf(row: Row, { hotels, usual }: KnownHotels, byRoom: string | undefined): string | undefined {
  const own = row.need("hotel", { orNone: true, isAssumed: true })
  if (own !== undefined) return own
  const value = [row.section.table.sheet, ...row.above]
    .filter((text) => !FILE_NAME.test(text))
    .map((text) => hotels.find((name) => name !== "宾馆" && text.includes(name)) ?? hotelIn(text))
    .find(Boolean)
  let hotel: string | undefined = value && takesAbove(row, "hotel", value) ? value : undefined
  if (hotel === undefined && hotels.length > 1 && byRoom && row.ask("hotel", BY_ROOM) === "yes") hotel = byRoom
  if (hotel === undefined && hotels.length !== 1) {
    const offered = hotels.length > 0 ? hotels : [usual]
    const options = offered.map((id) => ({ id, label: id }))
    const doubt = {
      key: `hotel:${row.line.place.sheet}`,
      code: "hotel",
      data: { sheet: row.section.table.sheet, value: usual },
      lasting: [],
      ...(hotels.length === 0 && { code: "hotel_unnamed", assumed: usual }),
    }
    const answer = row.ask("hotel", { ...doubt, options, typed: true })
    if (answer === undefined) return undefined
    hotel = offered.includes(answer) ? answer : answer.slice(TYPED.length, TYPED.length + NAME_LIMIT)
  }
  hotel ??= hotels[0] ?? usual
  row.show("hotel", [hotel])
  return hotel
}

const within = (building: string, label: string): string => `${building}${/\w$/.test(building) ? "-" : ""}${label}`

/** The rooms that each row names. Where the buildings of a hotel repeat numbers, a room is called 2号楼301. `areKnown`: the file is not one that brings new rooms. */
export function placesOf(rows: readonly Row[], known: KnownHotels, { areKnown = false } = {}): Map<object, Place[]> {
  const byRoom = hotelsByRoom(areKnown ? rows : [], known)
  const written = rows.flatMap((row) => {
    const hotel = row.values.room && hotelOf(row, known, byRoom.get(row))
    const building = row.need("building", { orNone: true, isAssumed: true }) ?? ""
    return hotel === undefined ? [] : (row.values.room ?? []).map((number) => ({ row, hotel, building, number }))
  })
  const alike = groupedBy(written, ({ hotel, number }) => roomKey(hotel, number))
  const repeating = new Set(
    [...alike.values()].flatMap((same) =>
      same.some(({ building }) => building !== same[0]?.building) ? (same[0]?.hotel ?? []) : [],
    ),
  )
  const places = new Map<object, Place[]>()
  for (const { row, hotel, building, number: bare } of written) {
    const stored = known.rooms.get(roomKey(hotel, bare))?.keptColumns.find(({ heading }) => heading === BUILDING)?.text
    const whole = within(building, bare)
    const isApart =
      building !== "" &&
      stored !== building &&
      (repeating.has(hotel) || stored !== undefined || known.rooms.has(roomKey(hotel, whole)))
    const number = isApart ? whole : bare
    const storey = floorOf(row.values.floor ?? "", bare)
    const floor = isApart ? within(building, storey).slice(0, LABEL_LIMIT) : storey
    if (number.length > LABEL_LIMIT) row.note("room", "too_long", "error", { limit: LABEL_LIMIT })
    const keeps = building === "" || isApart ? [] : [{ heading: BUILDING, text: building }]
    const own = places.get(row) ?? []
    own.push({ hotel, floor, number, key: roomKey(hotel, number), keeps })
    places.set(row, own)
    if (isApart)
      row.show(
        "room",
        own.map((place) => place.number),
      )
  }
  return places
}

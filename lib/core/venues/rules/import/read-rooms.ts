import { joinKept } from "@/lib/core/imports/rules/kept"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { FileNote } from "@/lib/kernel/file-note"
import { groupedBy } from "@/lib/kernel/grouped"
import { enumerated } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { RoomDto, RoomLayout } from "../../schema"
import { USUAL_LAYOUT } from "../assumed-layout"
import { type Hours, hoursAreRight } from "../hours"
import { splitAddress, splitLocation } from "./address"
import { tidy } from "./cells"
import type { VenueRow } from "./list"
import { type KnownRoom, venuesOf } from "./places"

const SINGLE = ["address", "floor", "setUpMinutes", "clearAwayMinutes", "opensAt", "closesAt"] as const

/** A room as a file has it. What the file does not say is undefined or empty, and keeps its value. */
export type FileRoom = Partial<Pick<RoomDto, (typeof SINGLE)[number]>> & {
  readonly row: VenueRow
  readonly venue: string
  readonly name: string
  readonly layouts: readonly RoomLayout[]
  readonly equipment: readonly string[]
  readonly keptColumns: KeptColumns
}

/** `isWayBack`: the file has only the other direction. */
export type FileTravel = {
  readonly row: VenueRow
  readonly from: string
  readonly to: string
  readonly minutes: number
  readonly isWayBack?: true
}

const FLOOR_LIMIT = 20
const MOST_LAYOUTS = 12
const KEPT_HEADINGS: Record<Locale, { location: string; capacity: string }> = {
  "zh-CN": { location: "位置", capacity: "容量" },
  en: { location: "Location", capacity: "Capacity" },
}

/** A floor and the place within the building, which may repeat it. */
function floorOf(row: VenueRow, venue: string, ofAddress: string): string | undefined {
  const { floor, location = floor ? "" : ofAddress } = row.values
  const { building, rest } = splitLocation(location)
  const within = building === venue ? rest : location
  if (within === "") return floor
  const whole = within.startsWith(floor ?? "") ? within : `${floor} ${within}`
  if (whole.length > FLOOR_LIMIT) {
    row.kept = joinKept(row.kept, [{ heading: KEPT_HEADINGS[officeLocale()].location, text: location }])
    row.note("location", "location_kept", "warning")
    return floor
  }
  row.show("floor", [whole])
  return whole
}

function layoutsOf(row: VenueRow): readonly RoomLayout[] {
  const { byLayout, capacity, layout = USUAL_LAYOUT[officeLocale()] } = row.values
  if (byLayout && capacity?.some((each) => byLayout.every((other) => other.capacity !== each.capacity))) {
    const text = enumerated(capacity.map((each) => `${each.layout}${each.capacity}`))
    row.kept = joinKept(row.kept, [{ heading: KEPT_HEADINGS[officeLocale()].capacity, text }])
    row.note("capacity", "capacity_kept", "warning")
  }
  if (byLayout) return byLayout
  if (typeof layout !== "string") return layout
  return (capacity ?? []).map((each) => ({ ...each, layout: each.layout || layout }))
}

function hoursOf(row: VenueRow): Partial<Hours> | undefined {
  const { hours, opensAt, closesAt } = row.values
  if (!hours && opensAt === undefined && closesAt === undefined) return {}
  const whole = hours ?? { opensAt: opensAt ?? 0, closesAt: closesAt ?? 1440 }
  return hoursAreRight(whole) ? whole : row.note("hours", "hours_wrong", "error")
}

/** A room with what a further row says of it. That may add layouts and fill blanks, and must contradict nothing. */
function joined(first: FileRoom, next: FileRoom): FileRoom {
  const { row } = next
  const layouts = [...first.layouts]
  for (const each of next.layouts) {
    const known = layouts.find(({ layout }) => layout === each.layout)
    if (!known) layouts.push(each)
    else if (known.capacity !== each.capacity) row.note("layout", "layout_twice", "error", { value: each.layout })
  }
  if (layouts.length > MOST_LAYOUTS) row.note("layout", "layouts_too_many", "error", { most: MOST_LAYOUTS })
  for (const field of SINGLE)
    if ((first[field] ?? next[field]) !== (next[field] ?? first[field]))
      row.note(field, "differs_from_above", "error", { row: first.row.number })
  if (row.isStopped) return first
  return {
    ...first,
    ...Object.fromEntries(SINGLE.map((field) => [field, first[field] ?? next[field]])),
    layouts,
    equipment: [...new Set([...first.equipment, ...next.equipment])],
    keptColumns: joinKept(first.keptColumns, next.keptColumns),
  }
}

function joinTo(row: VenueRow, first: VenueRow): void {
  // The rows beside a merged name differ in their layouts, and are one room all the same.
  const apart = row.problems.findIndex(({ code }) => code === "row_not_joined")
  if (apart >= 0) row.problems.splice(apart, 1)
  if (!row.isStopped) row.note(null, "row_joined", "note", { row: first.number })
  row.settle("joined")
}

/** The way back takes as long, where the file has only one direction. */
function travelIn(rows: readonly VenueRow[]): FileTravel[] {
  const ways = new Map<string, FileTravel>()
  for (const row of rows) {
    const from = row.need("from")
    const to = row.need("to")
    const { minutes } = row.values
    if (from === undefined || to === undefined || row.isStopped) continue
    const known = ways.get(`${from}\n${to}`)
    if (from === to || minutes === undefined) {
      row.note("minutes", "travel_none", "note")
      row.settle("skipped")
    } else if (!known) ways.set(`${from}\n${to}`, { row, from, to, minutes })
    else if (known.minutes === minutes) joinTo(row, known.row)
    else row.note("minutes", "differs_from_above", "error", { row: known.row.number })
  }
  const back = [...ways.values()].filter(({ from, to }) => !ways.has(`${to}\n${from}`))
  return [...ways.values(), ...back.map((way) => ({ ...way, from: way.to, to: way.from, isWayBack: true as const }))]
}

/** The venues whose rooms, known or of the file, have different addresses. A floor in such an address belongs to the room. */
function variouslyAddressed(
  venues: ReadonlyMap<object, string>,
  rows: readonly VenueRow[],
  known: readonly KnownRoom[],
): Set<string> {
  const ofFile = rows.map((row) => ({ venueName: venues.get(row) ?? "", address: row.values.address ?? "" }))
  const byVenue = groupedBy(
    [...known, ...ofFile].filter(({ address }) => address !== ""),
    ({ venueName }) => venueName,
  )
  return new Set(
    [...byVenue].flatMap(([venue, rooms]) =>
      new Set(rooms.map(({ address }) => tidy(address))).size > 1 ? venue : [],
    ),
  )
}

/** The rooms and travel times of the rows that are sound. Several rows of one room are its layouts, the usual one first. */
export function readVenueRows(
  rows: readonly VenueRow[],
  known: readonly KnownRoom[],
  defaultVenue?: string,
): { rooms: FileRoom[]; travel: FileTravel[]; notes: FileNote[] } {
  const isTravel = (row: VenueRow): boolean => !row.hasColumn("name")
  const named = rows.filter((row) => !isTravel(row) && row.need("name") !== undefined)
  const { venues, notes } = venuesOf(named, known, defaultVenue)
  const various = variouslyAddressed(venues, named, known)
  const rooms = new Map<string, FileRoom>()
  for (const row of named) {
    const { name = "", equipment = [], setUpMinutes, clearAwayMinutes } = row.values
    const venue = venues.get(row) ?? ""
    const { site, within } = various.has(venue)
      ? splitAddress(row.values.address)
      : { site: row.values.address, within: "" }
    const more = {
      ...hoursOf(row),
      floor: floorOf(row, venue, within),
      address: site || undefined,
      setUpMinutes,
      clearAwayMinutes,
    }
    if (row.isStopped) continue
    const room = { ...more, row, venue, name, equipment, layouts: layoutsOf(row), keptColumns: row.kept }
    const first = rooms.get(`${venue}\n${name}`)
    const whole = joined(first ?? { ...room, layouts: [] }, room)
    if (first) joinTo(row, first.row)
    if (!row.isStopped) rooms.set(`${venue}\n${name}`, whole)
  }
  return { rooms: [...rooms.values()], travel: travelIn(rows.filter(isTravel)), notes }
}

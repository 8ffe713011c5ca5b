import type { Judged } from "@/lib/core/imports/rules/judge"
import { updateKept } from "@/lib/core/imports/rules/kept"
import { noteStored } from "@/lib/core/imports/rules/stored"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Change } from "@/lib/core/imports/schema/preview"
import { groupedBy } from "@/lib/kernel/grouped"
import { enumerated } from "@/lib/kernel/listed"
import type { RoomDto, RoomInput, TravelMinutes } from "../../schema"
import { roomChanges } from "../room-changes"
import { tidy } from "./cells"
import type { VenueRow } from "./list"
import { type FileRoom, type FileTravel, readVenueRows } from "./read-rooms"

type KnownVenue = { readonly id: string; readonly name: string; readonly address: string }

/** `kept`: by the id of the room. */
export type KnownVenues = {
  readonly defaultVenue?: string
  readonly venues: readonly KnownVenue[]
  readonly rooms: readonly RoomDto[]
  readonly travel: TravelMinutes
  readonly kept: ReadonlyMap<string, KeptColumns>
}

/** What is added or changed. Venues are named, because a new one has no id yet. */
export type VenueWrites = {
  readonly venues: { name: string; address: string; before?: KnownVenue }[]
  readonly rooms: { venue: string; values: Omit<RoomInput, "venueId">; keptColumns: KeptColumns }[]
  readonly travel: { from: string; to: string; minutes: number }[]
}

const changeOf = (field: string, from: string, to: string): Change => ({
  label: { word: `venues.import.fields.${field}` },
  from,
  to,
})

const valuesOf = (file: FileRoom, before: RoomDto | undefined): Omit<RoomInput, "venueId"> => ({
  id: before?.id,
  name: before?.name ?? file.name,
  floor: file.floor ?? before?.floor ?? "",
  layouts: [...(file.layouts.length > 0 ? file.layouts : (before?.layouts ?? []))],
  equipment: [...(file.equipment.length > 0 ? file.equipment : (before?.equipment ?? []))],
  opensAt: file.opensAt ?? before?.opensAt ?? 0,
  closesAt: file.closesAt ?? before?.closesAt ?? 1440,
  setUpMinutes: file.setUpMinutes ?? before?.setUpMinutes ?? 0,
  clearAwayMinutes: file.clearAwayMinutes ?? before?.clearAwayMinutes ?? 0,
  openDays: before?.openDays ?? "ALL",
  bookable: before?.bookable ?? true,
  needsApproval: before?.needsApproval ?? false,
  keeperId: before?.keeperId ?? null,
  freeAfterMinutes: before?.freeAfterMinutes ?? 0,
})

/** `venues`: those that there will be, by their tidy names. */
function planTravel(
  travel: readonly FileTravel[],
  venues: ReadonlyMap<string, { id?: string; name: string }>,
  known: TravelMinutes,
): VenueWrites["travel"] {
  return [...groupedBy(travel, ({ row }) => row)].flatMap(([row, ways]) => {
    const planned = ways.flatMap(({ minutes, ...way }) => {
      const from = venues.get(way.from)
      const to = venues.get(way.to)
      if (from && to) return { from: from.name, to: to.name, minutes, before: known[`${from.id}>${to.id}`] }
      if (!way.isWayBack) row.note(from ? "to" : "from", "unknown_venue", "error", { value: from ? way.to : way.from })
      return []
    })
    const written = planned.filter(({ before, minutes }) => before !== minutes)
    const changes = written.flatMap(({ from, to, before, minutes }) =>
      before === undefined ? [] : { label: `${from} → ${to}`, from: String(before), to: String(minutes) },
    )
    row.settle(changes.length > 0 ? "update" : written.length > 0 ? "create" : "unchanged", changes)
    return written.map(({ from, to, minutes }) => ({ from, to, minutes }))
  })
}

/** Venues and rooms are matched by name, whatever the width of its signs, and nothing is deleted. A venue has the file's first address. */
export function planVenues(rows: readonly VenueRow[], known: KnownVenues): Judged<VenueWrites> {
  const read = readVenueRows(rows, known.rooms, known.defaultVenue)
  const stored = new Map(known.venues.map((venue) => [tidy(venue.name), venue]))
  const venues = new Map<string, { id?: string; name: string }>(stored)
  const knownRooms = new Map(known.rooms.map((room) => [`${tidy(room.venueName)}\n${tidy(room.name)}`, room]))
  const changedVenues = new Map<string, VenueWrites["venues"][number]>()
  const addresses = new Map<string, string>()
  const rooms = read.rooms.flatMap((room) => {
    const { row, address = "" } = room
    const key = tidy(room.venue)
    const before = knownRooms.get(`${key}\n${room.name}`)
    if (!before && room.layouts.length === 0) return row.note("capacity", "capacity_missing", "error") ?? []
    if (address !== "" && address !== (addresses.get(key) ?? address) && !before && !row.hasColumn("venue"))
      return row.note("address", "venue_elsewhere", "error", { venue: room.venue }) ?? []
    const old = stored.get(key)
    const venue = venues.get(key) ?? { name: room.venue }
    venues.set(key, venue)
    const isReaddressed = address !== "" && !addresses.has(key) && address !== tidy(old?.address)
    if (address !== "" && !addresses.has(key)) addresses.set(key, address)
    if (address !== "" && address !== addresses.get(key))
      noteStored(row, "address", "venue_address_stays", addresses.get(key))
    if (isReaddressed || !(old || changedVenues.has(key)))
      changedVenues.set(key, { name: venue.name, address, before: old })
    const values = valuesOf(room, before)
    const { layout } = row.values
    const layouts = values.layouts.map((each) => each.layout)
    if (
      before &&
      typeof layout === "string" &&
      room.layouts.length === 0 &&
      !layouts.some((name) => tidy(name) === layout)
    )
      noteStored(row, "layout", "room_layouts_stay", enumerated(layouts))
    const { kept, changes: ofKept } = updateKept(known.kept.get(before?.id ?? "") ?? [], room.keptColumns)
    const own = (before ? roomChanges(before, values) : []).filter(({ from, to }) => tidy(from) !== tidy(to))
    const changes = [
      ...(old && isReaddressed ? [changeOf("address", old.address, address)] : []),
      ...own.map(({ field, from, to }) => changeOf(field, from, to)),
      ...(before ? ofKept : []),
    ]
    row.settle(!before ? "create" : changes.length > 0 ? "update" : "unchanged", changes)
    return !before || own.length + ofKept.length > 0 ? { venue: venue.name, values, keptColumns: kept } : []
  })
  const list = [...changedVenues.values()]
    .flatMap(({ name, before }) => (before || name === "" ? [] : name))
    .slice(0, 50)
  return {
    writes: { venues: [...changedVenues.values()], rooms, travel: planTravel(read.travel, venues, known.travel) },
    notes: [...read.notes, ...(list.length > 0 ? [{ code: "venues_new", data: { venues: { list } } }] : [])],
  }
}

import { keptOfPerson, noteBelonging, noteStored } from "@/lib/core/imports/rules/stored"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { folded } from "@/lib/core/names/rules/folded"
import { BESIDE_NAME } from "@/lib/core/people/rules/import/entry"
import type { Participant } from "@/lib/core/people/schema"
import type { HotelRoom } from "../../schema"
import type { Guest } from "../../schema/allocation"
import { floorOf } from "../labels"
import { bedsOfKind } from "./cells"
import type { GuestRow } from "./guests"

/** A list of guests changes no room that is known, so it names what it says otherwise of one. */
export function compareRoom(row: GuestRow, room: HotelRoom & { readonly keptColumns: KeptColumns }): void {
  const { floor, beds, kind } = row.values
  const stays = (field: "floor" | "beds" | "kind", stored: string): void =>
    noteStored(row, field, "hotel_room_stays", stored)
  // The floor of a room in one of several buildings begins with that building.
  const storey = floorOf(floor ?? "", room.number)
  if (floor && !(row.values.building ? room.floor.endsWith(storey) : room.floor === storey)) stays("floor", room.floor)
  if (beds && beds !== room.beds) stays("beds", String(room.beds))
  const storedKind = room.keptColumns.find(({ heading }) => heading === "房型")?.text
  if (kind && (storedKind ? folded(kind) !== folded(storedKind) : bedsOfKind(kind) !== room.beds))
    stays("kind", storedKind ?? "")
}

/** What a row says of somebody that the list of people does not. `annotation`: what stands in brackets behind the name. */
export function keptOfGuest(
  row: GuestRow,
  person: Participant,
  annotation: string,
  exported: readonly string[],
): KeptColumns {
  const group = [person.groupName, person.groupShortName, ...exported]
  const isKnown =
    /^[男女]?$/u.test(annotation) || [...group, person.unit, person.post].some((own) => own.includes(annotation))
  return [
    ...keptOfPerson(row, { group, unit: [person.unit] }),
    ...(isKnown ? [] : [{ heading: BESIDE_NAME, text: annotation }]),
  ]
}

/** Names what a row says of a known guest and does not change. `guest`: as they will be. `hotel`: where they are lodged. */
export function compareGuest(row: GuestRow, person: Participant, guest: Guest | null, hotel: string | undefined): void {
  const { values } = row
  noteBelonging(row, "group", person.groupName, person.groupShortName)
  noteBelonging(row, "unit", person.unit)
  if (!guest) return
  if (values.stepFree === false && person.wheelchair) row.note("stepFree", "guest_wheelchair", "warning")
  if (values.room) return
  if (values.hotel && hotel && folded(values.hotel) !== folded(hotel)) noteStored(row, "hotel", "guest_stays", hotel)
  if (guest.single && values.single === undefined && (bedsOfKind(values.kind ?? "") ?? 1) > 1)
    row.note("kind", "guest_stays_single", "warning")
}

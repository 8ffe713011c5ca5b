import type { Translator } from "next-intl"
import type { HandbookInput, HandbookTable } from "@/lib/core/contracts/handbook"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import type { Beds } from "../schema"
import { lodgedOf } from "./nights"

/**
 * Staff get everybody's room, and deputies those of the deputies. Observers and guests learn on which floors a delegation is, and
 * the public and the press nothing.
 */
export function lodgingTablesFor(
  { readers, locale }: Omit<HandbookInput, "event">,
  beds: Beds,
  people: readonly Participant[],
  groupOf: (person: Participant) => string,
  t: Translator<"lodging">,
): HandbookTable[] {
  const lodged = lodgedOf(beds)
  if (readers === "PRESS" || readers === "AUDITOR" || lodged.size === 0) return []
  const guests = stillListed(people).flatMap((person) => {
    const stay = lodged.get(person.id)
    return stay ? { person, stay } : []
  })
  const hotels: HandbookTable = {
    title: t("handbook.hotels"),
    columns: [
      [t("fields.hotel"), 3],
      [t("address"), 5],
      [t("phone"), 3],
    ],
    rows: beds.hotels
      .filter(({ id }) => guests.some(({ stay }) => stay.hotel.id === id))
      .map(({ id, name, address, phone }) => ({ key: id, cells: [name, address, phone] })),
  }
  const named = guests.filter(
    ({ person }) => readers === "STAFF" || (readers === "DEPUTY" && person.category === "DEPUTY"),
  )
  const byPlace = (some: typeof guests) => [
    ...groupedBy(some, ({ person, stay }) => `${groupOf(person)} · ${stay.hotel.name}`),
  ]
  const floors: HandbookTable = {
    title: t("handbook.floors"),
    columns: [
      [t("handbook.where"), 7],
      [t("fields.floor"), 3],
    ],
    rows: byPlace(guests.filter(({ person }) => person.groupId !== null)).map(([place, there]) => {
      const own = new Set(there.map(({ stay }) => stay.roomId))
      const names = new Set(beds.rooms.filter(({ id }) => own.has(id)).map(({ floor }) => floor))
      return { key: place, cells: [place, listed([...names], locale)] }
    }),
  }
  const rooms = byPlace(named).map(
    ([title, there]): HandbookTable => ({
      title,
      abreast: 3,
      rowsAre: "room",
      columns: [
        [t("fields.name"), 3],
        [t("fields.room"), 2],
      ],
      rows: there.map(({ person, stay }) => ({ key: person.id, cells: [person.name, stay.room.number] })),
    }),
  )
  return [hotels, ...(named.length > 0 ? rooms : [floors])].filter(({ rows }) => rows.length > 0)
}

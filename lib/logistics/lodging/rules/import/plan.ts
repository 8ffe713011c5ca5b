import { yesOrNoWord } from "@/lib/core/imports/rules/doubts"
import type { Judged } from "@/lib/core/imports/rules/judge"
import { updateKept } from "@/lib/core/imports/rules/kept"
import type { Change, Shown } from "@/lib/core/imports/schema/preview"
import type { Participant } from "@/lib/core/people/schema"
import { type FileNote, listing } from "@/lib/kernel/file-note"
import { groupedBy } from "@/lib/kernel/grouped"
import { isSame } from "@/lib/kernel/same"
import type { EnteredNeed, KeptOfLodging, Lodging } from "../../schema"
import type { Guest } from "../../schema/allocation"
import { roomKey } from "../labels"
import { mostAtOnce } from "../nights"
import type { Lodger, Situation } from "../situation"
import { roomNamer } from "../words"
import { type ReadRoom, type RoomRow, readRooms } from "./rooms"

/** What an import writes. The room of a guest is its `roomKey`. `sexes`: of those for whom the list had none. `released`: who gives up a bed. */
export type ImportWrites = {
  readonly rooms: ReadRoom[]
  readonly needs: EnteredNeed[]
  readonly guests: Guest[]
  readonly sexes: [participationId: string, sex: NonNullable<Guest["sex"]>][]
  readonly released?: string[]
}

/** The event as it stands. */
export type ImportSituation = {
  readonly lodging: Lodging
  readonly situation: Situation
  readonly kept: KeptOfLodging
  readonly participants: readonly Participant[]
  /** The ids of those who have leave from the whole event. */
  readonly away: ReadonlySet<string>
  readonly event: { readonly startsOn: string; readonly endsOn: string }
  /** What a hotel is called that nobody has named. */
  readonly unnamedHotel: string
  /** What exports write as somebody's delegation, in each language. Without one it is their category. */
  exportedGroups(person: Participant): readonly string[]
}

export function knownHotels({ lodging, situation, kept, unnamedHotel }: ImportSituation) {
  const names = new Map(lodging.hotels.map(({ id, name }) => [id, name]))
  const rooms = situation.rooms.map(
    (room) =>
      [
        roomKey(names.get(room.hotelId) ?? "", room.number),
        { ...room, keptColumns: kept.rooms.get(room.id) ?? [] },
      ] as const,
  )
  return { hotels: [...names.values()], usual: unnamedHotel, rooms: new Map(rooms) }
}

/** The fields of which the two values differ. */
export const differences = (pairs: Record<string, readonly [from: Shown, to: Shown]>): Change[] =>
  Object.entries(pairs)
    .filter(([, [from, to]]) => !isSame(from, to))
    .map(([field, [from, to]]) => ({ label: { word: `lodging.fields.${field}` }, from, to }))

/** A note that names these people with the rooms that they have now. */
export function naming(code: string, lodgers: readonly Lodger[], lodging: Lodging): FileNote[] {
  const nameOf = roomNamer(lodging)
  return listing(
    code,
    lodgers.map(({ person, stay }) => `${person.name} (${nameOf(stay?.roomId)})`),
  )
}

/** New rooms are added and known ones corrected. None is removed. */
export function planRooms(rows: readonly RoomRow[], now: ImportSituation): Judged<ImportWrites> {
  const known = knownHotels(now)
  const inRoom = groupedBy(now.situation.lodgers.values(), ({ stay }) => stay?.roomId)
  const rooms: ReadRoom[] = []
  const unsuited: Lodger[] = []
  for (const [row, read] of readRooms(rows, known)) {
    const planned = read.map((room) => {
      const old = known.rooms.get(roomKey(room.hotel, room.number))
      if (!old) return { room, isNew: true, changes: [], loses: [] }
      const lodgers = inRoom.get(old.id) ?? []
      const guests = mostAtOnce(lodgers.flatMap(({ stay }) => stay ?? []))
      if (guests > room.beds) row.note("beds", "beds_below_guests", "error", { guests })
      const { kept, changes } = updateKept(old.keptColumns, room.keptColumns ?? [])
      const own = differences({
        floor: [old.floor, room.floor],
        beds: [String(old.beds), String(room.beds)],
        stepFree: [yesOrNoWord(old.stepFree), yesOrNoWord(room.stepFree ?? old.stepFree)],
        price: [String(old.priceFen / 100), String((room.priceFen ?? old.priceFen) / 100)],
      })
      const loses = old.stepFree && room.stepFree === false ? lodgers.filter(({ need }) => need?.stepFree) : []
      return { room: { ...room, keptColumns: kept }, isNew: false, changes: [...own, ...changes], loses }
    })
    if (row.isStopped) continue
    const written = planned.filter(({ isNew, changes }) => isNew || changes.length > 0)
    rooms.push(...written.map(({ room }) => room))
    unsuited.push(...written.flatMap(({ loses }) => loses))
    const changes = written.find(({ isNew }) => !isNew)?.changes
    row.settle(changes ? "update" : written.length > 0 ? "create" : "unchanged", changes)
  }
  return {
    writes: { rooms, needs: [], guests: [], sexes: [] },
    notes: naming("guests_unsuited", unsuited, now.lodging),
  }
}

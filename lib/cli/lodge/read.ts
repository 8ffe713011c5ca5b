import { basename } from "node:path"
import { z } from "zod"
import { normaliseName } from "@/lib/core/names/rules/normalise"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { hasErrors } from "@/lib/kernel/sheets/import"
import { foundSheets, notesOfSheets } from "@/lib/kernel/sheets/import-sheets"
import type { FieldSpec } from "@/lib/kernel/sheets/sheet"
import { hindranceOf } from "@/lib/logistics/lodging/rules/fit"
import { complain, type Line, linesOf, textIn } from "@/lib/logistics/lodging/rules/import/cells"
import { GUEST_FIELDS, ROOM_FIELDS } from "@/lib/logistics/lodging/rules/import/fields"
import { readGuests } from "@/lib/logistics/lodging/rules/import/guests"
import { readRooms, roomKey } from "@/lib/logistics/lodging/rules/import/rooms"
import { labelKey, roomNumberOf } from "@/lib/logistics/lodging/rules/labels"
import { MOST_GUESTS, MOST_ROOMS } from "@/lib/logistics/lodging/schema"
import type { Guest, GuestRoom } from "@/lib/logistics/lodging/schema/allocation"
import { clock } from "@/lib/platform/clock"
import { type Asides, noteOf } from "../files/asides"
import { readJson } from "../files/json"
import { tablesOf } from "../files/tables"
import { InputError, reasonOf } from "../input-error"

export type NamedRoom = GuestRoom & { readonly hotel: string; readonly number: string }
export type NamedGuest = Guest & { readonly name: string }

type Kind = {
  readonly fields: readonly FieldSpec[]
  readonly needed: string
  readonly most: number
  readonly empty: string
}
const ROOMS: Kind = { fields: ROOM_FIELDS, needed: "room", most: MOST_ROOMS, empty: "no_hotel_rooms_in_file" }
/** The rooms that a list of guests may name are not the command's business. */
const GUESTS: Kind = {
  fields: GUEST_FIELDS.filter(({ key }) => !["hotel", "floor", "room", "mate", "beds"].includes(key)),
  needed: "name",
  most: MOST_GUESTS,
  empty: "no_guests_in_file",
}

async function linesIn(file: string, { fields, needed, most, empty }: Kind, asides: Asides): Promise<Line[]> {
  const tables = await tablesOf(file)
  const sheets = foundSheets(tables, null, fields, [needed], () => "")
  const lines = linesOf(tables, sheets, fields)
  if (lines.length === 0 || lines.length > most)
    throw new InputError(
      "unreadable",
      { file },
      reasonOf({ code: lines.length > 0 ? "lodging_file_too_long" : empty, most }),
    )
  const unread = sheets.flatMap(({ include, unmapped }) => (include ? unmapped.map(({ header }) => header) : []))
  asides.notes.push(
    ...notesOfSheets(tables, sheets, (index) => lines.filter(({ sheet }) => sheet === index)).map(noteOf),
  )
  if (unread.length > 0)
    asides.notes.push(noteOf({ code: "columns_unread", data: { columns: { list: [...new Set(unread)] } } }))
  return lines
}

/** Throws InputError for the first row with an error, because an allocation of only some would mislead. Notes the rest. */
function demandWhole(file: string, lines: readonly Line[], asides: Asides): void {
  const wrong = lines.filter(({ problems }) => hasErrors(problems))
  const [first] = wrong
  const problem = first?.problems.find(({ severity }) => severity === "error")
  if (first && problem) {
    const reason = { namespace: "import", key: `problems.${problem.code}`, values: problem.data ?? {} } as const
    throw new InputError("line", { file, line: first.row, more: wrong.length - 1 }, reason)
  }
  for (const { row, problems } of lines)
    for (const { code, data = {} } of problems.filter(({ field }) => field !== "name"))
      asides.notes.push({
        namespace: "import",
        key: `problems.${code}`,
        values: data,
        line: row,
        where: `${basename(file)} `,
      })
}

export async function roomsIn(file: string, asides: Asides): Promise<NamedRoom[]> {
  const lines = await linesIn(file, ROOMS, asides)
  const rooms = readRooms(lines).flatMap(({ room }) => room ?? [])
  demandWhole(file, lines, asides)
  return rooms.map((room) => ({
    ...room,
    id: roomKey(room.hotel, room.number),
    hotelId: labelKey(room.hotel),
    stepFree: room.stepFree ?? false,
  }))
}

/** Names stay as they are written, so that a remark in brackets still tells namesakes apart. */
export async function guestsIn(file: string, asides: Asides): Promise<NamedGuest[]> {
  const read = readGuests(await linesIn(file, GUESTS, asides), clock.now().toISOString())
  for (const { line, name, sex, nights } of read) {
    if (hasErrors(line.problems)) continue
    if (sex === null) complain(line, "sex", "guest_without_sex", { name })
    if (nights === null) complain(line, "arrives", "stay_days_missing")
  }
  demandWhole(
    file,
    read.map(({ line }) => line),
    asides,
  )
  return read.flatMap(({ line, sex, group, nights, single, stepFree }, at) =>
    nights
      ? {
          id: String(at),
          name: textIn(line, "name"),
          sex,
          group,
          ...nights,
          single: single ?? false,
          stepFree: stepFree ?? false,
        }
      : [],
  )
}

const label = z.union([z.string().max(200), z.number().transform(String)])
const earlierResult = z.object({
  stays: z.array(z.object({ name: z.string().max(200), hotel: label.default(""), room: label })).max(MOST_GUESTS),
  unplaced: z.array(z.unknown()).optional(),
})

/**
 * The guests with the rooms that an earlier result gave them. It tells namesakes apart by nothing but their order, so each takes the
 * first room of that name in which they fit beside the others, and by choice one on a floor of their delegation.
 */
export function withEarlierRooms(
  file: string,
  guests: readonly NamedGuest[],
  rooms: readonly NamedRoom[],
  locale: Locale,
): NamedGuest[] {
  const roomOf = new Map(rooms.map((room) => [room.id, room]))
  const earlier = groupedBy(readJson(file, earlierResult, locale).stays, ({ name }) => normaliseName(name))
  const inRoom = new Map<NamedRoom, NamedGuest[]>()
  const floors = new Set<string>()
  const given = new Map<NamedGuest, string>()
  const names = [...groupedBy(guests, ({ name }) => normaliseName(name))].map(([name, namesakes]) => ({
    namesakes,
    offered: (earlier.get(name) ?? []).flatMap(
      ({ hotel, room }) => roomOf.get(roomKey(hotel, roomNumberOf(room))) ?? [],
    ),
  }))
  const floorOf = (guest: Guest, room: NamedRoom): string => `${guest.group} ${room.hotelId} ${room.floor}`
  const fits = (guest: Guest, room: NamedRoom): boolean => !hindranceOf(guest, room, inRoom.get(room) ?? [])
  const isKnown = (guest: Guest, room: NamedRoom): boolean => fits(guest, room) && floors.has(floorOf(guest, room))
  const sureFirst = names.sort((a, b) => a.namesakes.length + a.offered.length - b.namesakes.length - b.offered.length)
  for (const { namesakes, offered } of sureFirst) {
    const inOrder =
      namesakes.length === offered.length && namesakes.every((guest, at) => offered[at] && fits(guest, offered[at]))
    for (const suits of [...(inOrder ? [] : [isKnown, fits]), () => true])
      for (const guest of namesakes.filter((candidate) => !given.has(candidate))) {
        const room = offered.find((candidate) => suits(guest, candidate))
        if (!room) continue
        offered.splice(offered.indexOf(room), 1)
        given.set(guest, room.id)
        inRoom.set(room, [...(inRoom.get(room) ?? []), guest])
        floors.add(floorOf(guest, room))
      }
  }
  return guests.map((guest) => ({ ...guest, roomId: given.get(guest) }))
}

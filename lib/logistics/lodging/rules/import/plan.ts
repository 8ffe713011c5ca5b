import { nameKey } from "@/lib/core/names/rules/normalise"
import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { type FieldChange, hasErrors, type PreviewRow, type RowStatus, rowKey } from "@/lib/kernel/sheets/import"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { type EnteredNeed, type Lodging, MOST_BEDS, type Nights } from "../../schema"
import type { Guest } from "../../schema/allocation"
import { hindranceOf } from "../fit"
import { hasSingleByRule, isNearEvent } from "../needs"
import { mostAtOnce } from "../nights"
import { heldGuests, type Situation } from "../situation"
import { roomNamer } from "../words"
import { complain, type Line, remark } from "./cells"
import type { ReadGuest } from "./guests"
import { type ReadRoom, roomKey } from "./rooms"

/** What an import writes. The room of a guest is its `roomKey`. `sexes`: of those for whom the list had none. */
export type ImportWrites = {
  readonly rooms: ReadRoom[]
  readonly needs: EnteredNeed[]
  readonly guests: Guest[]
  readonly sexes: [participationId: string, sex: NonNullable<Guest["sex"]>][]
}
export type ImportPlan = { readonly rows: PreviewRow[]; readonly writes: ImportWrites }

/** The event as it stands. `hotel`: the name for rows that give none; "" where that cannot be told. */
export type ImportContext = {
  readonly lodging: Lodging
  readonly situation: Situation
  readonly participants: readonly Participant[]
  /** The ids of those who have leave from the whole event. */
  readonly away: ReadonlySet<string>
  readonly days: { readonly startsOn: string; readonly endsOn: string }
  readonly usual: Nights
  readonly hotel: string
  readonly resolutions: Readonly<Record<string, string>>
}

function rowOf(line: Line, status: RowStatus, more: Partial<PreviewRow> = {}): PreviewRow {
  const { sheet, row, block, part, problems } = line
  const texts = Object.entries(line.cells).map(([field, cell]) => [field, textOf(cell).trim().slice(0, 200)])
  const cells = Object.fromEntries(texts.filter(([, text]) => text !== ""))
  return {
    sheet,
    row,
    block,
    part,
    cells,
    problems,
    changes: [],
    status: hasErrors(problems) ? "error" : status,
    ...more,
  }
}

function roomsByKey({ lodging, situation }: ImportContext) {
  const names = new Map(lodging.hotels.map(({ id, name }) => [id, name]))
  return new Map(situation.rooms.map((room) => [roomKey(names.get(room.hotelId) ?? "", room.number), room]))
}

function hotelFor(line: Line, named: string, { hotel }: ImportContext): string {
  if (named === "" && hotel === "") complain(line, "hotel", "hotel_missing")
  return named || hotel
}

const differences = (pairs: Record<string, readonly [from: string | number, to: string | number]>): FieldChange[] =>
  Object.entries(pairs)
    .filter(([, [from, to]]) => from !== to)
    .map(([field, [from, to]]) => ({ field, from: String(from), to: String(to) }))

/** New rooms are added and known ones corrected. None is removed. */
export function planRooms(read: readonly { line: Line; room: ReadRoom | null }[], context: ImportContext): ImportPlan {
  const known = roomsByKey(context)
  const inRoom = groupedBy(context.lodging.stays, ({ roomId }) => roomId)
  const rooms: ReadRoom[] = []
  const rows = read.map(({ line, room: given }) => {
    if (!given) return rowOf(line, "skipped")
    const room = { ...given, hotel: hotelFor(line, given.hotel, context) }
    const old = known.get(roomKey(room.hotel, room.number))
    const guests = mostAtOnce(inRoom.get(old?.id ?? "") ?? [])
    if (guests > room.beds) complain(line, "beds", "beds_below_guests", { guests })
    const tick = (value: boolean): string => (value ? "✓" : "")
    const changes = old
      ? differences({
          floor: [old.floor, room.floor],
          beds: [old.beds, room.beds],
          stepFree: [tick(old.stepFree), tick(room.stepFree ?? old.stepFree)],
          price: [old.priceFen / 100, (room.priceFen ?? old.priceFen) / 100],
        })
      : []
    const row = rowOf(line, !old ? "create" : changes.length > 0 ? "update" : "unchanged", { changes })
    if (given.hotel === "" && room.hotel !== "") row.readAs = { hotel: room.hotel }
    if (row.status === "create" || row.status === "update") rooms.push(room)
    return row
  })
  return { rows, writes: { rooms, needs: [], guests: [], sexes: [] } }
}

/** The person of each row. Namesakes are told apart by delegation and sex, or by the user. */
function peopleOf(read: readonly ReadGuest[], { participants, resolutions, away }: ImportContext) {
  const byName = groupedBy(participants, ({ name }) => nameKey(name))
  const seen = new Map<string, number>()
  return read.map((guest) => {
    const { line, name, group, sex } = guest
    const narrowed = (people: Participant[], test: (person: Participant) => boolean): Participant[] =>
      people.some(test) ? people.filter(test) : people
    const inGroup = ({ groupName, unit }: Participant): boolean =>
      group !== "" && (groupName.includes(group) || unit === group)
    const possible = narrowed(narrowed(byName.get(nameKey(name)) ?? [], inGroup), (person) => person.sex === sex)
    const person = possible.length === 1 ? possible[0] : possible.find(({ id }) => id === resolutions[rowKey(line)])
    const earlier = seen.get(person?.id ?? "")
    if (name !== "" && !person) complain(line, "name", possible.length > 0 ? "which_of_list" : "not_on_list", { name })
    if (person && away.has(person.id)) complain(line, "name", "guest_on_leave", { name })
    if (earlier !== undefined) complain(line, "name", "guest_twice", { name, row: earlier })
    if (person?.sex && sex && person.sex !== sex) complain(line, "sex", "sex_differs", { name })
    if (person && !hasErrors(line.problems)) seen.set(person.id, line.row)
    const candidates = possible.map(({ id, groupName, unit }) => ({ id, label: `${name} ${groupName} ${unit}`.trim() }))
    return { guest, person, candidates: possible.length > 1 ? candidates : undefined }
  })
}

/** What a row asks for, with what is known of the person where it is silent. */
function wishOf(
  read: ReadGuest,
  person: Participant,
  context: ImportContext,
): { guest: Guest; need: EnteredNeed | null } {
  const { need: known } = context.situation.lodgers.get(person.id) ?? {}
  const entered = context.lodging.wishes.entered.find(({ participationId }) => participationId === person.id)
  const { arrivesOn, leavesOn } = read.nights ?? known ?? context.usual
  if (!read.nights && !known) remark(read.line, "arrives", "stay_assumed", { from: arrivesOn, to: leavesOn })
  if (!isNearEvent({ arrivesOn, leavesOn }, context.days))
    complain(read.line, "arrives", "outside_event", { day: arrivesOn })
  const single = read.single ?? known?.single ?? hasSingleByRule(person, context.lodging.wishes.rule)
  const stepFree = person.wheelchair || (read.stepFree ?? known?.stepFree ?? false)
  const guest = { id: person.id, sex: person.sex ?? read.sex, group: "", single, stepFree, arrivesOn, leavesOn }
  const isKnown =
    known?.arrivesOn === arrivesOn &&
    known.leavesOn === leavesOn &&
    known.single === single &&
    known.stepFree === stepFree
  const need = {
    participationId: person.id,
    arrivesOn,
    leavesOn,
    single: read.single ?? entered?.single ?? null,
    stepFree,
  }
  return { guest, need: isKnown ? null : need }
}

/**
 * A row enters its person's nights, and with a room lodges them there. A room that is not known is added, with as many beds as its
 * guests need. Rows are judged against the rooms as they will be, so that a file can exchange two people.
 */
export function planGuests(read: readonly ReadGuest[], context: ImportContext): ImportPlan {
  const known = roomsByKey(context)
  const keyOf = new Map([...known].map(([key, { id }]) => [id, key]))
  const nameOf = roomNamer(context.lodging)
  const rows = peopleOf(read, context).map(({ guest: row, person, candidates }) => {
    const wish = person && !hasErrors(row.line.problems) ? wishOf(row, person, context) : null
    const hotel = row.number === "" ? "" : hotelFor(row.line, row.hotel, context)
    return { row, person, candidates, wish, hotel, key: row.number === "" ? undefined : roomKey(hotel, row.number) }
  })
  const isGood = ({ row }: (typeof rows)[number]): boolean => !hasErrors(row.line.problems)
  let inRoom = new Map<string | undefined, Guest[]>()
  // Whoever is refused stays in their old room, which may refuse another.
  for (let again = true; again; ) {
    again = false
    const moving = rows.filter((entry) => entry.key && isGood(entry))
    const ids = new Set(moving.map(({ person }) => person?.id))
    const staying = heldGuests(context.situation).filter(({ id }) => !ids.has(id))
    inRoom = groupedBy(staying, ({ roomId }) => keyOf.get(roomId ?? ""))
    for (const { row, wish, key = "", person } of moving) {
      if (!wish) continue
      const room = known.get(key) ?? { id: key, hotelId: "", floor: "", beds: row.beds || MOST_BEDS, stepFree: true }
      const why = hindranceOf(wish.guest, room, inRoom.get(key) ?? [])
      if (why) complain(row.line, "room", "bed_refused", { why: why.cause, night: "night" in why ? why.night : "" })
      else inRoom.set(key, [...(inRoom.get(key) ?? []), wish.guest])
      if (why && context.situation.lodgers.get(person?.id ?? "")?.stay) again = true
    }
  }
  const writes: ImportWrites = { rooms: [], needs: [], guests: [], sexes: [] }
  const added = new Set<string>()
  const shown = rows.map((entry) => {
    const { row, person, candidates, wish, hotel, key } = entry
    if (!wish || !person || !isGood(entry)) return rowOf(row.line, "error", { candidates })
    const { stay, need } = context.situation.lodgers.get(person.id) ?? {}
    const moves = key !== undefined && key !== keyOf.get(stay?.roomId ?? "")
    if (key && !known.has(key) && !added.has(key)) {
      const beds = row.beds || Math.max(wish.guest.single ? 1 : 2, mostAtOnce(inRoom.get(key) ?? []))
      const stepFree = (inRoom.get(key) ?? []).some((guest) => guest.stepFree)
      writes.rooms.push({ hotel, floor: row.floor, number: row.number, beds, stepFree, priceFen: null })
      remark(row.line, "room", "hotel_room_added", { room: `${hotel} ${row.number}`, beds })
      added.add(key)
    }
    if (wish.need) writes.needs.push(wish.need)
    if (key) writes.guests.push({ ...wish.guest, roomId: key })
    if (!person.sex && row.sex) writes.sexes.push([person.id, row.sex])
    const changes = need
      ? differences({
          arrives: [need.arrivesOn, wish.guest.arrivesOn],
          leaves: [need.leavesOn, wish.guest.leavesOn],
          room: moves ? [nameOf(stay?.roomId), `${hotel} ${row.number}`] : ["", ""],
        })
      : []
    const isSame = !moves && !wish.need && (person.sex || !row.sex)
    return rowOf(row.line, isSame ? "unchanged" : need ? "update" : "create", { candidates, changes })
  })
  return { rows: shown, writes }
}

import { createHash } from "node:crypto"
import type { Fleet } from "@/lib/cars/cars/schema/fleet"
import { MOST_RIDERS } from "@/lib/cars/cars/schema/request"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { enumerated } from "@/lib/kernel/listed"
import { spansOf } from "@/lib/kernel/when/clock"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, instantOf, type Zone } from "@/lib/kernel/zoned"
import { type NamedPayer, THE_OFFICE } from "../../schema/money"
import type { PastTrip, RecordValues } from "../../schema/register"
import { MOST_PRICE_FEN } from "../price"
import { MOST_ODOMETER, MOST_TRIP_KM } from "../readings"
import { type KnownPlace, placesByName } from "./places"
import { type FileRow, KILOMETRES, type ListPlan, plainKey } from "./row"
import type { KnownPerson } from "./vehicles"

/** A trip that is in the register already, unless it was entered afterwards and cancelled. */
export type KnownTrip = Readonly<{
  ticket: string
  vehicleId: string
  day: string
  outKm: number | null
  inKm: number | null
  statedMetres: number | null
  outAt: Date | null
  originKeys: readonly string[]
}>

export type TripsSituation = Fleet &
  Readonly<{
    zone: Zone
    now: Date
    baseName: string | null
    places: readonly KnownPlace[]
    /** Those of the directory whom the file names. */
    persons: readonly KnownPerson[]
    payers: readonly NamedPayer[]
    trips: readonly KnownTrip[]
  }>

/** A row without a time begins then. */
const MORNING = 8 * 60
const THE_OFFICE_WORDS = /^(?:机关|机关经费|办公室|公务|公用|office|the office)$/i
const NOT_DRIVEN = /^(?:已?作废|已?取消|待出车|未出车|行驶中|void|cancelled|planned|under way)$/i

/** "崔毅、高远 何秀珍". A space inside a Chinese name of two characters, or in a Latin name, divides nothing. */
export const namesIn = (text: string): string[] =>
  text.split(/[、,，;；/+＋]|(?<=\p{Script=Han}{2})\s+(?=\p{Script=Han})/u).flatMap((name) => name.trim() || [])

/** Minutes after the midnight of the row's day. */
function timesOf(row: FileRow): { from: number; to: number } | undefined {
  const spanIn = (field: string, role: "day" | "clock") => {
    const value = row.text(field)
    const written = value === undefined ? null : row.when(row.record.cells[field], role)
    if (value === undefined || (role === "day" && !written?.spans.length)) return undefined
    if (written?.spans.length === 0 && (written.half || written.allDay))
      return { from: written.half === "afternoon" ? 14 * 60 : MORNING, to: null }
    const [span, other] = written ? spansOf(written.spans, { half: written.half, wholeDay: false }) : []
    return span && !other && !("problem" in span) ? span : row.fail(field, "time_unreadable", { value })
  }
  const out = spanIn("outAt", "clock") ?? spanIn("day", "day")
  const from = out?.from ?? MORNING
  const to = spanIn("inAt", "clock")?.from ?? out?.to ?? from
  if (to < from) row.warn("inAt", "next_day", { value: row.text("inAt") ?? "" })
  return row.failed ? undefined : { from, to: to < from ? to + DAY : to }
}

function measuresOf(row: FileRow): Omit<RecordValues, "outAt" | "inAt"> | undefined {
  const reading = (field: string): number | undefined => {
    const read = row.number(field, KILOMETRES, 0, MOST_ODOMETER)
    return read === undefined ? read : Math.floor(read)
  }
  const outKm = reading("outKm")
  const inKm = reading("inKm")
  const km = row.number("km", KILOMETRES, 0, MOST_TRIP_KM)
  const amounts = {
    statedFen: row.fen("fare", 10 * MOST_PRICE_FEN) ?? null,
    extraFen: row.fen("extra", MOST_PRICE_FEN) ?? 0,
  }
  if (row.failed) return undefined
  if (outKm === undefined || inKm === undefined) {
    if (km === undefined) return row.fail(null, "car_distance_missing")
    if (outKm !== undefined || inKm !== undefined) row.warn("km", "car_one_reading")
    return { ...amounts, outKm: null, inKm: null, statedMetres: Math.round(km * 1000) }
  }
  if (inKm < outKm) return row.fail("inKm", "car_in_lower", { outKm, inKm })
  if (inKm - outKm > MOST_TRIP_KM)
    return row.fail("inKm", "car_number_outside", { value: inKm - outKm, least: 0, most: MOST_TRIP_KM })
  if (km !== undefined && Math.abs(inKm - outKm - km) > 1) row.warn("km", "car_distance_differs", { km: inKm - outKm })
  return { ...amounts, outKm, inKm, statedMetres: null }
}

/** Riders whom the directory does not have, or has twice, stay as words. Among namesakes, one who has an account is meant. */
function partyOf(
  row: FileRow,
  { persons, payers }: TripsSituation,
): Pick<PastTrip, "riderIds" | "groupName" | "payer"> {
  const personNamed = (name: string): string | undefined => {
    const named = persons.filter((person) => plainKey(person.name) === plainKey(name))
    const [person, other] = named.length > 1 ? named.filter(({ id }) => payers.some((payer) => payer.id === id)) : named
    return other ? undefined : person?.id
  }
  const names = namesIn(row.text("riders") ?? "").slice(0, MOST_RIDERS)
  const guests = names.filter((name) => !personNamed(name))
  if (guests.length > 0) row.warn("riders", "car_riders_as_words", { names: { list: guests } })
  const groupName = enumerated(guests)
  if (groupName.length > 40) row.fail("riders", "text_too_long", { limit: 40 })
  const payer = row.read(
    "payer",
    (text): PastTrip["payer"] | null => {
      const personId = personNamed(text)
      if (personId) return { kind: "person", id: personId }
      const named = payers.find(
        ({ name, kind }) => kind !== "person" && name !== "" && plainKey(name) === plainKey(text),
      )
      return (
        named ?? (THE_OFFICE_WORDS.test(text) ? THE_OFFICE : /^(?:本人|个人|包干|乘车人)/.test(text) ? "riders" : null)
      )
    },
    "car_payer_unknown",
  )
  return {
    riderIds: [...new Set(names.flatMap((name) => personNamed(name) ?? []))],
    groupName,
    payer: payer ?? "riders",
  }
}

/** Of a route such as 机关—南坪镇—机关, the first place is the start, and the others but the way home are the destination. */
function endsOf(
  row: FileRow,
  places: ReadonlyMap<string, KnownPlace>,
  baseName: string | null,
): Pick<PastTrip, "from" | "to"> | undefined {
  const [first, ...further] =
    row
      .text("route")
      ?.split(/→|->|[—–－-]+|至(?=\S{2})/)
      .map((place) => place.trim())
      .filter(Boolean) ?? []
  const written =
    row.text("to", 60) ??
    (further.length > 0 ? enumerated([...new Set(further)].filter((place) => place !== first)) || first : first)
  if (written === undefined) return row.failed ? undefined : row.fail(null, "car_place_missing")
  const start = row.text("from", 60) ?? (further.length > 0 ? first : undefined) ?? baseName ?? written
  if (Math.max(written.length, start.length) > 60) return row.fail("route", "text_too_long", { limit: 60 })
  const nameOf = (name: string): string => places.get(plainKey(name))?.name ?? name
  return { from: nameOf(start), to: nameOf(written) }
}

function carOf(row: FileRow, { vehicles, drivers }: Fleet): Pick<PastTrip, "vehicleId" | "driverId"> | undefined {
  const written = [row.text("plate"), row.text("vehicle")].flatMap((text) => text ?? [])
  const [vehicle] = written.flatMap((text) =>
    vehicles.filter(({ name, plate }) => [name, plate, name + plate].map(plainKey).includes(plainKey(text))),
  )
  const driverId =
    row.read(
      "driver",
      (text) => drivers.find(({ name }) => plainKey(name) === plainKey(text))?.id ?? null,
      "car_driver_unknown",
    ) ?? null
  if (vehicle) return { vehicleId: vehicle.id, driverId }
  return written[0]
    ? row.fail(null, "car_vehicle_unknown", { value: written[0] })
    : row.fail(null, "car_vehicle_missing")
}

/** What tells a trip from the others of its vehicle and day: its first reading, or else its time and distance. */
const markOf = (trip: Pick<KnownTrip, "vehicleId" | "day" | "outKm" | "statedMetres" | "outAt">): string =>
  `${trip.vehicleId} ${trip.day} ${trip.outKm ?? `${Math.floor(Number(trip.outAt) / 60_000)} ${trip.statedMetres}`}`

/** A register of finished trips. A row that has been imported or recorded before is left as it is, also when it was corrected since. */
export function planTrips(rows: readonly FileRow[], situation: TripsSituation): ListPlan<PastTrip> {
  const { zone, now, trips } = situation
  const places = placesByName(situation.places)
  const tickets = new Set(trips.map(({ ticket, day }) => `${ticket} ${day}`))
  const imported = new Set(trips.flatMap(({ originKeys }) => originKeys))
  const recorded = new Map(
    trips
      .filter(({ originKeys, outKm }) => outKm !== null || originKeys.every((key) => key === ""))
      .map((trip) => [markOf(trip), trip]),
  )
  const firstRows = new Map<string, number[]>()
  const writes: PastTrip[] = []
  let lastDay: string | null = null
  const shown = rows.map((row) => {
    if (NOT_DRIVEN.test(row.text("state") ?? "")) return row.shown("skipped")
    const day = row.day("day", lastDay) ?? (row.failed ? undefined : row.fail("day", "car_day_missing"))
    lastDay = day ?? lastDay
    const ticket = row.text("ticket")
    if (ticket && tickets.has(`${ticket} ${day}`)) return row.shown("unchanged")
    if (day && day > dayOf(now, zone)) row.fail("day", "car_day_ahead")
    const car = carOf(row, situation)
    const party = partyOf(row, situation)
    const ends = endsOf(row, places, situation.baseName)
    const purpose = row.text("purpose", 100) ?? ""
    const measures = measuresOf(row)
    const times = timesOf(row)
    const instant = (minutes: number) =>
      day && instantOf(dayAfter(day, Math.floor(minutes / DAY)), clockText(minutes % DAY), zone)
    const outAt = times && instant(times.from)
    const inAt = times && instant(times.to)
    if (!day || !car || !ends || !measures || !outAt || !inAt)
      return row.failed ? row.shown("error") : (row.fail(null, "time_missing") ?? row.shown("error"))
    const mark = markOf({ ...car, ...measures, day, outAt })
    // Without readings, the same drive may really have been made twice in a day.
    const sameRows = firstRows.get(mark) ?? []
    if (sameRows[0] && measures.outKm !== null) row.fail(null, "car_row_twice", { row: sameRows[0] })
    if (row.failed) return row.shown("error")
    firstRows.set(mark, [...sameRows, row.record.row])
    const originKey = createHash("sha256").update(`${mark} ${sameRows.length}`).digest("hex").slice(0, 32)
    const twin = recorded.get(mark)
    if (twin && twin.inKm !== measures.inKm) row.warn("inKm", "car_recorded_otherwise", { km: twin.inKm ?? "—" })
    if (twin || imported.has(originKey)) return row.shown("unchanged")
    for (const name of [ends.from, ends.to].filter((place) => !places.has(plainKey(place)))) {
      places.set(plainKey(name), { name, otherNames: [], address: "", far: false, home: false })
      row.warn(null, "car_place_new", { name })
    }
    writes.push({ ...car, ...party, ...ends, day, purpose, originKey, record: { ...measures, outAt, inAt } })
    return row.shown("create")
  })
  return { rows: shown, writes }
}

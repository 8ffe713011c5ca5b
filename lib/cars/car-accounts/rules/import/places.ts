import { enumerated } from "@/lib/kernel/listed"
import { minutesIn } from "@/lib/kernel/when/length"
import { changesTo, type FileRow, given, KILOMETRES, type ListPlan, numberIn, plainKey } from "./row"

export type KnownPlace = Readonly<{
  name: string
  otherNames: readonly string[]
  address: string
  far: boolean
  home: boolean
}>
export type PlacesSituation = Readonly<{
  places: readonly (KnownPlace & { readonly id: string })[]
  distances: readonly Readonly<{ fromId: string; toId: string; minutes: number; metres: number }>[]
  baseName: string | null
}>
/** Places are named, because a row may lead from one that an earlier row makes. */
export type PlaceWrite = Readonly<{
  place: KnownPlace
  drive: Readonly<{ from: string; minutes: number; kilometres: number }> | null
}>

const BLANK = { otherNames: [], address: "", far: false, home: false }
const pairKey = (a: string, b: string): string => [a, b].sort().join("\n")

/** Places by each of their names. */
export const placesByName = (places: readonly KnownPlace[]): Map<string, KnownPlace> =>
  new Map(places.flatMap((place) => [...place.otherNames, place.name].map((name) => [plainKey(name), place])))

function driveOf(row: FileRow): { minutes: number; kilometres: number } | undefined {
  const readMinutes = (text: string): number | null =>
    [numberIn(text, /^(?:分钟?|min)$/i) ?? minutesIn(text)].find(
      (minutes) => minutes !== null && Number.isInteger(minutes) && minutes >= 0 && minutes <= 1440,
    ) ?? null
  const minutes = row.read("minutes", readMinutes, "car_minutes_unreadable")
  const kilometres = row.number("km", KILOMETRES, 0, 3000)
  if (row.failed || (!minutes && !kilometres)) return undefined
  if (!minutes || kilometres === undefined) return row.fail(minutes ? "km" : "minutes", "car_drive_half")
  return { minutes, kilometres: Math.round(kilometres * 1000) / 1000 }
}

/** A list of places, each with its drive from the base or from another place. */
export function planPlaces(
  rows: readonly FileRow[],
  { places, distances, baseName }: PlacesSituation,
): ListPlan<PlaceWrite> {
  const known = placesByName(places)
  const names = new Map(places.map(({ id, name }) => [id, name]))
  const drives = new Map(
    distances.map(({ fromId, toId, minutes, metres }) => [
      pairKey(names.get(fromId) ?? "", names.get(toId) ?? ""),
      { minutes, km: metres / 1000 },
    ]),
  )
  const firstRows = new Map<string, number>()
  const writes: PlaceWrite[] = []
  const shown = rows.map((row) => {
    const name = row.text("place", 60) ?? (row.failed ? undefined : row.fail("place", "car_place_missing"))
    const before = known.get(plainKey(name ?? ""))
    const written =
      row
        .text("otherNames")
        ?.split(/[、,，;；/]/)
        .flatMap((other) => other.trim() || []) ?? []
    const otherNames = [...new Set([...(before?.otherNames ?? []), ...written])].filter(
      (other) => other !== (before?.name ?? name),
    )
    const owner = written
      .map((other) => known.get(plainKey(other)))
      .find((place) => place && place.name !== before?.name)
    if (owner) row.fail("otherNames", "car_name_of_other", { name: owner.name })
    if (otherNames.length > 10 || otherNames.some(({ length }) => length > 60))
      row.fail("otherNames", "text_too_long", { limit: 60 })
    const values = given({ address: row.text("address"), far: row.yes("far"), home: row.yes("home") })
    const start = row.text("from", 60)
    const from = start === undefined ? baseName : (known.get(plainKey(start))?.name ?? start)
    const drive = driveOf(row)
    if (drive && from === null) row.fail(null, "car_base_missing")
    if (name === undefined || row.failed) return row.shown("error")
    const place = { ...(before ?? { ...BLANK, name }), ...values, otherNames }
    if (drive && from === place.name) row.fail("from", "car_drive_to_itself")
    const pair = pairKey(place.name, from ?? "")
    const first = firstRows.get(pair)
    const driveChanges = drive
      ? changesTo(drives.get(pair) ?? {}, { minutes: drive.minutes, km: drive.kilometres })
      : []
    if (first && driveChanges.length > 0) row.fail(null, "car_row_twice", { row: first })
    if (row.failed) return row.shown("error")
    const texts = ({ address, far, home, otherNames: others }: KnownPlace) => ({
      address,
      far,
      home,
      otherNames: enumerated(others),
    })
    const changes = before ? [...changesTo(texts(before), texts(place)), ...driveChanges] : []
    if (drive && from !== null) {
      firstRows.set(pair, row.record.row)
      drives.set(pair, { minutes: drive.minutes, km: drive.kilometres })
      if (!known.has(plainKey(from))) known.set(plainKey(from), { ...BLANK, name: from })
    }
    for (const [key, named] of placesByName([place])) known.set(key, named)
    if (before && changes.length === 0) return row.shown("unchanged")
    writes.push({ place, drive: drive && from !== null ? { ...drive, from } : null })
    return row.shown(before ? "update" : "create", changes)
  })
  return { rows: shown, writes }
}

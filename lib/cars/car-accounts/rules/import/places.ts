import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Judged } from "@/lib/core/imports/rules/judge"
import { updateKept } from "@/lib/core/imports/rules/kept"
import { tick } from "@/lib/core/imports/rules/kinds/choice"
import { kilometres, minutes } from "@/lib/core/imports/rules/kinds/numbers"
import { label, words } from "@/lib/core/imports/rules/kinds/text"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Columns, Kind, List, ValuesOf } from "@/lib/core/imports/schema/list"
import { type Doubt, TYPED } from "@/lib/core/imports/schema/preview"
import { enumerated } from "@/lib/kernel/listed"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { asBase, changesTo, FROM_HEADINGS, given, isOwnOffice, OF_CARS, plainKey } from "./common"

/** A drive is stored for one way, so what a heading or a cell calls 往返 is halved. */
const oneWay = (kind: Kind<number>): Kind<number> => ({
  holds: `${kind.holds}; half of it for 往返`,
  read(at) {
    const remark = /小时/.test(at.heading) ? "小时" : at.remark
    const read = kind.read({ ...at, remark, text: at.text.replace(/[（(]?(?:往返|来回|单程)[）)]?/u, "") })
    const isBoth = /往返|来回|双程|round trip/i.test(at.heading + at.text) && !/单程/.test(at.text)
    if (read === undefined || !isBoth) return read
    const doubt = {
      key: `car_round_trip:${at.field}`,
      code: "car_round_trip",
      data: { heading: at.heading },
      lasting: [],
    }
    if (at.ask({ ...doubt, options: plainOptions("yes", "no"), assumed: "yes" }) === "no") return read
    at.show(String(read / 2))
    return read / 2
  },
})
const eitherWay = (headings: string): string =>
  ["", "单程", "往返", "来回"].flatMap((way) => headings.split("|").map((heading) => way + heading)).join("|")

const columns = {
  place: {
    headings: "地点|地点名称|目的地|到达地|终点|名称|地名|乡镇|乡镇名称|Place",
    kind: words(60),
    needed: true,
  },
  otherNames: { headings: "别名|简称|其他名称|Other names", kind: label(200) },
  address: { headings: "地址|详细地址|具体地址|Address|住址", kind: label(200) },
  far: { headings: "辖区外|是否辖区外|长途|县外|市外|Outside the district", kind: tick() },
  home: { headings: "住址|Home", kind: { ...tick(), fits: (text: string) => yesOrNo(text) !== null } },
  from: { headings: FROM_HEADINGS, kind: words(60), above: true },
  minutes: {
    headings: `${eitherWay("车程|时间|行驶时间|行车时间|用时|耗时|时长|分钟|小时")}|所需时间|预计用时|Minutes`,
    kind: oneWay(minutes(0, 1440)),
  },
  km: {
    headings: `${eitherWay("里程|里程数|距离|路程|公里数|公里")}|Distance|Kilometres`,
    kind: oneWay(kilometres(0, 3000)),
  },
} as const satisfies Columns<unknown>

/** Places, each with its drive from the base or from another place. */
export const PLACES: List<unknown, typeof columns> = {
  ...OF_CARS,
  name: "places",
  columns,
  main: "place",
  leaving: /撤销|撤并|并入|停用|作废/u,
  isGone: (text) => /^已?(?:撤销|撤并|取消|停用|作废)(?:$|[，,。；;（(])/u.test(text),
}

type Row = ImportRow<ValuesOf<typeof columns>>
type NamedPlace = Readonly<{ name: string; otherNames: readonly string[] }>
type KnownPlace = NamedPlace & Readonly<{ address: string; far: boolean; home: boolean; keptColumns: KeptColumns }>
type Drive = Readonly<{ minutes: number; km: number }>
type PlacesSituation = Readonly<{
  places: readonly (KnownPlace & { readonly id: string })[]
  distances: readonly Readonly<{ fromId: string; toId: string; minutes: number; metres: number }>[]
  baseName: string | null
}>
/** Places are named, because a row may lead from one that an earlier row makes. `base`: the place that becomes the base. */
export type PlaceWrite = Readonly<{
  place: KnownPlace
  drive: (Drive & { readonly from: string }) | null
  base?: string
}>

const BLANK = { otherNames: [], address: "", far: false, home: false, keptColumns: [] }
const pairKey = (a: string, b: string): string => [a, b].sort().join("\n")

/** Places by each of their names. */
export const placesByName = <Place extends NamedPlace>(places: readonly Place[]): Map<string, Place> =>
  new Map(places.flatMap((place) => [...place.otherNames, place.name].map((name) => [plainKey(name), place])))

const SPEED: Doubt = {
  key: "car_speed",
  code: "car_speed",
  options: ["30", "40", "50", "60", "80"].map((id) => ({ id, label: `${id} km/h` })),
}

/** A drive has minutes and kilometres. What the file has no column for stays as it is stored, or is worked out from a speed. */
function driveOf(row: Row, stored: Drive | undefined): Drive | undefined {
  const { minutes: time, km } = row.values
  if (row.isStopped || (!time && !km)) return undefined
  const rounded = (exact: number, distance: number): Drive => ({
    minutes: Math.min(1440, Math.max(1, Math.round(exact))),
    km: Math.round(distance * 1000) / 1000,
  })
  if (time && km !== undefined) return rounded(time, km)
  const lacking = time ? "km" : "minutes"
  if (row.hasColumn(lacking)) return row.note(lacking, "car_drive_half", "error")
  if (stored) return rounded(time ?? stored.minutes, km ?? stored.km)
  const speed = Number(row.ask(lacking, SPEED))
  if (!speed) return undefined
  const drive = rounded(time ?? ((km ?? 0) / speed) * 60, km ?? Math.round(((time ?? 0) / 60) * speed))
  row.show(lacking, [String(drive[lacking])])
  return drive
}

function otherNamesOf(row: Row, name: string, known: ReadonlyMap<string, KnownPlace>): string[] {
  const written = (row.values.otherNames ?? "").split(/[、,，;；/]/).flatMap((other) => other.trim() || [])
  const all = [...new Set([...(known.get(plainKey(name))?.otherNames ?? []), ...written])].filter(
    (other) => other !== name,
  )
  const owner = written.map((other) => known.get(plainKey(other))).find((place) => place && place.name !== name)
  if (owner) row.note("otherNames", "car_name_of_other", "error", { name: owner.name })
  if (all.length > 10 || all.some(({ length }) => length > 60))
    row.note("otherNames", "too_long", "error", { limit: 60 })
  return all
}

const BASE: Doubt = { key: "car_base_name", code: "car_base_name", options: [], typed: true }

/** In an office without a base, the drives that name no start wait until the user has named it. */
function askBase(rows: readonly Row[], known: ReadonlyMap<string, KnownPlace>): string | null {
  const lacking = rows.filter(({ values }) => values.from === undefined && (values.minutes || values.km))
  const [answer] = lacking.map((row) => row.ask("from", BASE))
  if (answer === undefined) return null
  const name = answer.slice(TYPED.length).trim()
  if (name !== "" && name.length <= 60) return known.get(plainKey(name))?.name ?? name
  for (const row of lacking) row.note("from", name ? "too_long" : "cell_needed", "error", { limit: 60 })
  return null
}

/** Settles a list of places. A place is known by any of its names. */
export function planPlaces(
  rows: readonly Row[],
  { places, distances, baseName: storedBase }: PlacesSituation,
): Judged<PlaceWrite[]> {
  const known = placesByName<KnownPlace>(places)
  const baseName = storedBase ?? askBase(rows, known)
  const names = new Map(places.map(({ id, name }) => [id, name]))
  const drives = new Map<string, Drive>(
    distances.map(({ fromId, toId, minutes: time, metres }) => [
      pairKey(names.get(fromId) ?? "", names.get(toId) ?? ""),
      { minutes: time, km: metres / 1000 },
    ]),
  )
  const firstRows = new Map<string, number>()
  const writes: PlaceWrite[] = []
  for (const row of rows) {
    const { address, far, home } = row.values
    const [written, start] = (["place", "from"] as const).map((field) => {
      const name = row.values[field]
      const isBase = name && baseName && name !== baseName && isOwnOffice(name) && !known.has(plainKey(name))
      return isBase ? asBase(row, field, name, baseName) : name
    })
    if (written === undefined) continue
    const before = known.get(plainKey(written))
    const old = before ?? { ...BLANK, name: written }
    const otherNames = otherNamesOf(row, old.name, known)
    const from = start === undefined ? baseName : (known.get(plainKey(start))?.name ?? start)
    const pair = pairKey(old.name, from ?? "")
    const drive = driveOf(row, drives.get(pair))
    const driveChanges = changesTo(drives.get(pair) ?? {}, drive ?? {})
    const first = firstRows.get(pair)
    if (drive && from === old.name) row.note("from", "car_drive_to_itself", "error")
    if (first && driveChanges.length > 0) row.note(null, "car_row_twice", "error", { row: first })
    if (row.isStopped) continue
    const own = updateKept(old.keptColumns, row.kept)
    const place = { ...old, ...given({ address, far, home }), otherNames, keptColumns: own.kept }
    const changes = changesTo(
      { address: old.address, far: old.far, home: old.home, otherNames: enumerated(old.otherNames) },
      { address, far, home, otherNames: enumerated(otherNames) },
    ).concat(driveChanges, own.changes)
    if (drive && from !== null) {
      firstRows.set(pair, row.number)
      drives.set(pair, drive)
      if (!known.has(plainKey(from))) known.set(plainKey(from), { ...BLANK, name: from })
    }
    for (const [key, named] of placesByName([place])) known.set(key, named)
    const base = storedBase === null && drive && from !== null && from === baseName ? from : undefined
    if (!before || changes.length > 0)
      writes.push({ place, drive: drive && from !== null ? { ...drive, from } : null, ...(base && { base }) })
    row.settle(!before ? "create" : changes.length > 0 ? "update" : "unchanged", before ? changes : [])
  }
  return { writes, notes: [] }
}

import { enumerated } from "@/lib/kernel/listed"
import { asBase, isOwnOffice, plainKey } from "./common"
import { placesByName } from "./places"
import type { TripRow } from "./trips-list"

type Places = Readonly<{ places: Parameters<typeof placesByName>[0]; baseName: string | null }>

/** The export parts its stops by arrows between spaces, so a dash or 至 there belongs to a name. */
const stopsIn = (route = ""): string[] =>
  route.split(route.includes(" → ") ? "→" : /→|->|[—–－-]+|至(?=\S{2})/).flatMap((place) => place.trim() || [])

/** Reads where the trips of one file begin and lead. */
export class RouteReader {
  readonly #places: ReturnType<typeof placesByName>
  readonly #baseName: string | null
  /** The places at which routes begin and end, and to which no trip leads. */
  readonly #homes: ReadonlySet<string>

  constructor(rows: readonly TripRow[], { places, baseName }: Places) {
    this.#places = placesByName(places)
    this.#baseName = baseName
    const routes = rows.map(({ values }) => stopsIn(values.route).map(plainKey))
    const goals = new Set([
      ...routes.flatMap((stops) => stops.slice(1, -1)),
      ...rows.map(({ values }) => plainKey(values.to ?? "")),
    ])
    const rounds = routes.filter((stops) => stops.length > 2 && stops[0] === stops.at(-1))
    this.#homes = new Set(rounds.flatMap((stops) => stops.slice(0, 1)).filter((key) => !goals.has(key)))
  }

  /** The name of the place that a row means. */
  #meant(row: TripRow, name: string): string {
    const key = plainKey(name)
    const known = this.#places.get(key)?.name
    const base = this.#baseName
    if (known || base === null || name === base) return known ?? name
    return isOwnOffice(name) || this.#homes.has(key) ? asBase(row, "route", name, base) : name
  }

  /** Of a route such as 机关—南坪镇—机关, the first place is the start, and the others but the way home are the destination. */
  written(row: TripRow): { from?: string; to?: string } {
    const { route, from, to } = row.values
    const names = stopsIn(route)
    const meant = new Map([...new Set([...names, from, to])].map((name) => [name, name && this.#meant(row, name)]))
    const [first, ...further] = names.flatMap((name) => meant.get(name) ?? [])
    return {
      from: meant.get(from) ?? (further.length > 0 ? first : undefined),
      to: meant.get(to) ?? (enumerated([...new Set(further)].filter((place) => place !== first)) || first),
    }
  }

  /** Start and destination. A row that names no start begins at the base. */
  endsOf(row: TripRow): string[] {
    const { from: start, to } = this.written(row)
    if (to === undefined) return row.isStopped ? [] : (row.note("to", "cell_needed", "error") ?? [])
    const from = start ?? this.#baseName ?? to
    if (Math.max(to.length, from.length) > 60) row.note("route", "too_long", "error", { limit: 60 })
    return [from, to]
  }
}

import { MOST_ODOMETER } from "@/lib/cars/cars/schema/fleet"
import type { Refusal } from "@/lib/kernel/outcome"

/** The longest trip, in kilometres. */
export const MOST_TRIP_KM = 5000
/** So many kilometres may lie between two trips, or between plan and trip, without a question: fuel, washing, a detour. */
const SLACK_KM = 20
/** A trip without a planned distance is queried beyond this. */
const UNUSUAL_KM = 1000

export type Readings = { readonly outKm: number | null; readonly inKm: number | null }
/** `lastKm`: the vehicle's reading before this trip. `plannedMetres` is 0 when nothing was planned. */
export type ReadingsInRow = Readings & { readonly lastKm: number | null; readonly plannedMetres: number }

/** Null while the car is out. */
export const drivenMetres = ({
  outKm,
  inKm,
  statedMetres,
}: Readings & { statedMetres: number | null }): number | null =>
  outKm !== null && inKm !== null ? (inKm - outKm) * 1000 : statedMetres

/** A reading as people type it: "48,213", "４８２１３ 公里". Tenths are dropped, as an odometer drops them. */
export function odometerOf(typed: string): number | null {
  const [, whole] =
    /^(\d{1,3}(?:[, ]\d{3})+|\d+)(?:\.\d)? ?(?:km|公里|千米)?$/i.exec(typed.normalize("NFKC").trim()) ?? []
  const km = whole === undefined ? null : Number(whole.replace(/[, ]/g, ""))
  return km !== null && km <= MOST_ODOMETER ? km : null
}

/** Why two readings cannot be those of one trip; null when they can. */
export function impossibleReadings({ outKm, inKm }: Readings): Refusal | null {
  if (inKm === null) return null
  if (outKm === null) return { code: "reading_out_missing", input: "outKm" }
  if (inKm < outKm) return { code: "reading_in_lower", input: "inKm", outKm, inKm }
  if (inKm - outKm > MOST_TRIP_KM)
    return { code: "reading_too_far", input: "inKm", km: inKm - outKm, most: MOST_TRIP_KM }
  return null
}

/** What is odd about readings that are possible. Each is worded like a refusal, and names the reading in `input`. */
export function doubtsAbout({ outKm, inKm, lastKm, plannedMetres }: ReadingsInRow): Refusal[] {
  if (outKm === null) return []
  const doubts: Refusal[] = []
  if (lastKm !== null && outKm < lastKm) doubts.push({ code: "reading_lower", input: "outKm", outKm, lastKm })
  if (lastKm !== null && outKm > lastKm + SLACK_KM)
    doubts.push({ code: "reading_gap", input: "outKm", outKm, lastKm, km: outKm - lastKm })
  if (inKm === null) return doubts
  const km = inKm - outKm
  const planned = Math.round(plannedMetres / 1000)
  if (planned === 0 && km > UNUSUAL_KM) doubts.push({ code: "reading_unusual", input: "inKm", km })
  if (planned > 0 && (km > planned * 1.5 + SLACK_KM || km < planned / 2 - SLACK_KM / 2))
    doubts.push({ code: "reading_off_plan", input: "inKm", km, planned })
  return doubts
}

/** Names the readings that an answer explains. When one of them changes, the question is open again. */
export const readingsKey = ({ lastKm, outKm, inKm }: ReadingsInRow): string => `${lastKm} ${outKm} ${inKm}`

/** The doubts that nobody has answered. An answer that was given while the car was out still explains its first reading. */
export function openDoubts(row: ReadingsInRow & { readonly answeredFor: string }): Refusal[] {
  if (row.answeredFor === readingsKey(row)) return []
  const outAnswered = row.answeredFor.startsWith(`${row.lastKm} ${row.outKm} `)
  return doubtsAbout(row).filter(({ input }) => !(outAnswered && input === "outKm"))
}

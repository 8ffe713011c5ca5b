import { fingerprint } from "@/lib/kernel/fingerprint"
import type { PlaceRow } from "../schema/place"

/** `expected` is `named` + `unnamed` + `leave`. Once the meeting is over, it is also `present` + `absent` + `leave`. */
export type PlaceCounts = Record<
  "expected" | "named" | "unnamed" | "leave" | "substitutes" | "present" | "absent" | "coming" | "silent" | "requests",
  number
>

/** True for a place whose unit has neither named somebody nor been granted leave. */
export const owesName = ({ name, state }: Pick<PlaceRow, "name" | "state">): boolean => name === "" && state !== "leave"

export const hasSubstitute = ({ inPlaceOf, state }: PlaceRow): boolean => inPlaceOf !== "" && state !== "leave"

/** How somebody who is invited by name has replied. Null before they are asked, and where the place has another state or a request. */
export const replyOf = ({ state, request, hasAccepted }: PlaceRow): "coming" | "silent" | null =>
  state !== "named" || request || hasAccepted === undefined ? null : hasAccepted ? "coming" : "silent"

/** The figures of every screen and paper. A place that was never named is still expected. */
export function countPlaces(rows: readonly PlaceRow[]): PlaceCounts {
  const count = (fits: (row: PlaceRow) => boolean): number => rows.filter(fits).length
  const leave = count(({ state }) => state === "leave")
  const unnamed = count(owesName)
  return {
    expected: rows.length,
    named: rows.length - leave - unnamed,
    unnamed,
    leave,
    substitutes: count(hasSubstitute),
    present: count(({ state }) => state === "present"),
    absent: count(({ state }) => state === "absent"),
    coming: count((row) => replyOf(row) === "coming"),
    silent: count((row) => replyOf(row) === "silent"),
    requests: count(({ request }) => request !== null),
  }
}

/** Changes when somebody else is invited, but not when a unit names its people. */
export const placesKey = (invited: readonly { forUnit: string; askedFor: string; name: string }[]): string =>
  fingerprint(
    invited
      .map(({ forUnit, askedFor, name }) => (forUnit ? `${forUnit} ${askedFor}` : name))
      .sort()
      .join("\n"),
  )

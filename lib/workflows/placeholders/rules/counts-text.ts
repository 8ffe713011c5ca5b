import type { Translator } from "next-intl"
import type { PlaceRow } from "../schema/place"
import { countPlaces } from "./count-places"

/** 应到 40 人：已报 31，请假 1，未报 8. After the first check-in it counts those who came. */
export function countsText(rows: readonly PlaceRow[], t: Translator<"unitTable">): string {
  const counts = countPlaces(rows)
  if (counts.present > 0) return t("counts.onTheDay", counts)
  if (rows.some(({ isUnitPlace }) => isUnitPlace)) return t("counts.before", counts)
  return t(rows.some(({ hasAccepted }) => hasAccepted !== undefined) ? "counts.replies" : "counts.byName", counts)
}

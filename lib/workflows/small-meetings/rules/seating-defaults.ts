import { seatingSettings } from "@/lib/seating/schema"

/** In rows, too, people sit by rank: from the front, and from the middle outwards. */
export const BY_RANK = seatingSettings.parse({
  deputyLayout: "rows",
  insideOrder: "centreLeft",
  zoneOrder: "centreLeft",
  gapRows: 0,
})

/** Up to so many people the chart is on A4 like the rest, so that the file goes through one printer in one run. */
export const MOST_ON_A4 = 80

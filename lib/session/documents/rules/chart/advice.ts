import { type Assembly, traitsOf } from "@/lib/core/events/rules/assembly"
import { type DocumentInput, PAPER_SIZES, type PaperSize, TILINGS } from "../../schema"
import { isSetAsLatin } from "../fit"
import { type Paper, peopleById } from "../paper"
import { type ChartChoice, type DrawnHall, drawnHall } from "./drawn"
import { type NameSizes, nameSet, nameSizes, SMALLEST_LATIN } from "./names"
import { type ChartScale, chartScale, nameArea, READABLE } from "./scale"
import { legendTexts, namesOn, seatSizes, unitSeatTexts } from "./seat-chart"
import { textSizes } from "./unit-seats"

/** One way to print a chart: the number of sheets, and the size of the names in points. */
type ChartWay = {
  size: DocumentInput["size"]
  tiles: DocumentInput["tiles"]
  /** The size of the usual names, and of the smallest one. */
  points: number
  least: number
  sheets: number
  readable: boolean
}

/** Whether all names are readable; if not, `better` is the first way in which they are. */
export type ChartAdvice = ChartWay & { better: ChartWay | null }

/** The sizes of paper that are offered for a chart. A congress's office glues sheets instead of going to a print shop. */
export const chartSizes = (assembly?: Assembly): readonly PaperSize[] =>
  traitsOf(assembly).followsCongressRules ? ["a3", "a4"] : ["a3", "a4", "a2", "a1"]

const stepsAboveA3 = ({ size }: ChartWay): number => Math.max(0, PAPER_SIZES.indexOf(size) - PAPER_SIZES.indexOf("a3"))
const round = (points: number): number => Math.floor(points * 10) / 10

function sizesWithUnits(paper: Paper, drawn: DrawnHall, scale: ChartScale): NameSizes {
  const sizes = [...unitSeatTexts(paper, drawn, scale).values()].flatMap(textSizes)
  return { usual: Math.max(...sizes), least: Math.min(...sizes) }
}

function waysOf(paper: Paper, drawn: DrawnHall): ChartWay[] {
  const legend = legendTexts(paper, drawn)
  const names = namesOn(paper, drawn)
  const people = peopleById(paper)
  const latinNames = [...drawn.taken.values()]
    .map((id) => people.get(id)?.name ?? "")
    .filter((name) => !drawn.byUnit && isSetAsLatin(name, paper.assembly))
  const latin = nameSet(latinNames, paper.assembly)
  return chartSizes(paper.assembly).flatMap((size) =>
    TILINGS.map((tiles) => {
      const scale = chartScale(drawn.geometry, size, tiles, legend, drawn.byUnit)
      const areas = [...seatSizes(drawn, scale).values()].map(nameArea)
      const { usual, least } =
        drawn.byUnit && drawn.taken.size > 0 ? sizesWithUnits(paper, drawn, scale) : nameSizes(names, areas)
      const readable = least >= READABLE && (latin.length === 0 || nameSizes(latin, areas).least >= SMALLEST_LATIN)
      return { size, tiles, points: round(usual), least: round(least), sheets: scale.columns * scale.rows, readable }
    }),
  )
}

/**
 * All ways to print a chart (each size of paper, on one page or on several sheets to be glued). When names would be too small to
 * read, recommends the smallest single sheet, or the fewest sheets of the same size that are sufficient. Empty when there is no such
 * chart.
 */
export function chartWays(
  paper: Paper,
  meetingId: string,
  choice: Pick<ChartChoice, "view" | "section">,
): ChartAdvice[] {
  const drawn = drawnHall(paper, meetingId, { size: "a3", tiles: "1x1", ...choice })
  if (!drawn || drawn.geometry.seats.length === 0) return []
  const ways = waysOf(paper, drawn)
  const betterThan = ({ size }: ChartWay): ChartWay | null =>
    ways
      .filter((way) => way.readable && (way.size === size || (way.size !== "a4" && way.tiles === "1x1")))
      .sort((a, b) => a.sheets - b.sheets || stepsAboveA3(a) - stepsAboveA3(b) || b.points - a.points)[0] ?? null
  return ways.map((way) => ({ ...way, better: way.readable ? null : betterThan(way) }))
}

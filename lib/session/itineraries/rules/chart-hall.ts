import { isSame } from "@/lib/kernel/same"
import type { PlanSnapshot } from "../schema"

type Chart = Pick<PlanSnapshot["seating"][number], "hallId" | "layout">

/** The hall as it is set up for a chart of this plan: with the session's own layout, if it has one. */
export function hallOfChart(
  { halls }: Pick<PlanSnapshot, "halls">,
  chart: Chart | null | undefined,
): PlanSnapshot["halls"][number] | undefined {
  const hall = halls.find(({ id }) => id === chart?.hallId)
  return hall && chart?.layout ? { ...hall, description: chart.layout } : hall
}

/** A published chart that goes into the next plan keeps its drawing, as a layout of its own if the room's has changed since. */
export function publishedLayout(
  chart: Chart,
  next: Pick<PlanSnapshot, "halls">,
  published: Pick<PlanSnapshot, "halls">,
): Pick<Chart, "layout"> {
  const was = hallOfChart(published, chart)?.description
  const is = hallOfChart(next, chart)?.description
  return was && is && !isSame(was, is) ? { layout: was } : {}
}

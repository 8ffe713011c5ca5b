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

import loadHighs from "highs"
import { findConflict, hasHolder, isLive, openPlaces } from "@/lib/session/shifts/rules/conflicts"
import type { RotaFacts } from "@/lib/session/shifts/schema"

/** Filling as an integer programme: a shift gets at most its open places, and a helper at most one shift at any time. */
function programmeOf(facts: RotaFacts, now: number): string {
  const shifts = facts.shifts.filter((shift) => isLive(shift, now) && openPlaces(shift) > 0)
  const pairs = shifts.flatMap((shift, s) =>
    facts.helperIds
      .map((id, h) => ({ shift, id, x: `x${s}_${h}` }))
      .filter(({ id }) => !hasHolder(shift, id) && !findConflict(facts, id, shift)),
  )
  const atMost = (some: typeof pairs, limit: number): string[] =>
    some.length > limit ? [`${some.map(({ x }) => x).join(" + ")} <= ${limit}`] : []
  const starts = [...new Set(shifts.map(({ from }) => from))]
  const rows = [
    ...shifts.flatMap((shift) =>
      atMost(
        pairs.filter((pair) => pair.shift === shift),
        openPlaces(shift),
      ),
    ),
    ...facts.helperIds.flatMap((id) => {
      const own = pairs.filter((pair) => pair.id === id)
      return starts.flatMap((start) =>
        atMost(
          own.filter(({ shift }) => shift.from <= start && start < shift.to),
          1,
        ),
      )
    }),
  ]
  const all = pairs.map(({ x }) => x)
  return ["Maximize", all.join(" + "), "Subject To", ...new Set(rows), "Binary", ...all, "End"].join("\n")
}

/** Gives the most places that can be filled, as HiGHS proves it, and throws when it proves nothing. */
export async function fillProver(): Promise<(facts: RotaFacts, now: number) => number> {
  const highs = await loadHighs()
  return (facts, now) => {
    const { Status, ObjectiveValue } = highs.solve(programmeOf(facts, now), { mip_rel_gap: 0 })
    if (Status !== "Optimal") throw new Error(`HiGHS ended with ${Status}`)
    return Math.round(ObjectiveValue)
  }
}

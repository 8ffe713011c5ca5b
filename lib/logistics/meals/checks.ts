import { type DetailHit, detailChecks, hitForAll, type NowPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { overlaps } from "@/lib/kernel/interval"
import type { StageFacts } from "@/lib/seating/checks"
import type { MealPart } from "./facts"
import { orderState, ordersDue, servingsOf } from "./rules/orders"
import type { CountedSitting } from "./schema"

type Part = MealPart & PlanPart & NowPart & { readonly stages: readonly StageFacts[] }

const place = { mendedAt: "meals" } as const
const coming = ({ meals, now }: Part): CountedSitting[] =>
  meals.sittings.filter(({ from, cancelled }) => from > now && !cancelled)
const hitAt = ({ id, name, from, planned }: CountedSitting): DetailHit => ({
  values: { sitting: name, time: { dayAndTime: from }, total: planned.total },
  subject: id,
})
const due =
  (state: string) =>
  ({ meals, now }: Part): DetailHit[] =>
    ordersDue(meals.sittings, now)
      .filter((sitting) => orderState(sitting) === state)
      .map(hitAt)

export const mealChecks = detailChecks<Part>("meals", ["meals", "plan", "now", "stages"], {
  meal_not_ordered: { ...place, severity: "blocksGate", find: due("open") },
  meal_order_changed: { ...place, severity: "warning", find: due("changed") },
  meal_without_tables: {
    ...place,
    severity: "warning",
    find: (part) =>
      coming(part)
        .filter(({ style, meetingId }) => style === "tables" && meetingId !== null)
        .filter(({ meetingId }) => !part.stages.some((stage) => stage.meetingId === meetingId && stage.seated))
        .map(hitAt),
  },
  meal_counted_twice: {
    ...place,
    severity: "warning",
    find: (part) =>
      coming(part).flatMap((sitting, at, all) =>
        all
          .slice(at + 1)
          .filter((other) => overlaps(other, sitting))
          .flatMap((other) => {
            const twice = [...servingsOf(sitting.diners).keys()].filter((id) => servingsOf(other.diners).has(id))
            const names = twice.map((id) => listedAs(part.plan.participants, id)?.name ?? "")
            return hitForAll(names, {
              values: { sitting: sitting.name, other: other.name, time: { dayAndTime: other.from } },
            }).map((hit) => ({ ...hit, subject: other.id }))
          }),
      ),
  },
})

import {
  type DetailHit,
  detailChecks,
  type EventPart,
  hitForAll,
  type NowPart,
} from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, overlaps } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import type { StageFacts } from "@/lib/seating/checks"
import type { MealPart } from "./facts"
import { missingSittings, sittingsOutside } from "./rules/days"
import { orderState, ordersDue, servingsOf } from "./rules/orders"
import type { CountedSitting } from "./schema"

type Part = MealPart & PlanPart & EventPart & NowPart & { readonly stages: readonly StageFacts[] }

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

export const mealChecks = detailChecks<Part>("meals", ["meals", "plan", "event", "now", "stages"], {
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
  day_without_meals: {
    ...place,
    severity: "warning",
    find({ meals, plan, event, now }) {
      const missing = missingSittings(meals.sittings, plan.meetings, event, now)
      return [...groupedBy(missing, ({ from }) => dayOf(fromMinutes(from), event.zone)).values()].map((own) => ({
        values: { day: { day: own[0]?.from ?? 0 }, meals: { list: [...new Set(own.map(({ name }) => name))] } },
      }))
    },
  },
  meal_beyond_event: {
    ...place,
    severity: "warning",
    find: ({ meals, event, now }) => sittingsOutside(meals.sittings, event, now).map(hitAt),
  },
})

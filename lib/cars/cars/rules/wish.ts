import { DAY } from "@/lib/kernel/day-minutes"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { instantOf, type Zone } from "@/lib/kernel/zoned"
import { type JourneyFields, MOST_DAYS_AHEAD, MOST_DAYS_AWAY, type Wish } from "../schema/request"
import { headsOf } from "./rides"

type Journey = Pick<Wish, "fromId" | "toId" | "shape" | "at" | "arrive" | "backAt" | "purpose" | "holidayReason">

/** Where and when a form wants to go. */
export function journeyOf(fields: JourneyFields, zone: Zone): Outcome<Journey> {
  const { fromId, toId, shape, purpose, holidayReason } = fields
  const at = instantOf(fields.day, fields.time, zone)
  if (!at) return refuse({ code: "bad_input", fields: ["time"] })
  const back = shape === "ONE_WAY" ? null : instantOf(fields.backDay || fields.day, fields.backTime, zone)
  const times = { at: toMinutes(at), arrive: fields.timeIs === "arrive", backAt: back && toMinutes(back) }
  return accept({ fromId, toId, shape, purpose, holidayReason, ...times })
}

/** What is wrong with a wish in itself; null when nothing is. `input` is the field of the form. */
export function wishRefusal(wish: Wish, now: number): Refusal | null {
  const { at, backAt } = wish
  if (wish.groupCount > 0 && wish.groupName === "") return { code: "car_group_unnamed", input: "groupName" }
  if (wish.groupName !== "" && wish.groupCount === 0) return { code: "car_group_uncounted", input: "groupCount" }
  if (headsOf(wish) === 0) return { code: "car_without_riders" }
  if (wish.fromId === wish.toId) return { code: "car_same_place", input: "toId" }
  if (Math.abs(at - now) > MOST_DAYS_AHEAD * DAY)
    return { code: "car_day_too_far", most: MOST_DAYS_AHEAD, input: "day" }
  if (wish.shape === "ONE_WAY") return null
  if (backAt === null) return { code: "car_back_missing", input: "backTime" }
  if (backAt <= at) return { code: "car_back_before_out", input: "backTime" }
  return backAt - at > MOST_DAYS_AWAY * DAY
    ? { code: "car_away_too_long", most: MOST_DAYS_AWAY, input: "backDay" }
    : null
}

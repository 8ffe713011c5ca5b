import { workingDay } from "@/lib/core/office/rules/working-day"
import type { OwnDays } from "@/lib/core/office/schema"
import { dayAfter, daysBetween } from "@/lib/kernel/when/days"
import { type Item, isAtWork, type Standing } from "../schema/item"

/** 红牌, 黄牌, 蓝牌, the gravest first. */
export const COLOURS = ["red", "yellow", "blue"] as const
export type Colour = (typeof COLOURS)[number]

/** Working days: before the deadline in which an item is blue, and after the hand-over from which one that is not accepted is red. */
export const LAMP_DAYS = { near: 3, unaccepted: 2 } as const

type Why = "overdue" | "unaccepted" | "ownerGone" | "checkPoint" | "helperLate" | "sendBack" | "reopen" | "near"
/** `days`: working days for `overdue` and `near`, otherwise days. */
export type Lamp = { readonly colour: Colour; readonly why: Why; readonly days: number }

/** The working days after `from`, up to and with `to`. It stops counting at `most`. */
function workingDaysBetween(from: string, to: string, ownDays: OwnDays, most = Number.POSITIVE_INFINITY): number {
  let count = 0
  for (let day = dayAfter(from, 1); day <= to && count < most; day = dayAfter(day, 1))
    if (workingDay(day, ownDays).works) count += 1
  return count
}

export type LampFacts = Standing &
  Pick<Item, "helpers" | "checkPoints" | "ownerGone"> &
  Partial<Pick<Item, "answerPath" | "excuse">>

/** A check point is met by progress that is reported after the one before it. Returns the first that has passed without. */
function missedCheckPoint({ checkPoints, progressOn }: LampFacts, day: string): string | undefined {
  const days = checkPoints.map((point) => point.day).sort()
  return days.find((point, at) => point < day && (progressOn === null || progressOn <= (days[at - 1] ?? "")))
}

/** The one rule for the colour of an item on a day, with its reason. Null: there is nothing to say. */
export function lampOf(item: LampFacts, day: string, ownDays: OwnDays): Lamp | null {
  const { state, due, assignedOn, progressOn, returned } = item
  if (!isAtWork(state)) return null
  if (due < day) return { colour: "red", why: "overdue", days: workingDaysBetween(due, day, ownDays) }
  // Nobody has to accept a suggestion.
  if (state === "assigned" && !item.answerPath && !item.excuse && assignedOn < day) {
    const isLong = workingDaysBetween(assignedOn, day, ownDays, LAMP_DAYS.unaccepted) === LAMP_DAYS.unaccepted
    return { colour: isLong ? "red" : "yellow", why: "unaccepted", days: daysBetween(assignedOn, day) }
  }
  if (item.ownerGone) return { colour: "yellow", why: "ownerGone", days: 0 }
  if (returned) return { colour: "yellow", why: returned, days: 0 }
  if (missedCheckPoint(item, day))
    return { colour: "yellow", why: "checkPoint", days: daysBetween(progressOn ?? assignedOn, day) }
  const late = item.helpers.find((helper) => helper.due !== null && helper.due < day && helper.answeredOn === null)
  if (late?.due) return { colour: "yellow", why: "helperLate", days: daysBetween(late.due, day) }
  const left = workingDaysBetween(day, due, ownDays, LAMP_DAYS.near + 1)
  return left <= LAMP_DAYS.near ? { colour: "blue", why: "near", days: left } : null
}

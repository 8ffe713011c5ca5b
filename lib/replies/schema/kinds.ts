import type { DayPeriod } from "@/lib/office/schema/period"

/** 办理类别. An office has the first three or all four; what each means is in `CLASS_MEANINGS`. */
export const REPLY_CLASSES = ["A", "B", "C", "D"] as const
export type ReplyClass = (typeof REPLY_CLASSES)[number]

/** 满意, 基本满意, 不满意. */
export const RATINGS = ["satisfied", "basically", "dissatisfied"] as const
export type Rating = (typeof RATINGS)[number]

/** 代表法 art. 51: from the hand-over to the reply, and the same for an item that is hard. */
export const LEGAL_PERIOD: DayPeriod = { amount: 3, unit: "months" }
export const LEGAL_HARD_PERIOD: DayPeriod = { amount: 6, unit: "months" }

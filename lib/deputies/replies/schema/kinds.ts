import type { DayPeriod } from "@/lib/core/office/schema/period"

/** 办理类别. An office has the first three or all four. */
export const REPLY_CLASSES = ["A", "B", "C", "D"] as const
export type ReplyClass = (typeof REPLY_CLASSES)[number]

/** 满意, 基本满意, 不满意. */
export const RATINGS = ["satisfied", "basically", "dissatisfied"] as const
export type Rating = (typeof RATINGS)[number]

/** 代表法 art. 51: from the hand-over to the reply, and the same for an item that is hard. */
export const LEGAL_PERIOD: DayPeriod = { amount: 3, unit: "months" }
export const LEGAL_HARD_PERIOD: DayPeriod = { amount: 6, unit: "months" }

/** The class whose reply must name what it promises. */
export const PROMISING_CLASS: ReplyClass = "B"

/** 申请退回, and 申请延期 for an item that is hard. */
export const REQUEST_KINDS = ["giveBack", "hard"] as const
export type RequestKind = (typeof REQUEST_KINDS)[number]
export const DECISIONS = ["waiting", "granted", "refused"] as const

/**
 * Where one unit's part stands. `opined`, `moot` and `unrecorded` are an assisting unit's: it has given its opinion, none is
 * awaited, or a ledger does not tell. `promised`: the reply is accepted, and a promise is open. `keptToRate`: all promises are reported as kept, and
 * a report is not rated. `done`: the supervisor has closed it, or a ledger has left nothing to follow.
 */
export type HandlingState =
  | "handling"
  | "givingBack"
  | "again"
  | "toRate"
  | "promised"
  | "keptToRate"
  | "toClose"
  | "closedUnrated"
  | "done"
  | "opined"
  | "moot"
  | "unrecorded"
  | "ended"

/** Characters of a reply or a report; of a promise or a reason; of a name, a number or a contact. Items of one import. */
export const REPLY_LIMITS = { text: 10_000, reason: 1000, line: 100, ledger: 5000 } as const

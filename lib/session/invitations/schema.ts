/** What a calendar can answer (RFC 5545 §3.2.12). Only the first two can be recorded. */
export const REPLY_STATES = ["ACCEPTED", "DECLINED", "TENTATIVE", "DELEGATED"] as const

/** Why a calendar's answer was not recorded. `refused`: the person's own page would not have taken it either. */
export type UnusedReason = "other_address" | "outdated" | "unknown_date" | "undecided" | "refused"

/** The unused answers that are kept for one person and event. More are left in the mailbox. */
export const MOST_UNUSED_REPLIES = 20

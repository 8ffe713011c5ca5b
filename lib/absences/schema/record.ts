import type { AbsenceRule, AbsenceRuleSet } from "./rule-set"

/** 大会 (a whole session), 全体会议, 常委会会议, 代表团会议, 活动. */
export const OCCASIONS = ["session", "plenary", "committee", "delegation", "activity"] as const
export type Occasion = (typeof OCCASIONS)[number]
export const RECORD_STANDINGS = ["present", "late", "early", "leave", "absent"] as const
export type RecordStanding = (typeof RECORD_STANDINGS)[number]

/** One person at one meeting or activity. Days are ISO days. */
export type AttendanceRecord = {
  /** Whatever tells people apart: an id, or a name. */
  readonly person: string
  readonly date: string
  readonly meeting: string
  readonly category: Occasion
  readonly standing: RecordStanding
  readonly approved: boolean
  readonly reason: string
  /** When leave was asked for; "" when that is not known. */
  readonly askedOn: string
  /** Set when it was entered by hand or from a file. */
  readonly entered?: { readonly id: string; readonly eventId: string; readonly byName: string }
  /** From a register: the clock times of coming and going, and who approved the leave. */
  readonly times?: string
  readonly approvedBy?: string
  /** It sums up other records, and is left out of statistics. */
  readonly summary?: boolean
}

/** What a rule says should be looked at. People decide. */
export type AbsenceProposal = {
  /** The same until a further absence joins its evidence. */
  readonly key: string
  readonly person: string
  readonly ruleSet: AbsenceRuleSet
  readonly rule: AbsenceRule
  readonly evidence: readonly AttendanceRecord[]
}

import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { ApprovalWords } from "@/lib/core/presence/rules/approval"
import type { PlainValue } from "@/lib/kernel/sentence"
import type { AbsenceRule, AbsenceRuleSet, OCCASIONS } from "./rule-set"

export type Occasion = (typeof OCCASIONS)[number]
export const RECORD_STANDINGS = ["present", "late", "early", "leave", "absent"] as const
export type RecordStanding = (typeof RECORD_STANDINGS)[number]

/** What was taken for granted to make a record. They are stored; their words are `absences.notes`. */
export const ASSUMPTIONS = [
  "leaveApproved",
  "leaveFromRemark",
  "noLeaveStated",
  "cameInPart",
  "observer",
  "signByLegend",
  "kindFromName",
  "kindFromTitle",
  "kindNarrowed",
  "yearFromTitle",
  "monthOnly",
  "yearOnly",
  "otherSpelling",
  "unitMissing",
  "unitDiffers",
  "sittings",
] as const
export type Assumption = (typeof ASSUMPTIONS)[number]

/** The event in which a record arose, and the body whose meeting that was; its id and name are "" when there is none. */
export type RecordOrigin = { readonly eventId: string; readonly bodyId: string; readonly bodyName: string }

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
  /** Missing in records that were only read from a file. */
  readonly origin?: RecordOrigin
  /** Set when it was entered by hand or from a file. */
  readonly entered?: { readonly id: string; readonly eventId: string; readonly byName: string }
  /** From a register: the clock times of coming and going, and who approved the leave. */
  readonly times?: string
  readonly approvedBy?: string
  /** The same with who entered it. */
  readonly approval?: ApprovalWords
  /** It sums up other records, and is left out of statistics. */
  readonly summary?: boolean
  readonly assumed?: readonly Assumption[]
  /** Headings, sheets and remarks of its file that were not used. */
  readonly unused?: readonly string[]
  /** The further columns of its file. No link shows them. */
  readonly keptColumns?: KeptColumns
}

/** A record as a file has it. `person` is the name as written; `traits` are the cells that tell namesakes apart. */
export type FileRecord = AttendanceRecord & {
  readonly traits: PersonTraits
  readonly assumed: readonly Assumption[]
  readonly unused: readonly string[]
}
export const PERSON_TRAITS = ["unit", "group", "sex", "number"] as const
type PersonTraits = Readonly<Record<(typeof PERSON_TRAITS)[number], string>>

/** Something that was assumed or not used. Its words are `absences.notes.<code>`. */
export type RegisterNote = { readonly code: string; readonly data?: Readonly<Record<string, PlainValue>> }

/** What a rule says should be looked at. People decide. */
export type AbsenceProposal = {
  /** The same until a further absence joins its evidence. */
  readonly key: string
  readonly person: string
  readonly ruleSet: AbsenceRuleSet
  readonly rule: AbsenceRule
  readonly evidence: readonly AttendanceRecord[]
  /** What was assumed in counting. What was assumed in reading stands on the records. */
  readonly notes: readonly RegisterNote[]
}

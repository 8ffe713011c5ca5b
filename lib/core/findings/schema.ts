import type { Namespace } from "next-intl"
import type { Sentence } from "@/lib/kernel/sentence"
import type { Severity, SeverityChoice } from "@/lib/kernel/severity"
import type { WorkArea } from "./schema/areas"

/**
 * The name of a page of an event on which findings are mended. It is also the page's path below the event, unless a noun's
 * `mendPages` say otherwise. The word on its link is the message `findings.mend.<name>`.
 */
export type MendPage = string

/** `path` opens the page at the subject of a finding; `meetingId` is "" without a meeting. `area`: of the checks mended there. */
export type MendPages = Readonly<
  Record<
    MendPage,
    {
      path?(about: Pick<Found, "code" | "ownerId" | "subject"> & { meetingId: string }): string
      readonly area?: WorkArea
    }
  >
>

/** The source of a check that no law or standard demands. Pages show it in the reader's language. */
export const OFFICE_PRACTICE = "office practice"

/** One check: the fixed facts about a code. */
export type Check = {
  /** The default severity, used when neither the event nor the office chose one. */
  readonly severity: SeverityChoice
  /**
   * The law with its article (《地方组织法》第十四条) or the standard with its clause (GB/T 9704-2012 §7.3.5.4) that the rule
   * comes from, cited in its own language. A check without one is office practice.
   */
  readonly source?: string
  readonly mendedAt: MendPage
  /** Its column on the readiness board; by default that of the page where it is mended. */
  readonly area?: WorkArea
}

/** Words of a text that should be others, with what stands around them. */
export type Evidence = Readonly<Record<"before" | "wrong" | "right" | "after", string>>

/** Where the evidence stands in a text: what holds it (a run sheet and an agenda by their meeting's id), and each field and index. */
export type TextMend = {
  readonly kind: "wording" | "script" | "letter" | "agenda"
  readonly id: string
  readonly places: readonly { readonly field: string; readonly at: number }[]
}
/** What makes the wrong of the evidence right with one press (lib/workflows/readiness/store/mend.ts). */
export type Mend = TextMend | { readonly kind: "owner"; readonly taskIds: readonly string[]; readonly ownerId: string }

/** A change offered with a finding, made with one click. `path`: path below the event, with the change filled in. */
export type Cure = { readonly action: "changeRoom" | "changeTime"; readonly sentence: Sentence; readonly path: string }

/** What a rule found, before chosen severities are applied. */
export type Found<Code extends string = string> = {
  readonly code: Code
  /** Identifies the finding. The key changes when the situation changes, so a waiver never covers a new situation. */
  readonly key: string
  /** The people or things it is about, at least one, and `of` all else that makes its situation. With fewer, a waiver still holds. */
  readonly members?: { readonly of: string; readonly each: readonly string[] }
  /** The meetings concerned, most relevant first. */
  readonly meetingIds: readonly string[]
  /** When it happens (minutes since the epoch); null = not scheduled yet. */
  readonly at: number | null
  /** A title shown before the sentence, when the sentence does not name its subject. */
  readonly about?: string
  readonly sentence: Sentence
  /** The severity of this case, when it differs from the default of the check. */
  readonly severity?: Severity
  /** The rule that this case breaks, when its check rests on several. */
  readonly source?: string
  /** The highest severity this finding can have, whatever was chosen. */
  readonly atMost?: Severity
  /** Findings with the same cause are shown as one group. */
  readonly cause?: string
  readonly area?: WorkArea
  /** The participation that has to act, where that is not simply whoever answers for the area. */
  readonly ownerId?: string
  readonly evidence?: Evidence
  readonly mend?: Mend
  /** Where this case is mended, when that is not the page of its check. */
  readonly mendedAt?: MendPage
  /** What that page opens: the id of a letter, or a name to look for in the list. */
  readonly subject?: string
  /** It still asks for something when its meetings are over. All other findings end then. */
  readonly outlastsClose?: boolean
  /** Computed only when the finding is shown with its cures. */
  readonly cures?: () => readonly Cure[]
}

/** What a waiver, or a signature at a gate, was given for: a finding's key and the marks of its members (rules/cover.ts). */
export type Cover = { readonly findingKey: string; readonly members: readonly string[] }

/**
 * The checks of one noun, found by one rule. `needs`: the parts of the snapshot the rule reads; without them it is
 * skipped (a plan read from a file has no seats). `words`: the message namespace with one sentence per code.
 */
export type CheckSet<Snapshot extends object, Code extends string = string> = {
  readonly noun: string
  readonly needs: readonly (keyof Snapshot & string)[]
  /** The `mendPages` of all nouns. The registry adds them. */
  readonly pages?: MendPages
  readonly words: Namespace
  /** Run these checks before a change is saved. Only they can block saving. */
  readonly judgeSaving?: boolean
  readonly checks: Readonly<Record<Code, Check>>
  readonly find: (snapshot: Snapshot) => readonly Found<Code>[]
}

/**
 * A finding as shown everywhere: on the overview, before publishing, on the page where it is fixed, and by the command.
 */
export type Finding = Omit<Found, "severity" | "atMost" | "mendedAt" | "outlastsClose"> & {
  readonly noun: string
  readonly area: WorkArea
  readonly source: string
  readonly severity: Severity
  readonly mendedAt: MendPage
  /** The path of that page below the event, opened at the finding's subject. */
  readonly mendPath: string
}

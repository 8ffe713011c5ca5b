import type { KnownPerson } from "@/lib/core/imports/rules/persons"
import type { decideAnswer, Standing } from "@/lib/core/presence/rules/answer"
import type { AnswerFields, AnswerState } from "@/lib/core/presence/schema"
import type { ChainImportRow } from "./list"

/** A recipient of the notice with their receipt. `id` is that of the participation. `isAsked`: the notice wants their answer. */
export type ChainPerson = KnownPerson & {
  readonly post: string
  readonly category: string
  readonly isAsked: boolean
  readonly awaitsName?: boolean
  readonly attendsOnline?: boolean
  readonly hasRead: boolean
  readonly presenceId: string | null
  readonly answer: AnswerState
  readonly standing: Standing
  readonly substituteName: string
}

/** `noticeId`: the user's answers are remembered for this notice alone. */
export type ChainNotice = {
  readonly noticeId: string
  readonly event: Parameters<typeof decideAnswer>[3]
  readonly people: readonly ChainPerson[]
  /** True if an earlier import had the same line, with the same number. */
  readonly wasImported?: (row: ChainImportRow) => boolean
  /** The directory's people whom the chain names. */
  readonly directory?: readonly Readonly<Record<"id" | "name" | "unit" | "post", string>>[]
}

/** Without `fields` the person only knows of the notice. `replaces`: the answer that the preview has shown as theirs. */
export type ChainWrite = {
  readonly participationId: string
  readonly fields: AnswerFields | null
  readonly replaces: string | null
  /** Set if the answer changes it. */
  readonly attendsOnline?: boolean
}

import type { z } from "zod"
import type { ReceiptRow } from "@/lib/core/notices/queries/receipts"
import type { ShownReach } from "@/lib/core/notices/rules/reach"
import type { enterAnswerInput, noticeInput, remindInput, retryMailInput } from "@/lib/core/notices/schema"
import type { SentNotice } from "@/lib/core/notices/store/create"
import type { Reminded } from "@/lib/core/notices/store/remind"
import type { Standing } from "@/lib/core/presence/rules/answer"
import type { decideInput } from "@/lib/core/presence/schema"
import type { Outcome } from "@/lib/kernel/outcome"

type Action<S extends z.ZodType, T = unknown> = (fields: z.input<S>) => Promise<Outcome<T>>

export type EnterAction = Action<typeof enterAnswerInput, { preview: string | null }>
export type DecideAction = Action<typeof decideInput>
export type RemindAction = Action<typeof remindInput, Reminded>
export type RetryAction = Action<typeof retryMailInput, { readonly count: number }>
export type SendAction = Action<typeof noticeInput, SentNotice>

/** A receipt as listed, with formatted times. */
export type ListedReceipt = Pick<
  ReceiptRow,
  | "recipientId"
  | "participationId"
  | "name"
  | "groupName"
  | "duty"
  | "phone"
  | "reason"
  | "substituteName"
  | "substitutePost"
  | "substitutePhone"
  | "enteredBy"
  | "decisionNote"
  | "represented"
> & {
  reach: ShownReach
  standing: Standing
  read: string
  answered: string
  late: boolean
  /** Who approved the absence and who entered that, as a sentence. */
  approval: string
  /** Says that the answer was given before a change, or is "". */
  outdated: string
  /** Leave from parts of the event, as sentences. */
  leave: readonly string[]
}

/** Null: people without a group. */
export type NamedGroup = { readonly id: string | null; readonly name: string }

/** Something a person asks for, as a sentence. `mine`: the reader entered it, and somebody else has to decide. */
export type ListedRequest = {
  id: string
  name: string
  groupName: string
  text: string
  marks: readonly string[]
  mine: boolean
  /** The address of the late-change desk, where a request that touches a seat or a role is approved. */
  desk?: string
}

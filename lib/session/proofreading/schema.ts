import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

/** 会标, 主持词, 通知, 讲话稿. */
export const WORDING_KINDS = ["banner", "script", "notice", "speech"] as const

/** A text that is compared with the plan. `sent` is a notice that has gone out, `agenda` a meeting's own note and items. */
export type CheckedText = {
  readonly id: string
  readonly kind: (typeof WORDING_KINDS)[number] | "sent" | "agenda"
  readonly meetingId: string | null
  readonly text: string
}

/** An empty text removes the wording. `revision`: the one that was seen. */
export const wordingInput = z.object({
  eventId: idInput,
  wordingId: idInput.nullable(),
  revision: z.number().int().min(0).max(1e9).default(0),
  meetingId: z
    .string()
    .max(64)
    .transform((id) => id || null),
  kind: z.enum(WORDING_KINDS),
  text: z.string().trim().max(30_000),
})

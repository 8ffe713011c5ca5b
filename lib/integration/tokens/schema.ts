import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { UserActor } from "@/lib/kernel/actor"

/** The parts of the API to which a token can be limited. */
export const TOKEN_AREAS = [
  "directory",
  "rooms",
  "meetings",
  "attendance",
  "tasks",
  "cars",
  "followUp",
  "webhooks",
] as const
export type TokenArea = (typeof TOKEN_AREAS)[number]

/** Of one account. */
export const MOST_TOKENS = 50
export const MOST_TOKEN_DAYS = 3650
/** How long the answer to an Idempotency-Key is kept. */
export const ANSWER_HOURS = 24

/** No area means all of them, and no `days` that the token does not expire. */
export const createTokenInput = z.object({
  name: z.string().trim().min(1).max(60),
  writes: z.boolean().default(false),
  privateFields: z.boolean().default(false),
  areas: z.array(z.enum(TOKEN_AREAS)).max(TOKEN_AREAS.length).default([]),
  days: z.int().min(1).max(MOST_TOKEN_DAYS).optional(),
})
export type CreateToken = z.output<typeof createTokenInput>
export const revokeTokenInput = z.object({ tokenId: idInput })

export type TokenRights = {
  readonly id: string
  readonly name: string
  readonly writes: boolean
  readonly privateFields: boolean
  readonly areas: readonly string[]
  readonly expiresAt: Date | null
}

/** A program that has shown a token, and the account for which it acts. */
export type Caller = {
  readonly actor: UserActor
  readonly token: TokenRights
  /** Whatever is read for this call has every change that was noted before this instant. */
  readonly asOf: Date
}

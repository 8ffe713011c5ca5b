import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { LONGEST_ADDRESS } from "@/lib/kernel/outgoing-address"
import { chosenKind } from "./kinds"

export const MOST_WEBHOOKS = 20

/** Without `kinds` the address is told of everything. */
export const registerWebhookInput = z.object({
  url: z.string().trim().min(1).max(LONGEST_ADDRESS),
  name: z.string().trim().max(60).default(""),
  kinds: z.array(chosenKind).max(100).default([]),
})
export const webhookInput = z.object({ webhookId: idInput })
export const changeWebhookInput = registerWebhookInput.extend(webhookInput.shape)
export const switchWebhookInput = webhookInput.extend({ on: z.boolean() })
/** Without `deliveryId`: all that have failed. */
export const sendAgainInput = webhookInput.extend({ deliveryId: idInput.optional() })

/** How long a receiver may take to answer. */
export const ANSWER_SECONDS = 15
/** How long the log keeps a message that has arrived, and any other. */
export const KEPT_DAYS = { sent: 30, other: 180 } as const

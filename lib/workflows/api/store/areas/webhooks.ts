import { z } from "zod"
import { webhooksFor } from "@/lib/core/webhooks/queries"
import { registerWebhookInput } from "@/lib/core/webhooks/schema/inputs"
import { registerWebhook, removeWebhook } from "@/lib/core/webhooks/store/addresses"
import { accept, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { type Operation, operation } from "../operation"

const webhookRow = z
  .object({ id: z.string(), url: z.string(), name: z.string(), kinds: z.array(z.string()), enabled: z.boolean() })
  .meta({ id: "Webhook" })

export const webhookOperations: readonly Operation[] = [
  operation({
    name: "listWebhooks",
    method: "GET",
    path: "/webhooks",
    area: "webhooks",
    summary: "List the addresses that get webhooks",
    description: "For administrators.",
    answer: z.object({ data: z.array(webhookRow) }),
    run: async ({ actor }) => {
      const hooks = await webhooksFor(actor)
      if (!hooks) return refuse({ code: "not_allowed" })
      return accept({
        data: hooks.map((hook) => ({ ...pick(hook, ["id", "url", "name", "kinds"]), enabled: !hook.disabledAt })),
      })
    },
  }),
  operation({
    name: "createWebhook",
    method: "POST",
    path: "/webhooks",
    area: "webhooks",
    summary: "Register an address for webhooks",
    description: "For administrators. Without `kinds` it is told of everything.",
    body: z.strictObject(registerWebhookInput.shape),
    answer: z.object({ id: z.string(), secret: z.string().describe("It verifies the signatures.") }),
    creates: true,
    run: ({ actor, body, now }) => registerWebhook(actor, body, now),
  }),
  operation({
    name: "deleteWebhook",
    method: "DELETE",
    path: "/webhooks/{id}",
    area: "webhooks",
    summary: "Remove an address",
    answer: null,
    run: ({ actor, id }) => removeWebhook(actor, { webhookId: id }),
  }),
]

import type { Trial } from "./inputs"

/** No address is entered here: webhooks are sent only in tests/store/core/webhooks, to a server of that test. */
const unknown = (more: object = {}): Trial => ({
  input: { webhookId: "none", ...more },
  mayRefuse: ["no_such_webhook"],
})

export const webhookInputs: Record<string, Trial> = {
  registerWebhookAction: { input: { url: "no address" }, mayRefuse: ["address_unreadable"] },
  changeWebhookAction: unknown({ url: "no address" }),
  switchWebhookAction: unknown({ on: false }),
  renewWebhookSecretAction: unknown(),
  removeWebhookAction: unknown(),
  testWebhookAction: unknown(),
  sendWebhookAgainAction: unknown(),
}

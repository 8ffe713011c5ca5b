import { code, id, of, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const webhookTables = {
  Webhook: localTable(
    { id, url: code(), name: prose() },
    { belongsTo: "office", unique: [["url"]], internal: "kinds sealedSecret disabledAt gone pausedUntil createdAt" },
  ),
  WebhookDelivery: localTable(
    { id, webhookId: of("Webhook") },
    {
      belongsTo: "office",
      internal: "kind data createdAt attempts nextTryAt lockedUntil triedAt status fault sentAt failedAt",
    },
  ),
}

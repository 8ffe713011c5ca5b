import type { Noun } from "@/lib/core/contracts/noun"
import { webhookTables } from "./tables"

export const webhooks = {
  name: "webhooks",
  tables: webhookTables,
} satisfies Noun

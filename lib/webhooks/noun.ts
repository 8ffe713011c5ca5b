import type { Noun } from "@/lib/nouns/schema"
import { webhookTables } from "./tables"

export const webhooks = {
  name: "webhooks",
  tables: webhookTables,
} satisfies Noun

import type { Noun } from "@/lib/core/contracts/noun"
import { replyTables } from "./tables"

export const replies = {
  name: "replies",
  tables: replyTables,
} satisfies Noun

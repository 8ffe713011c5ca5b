import type { Noun } from "@/lib/nouns/schema"
import { replyTables } from "./tables"

export const replies = {
  name: "replies",
  tables: replyTables,
} satisfies Noun

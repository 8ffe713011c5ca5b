import type { Noun } from "@/lib/nouns/schema"
import { channelTables } from "./tables"

export const channels = {
  name: "channels",
  tables: channelTables,
} satisfies Noun

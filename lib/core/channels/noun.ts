import type { Noun } from "@/lib/core/contracts/noun"
import { channelTables } from "./tables"

export const channels = {
  name: "channels",
  tables: channelTables,
} satisfies Noun

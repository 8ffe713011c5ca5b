import type { Noun } from "@/lib/nouns/schema"
import { lodgingFacts } from "./facts"
import { lodgingTables } from "./tables"

export const lodging = {
  name: "lodging",
  tables: lodgingTables,
  facts: { ...lodgingFacts, installation: () => import("./queries/lodging") },
} satisfies Noun

import type { Noun } from "@/lib/core/contracts/noun"
import { readinessTables } from "./tables"

export const readiness = {
  name: "readiness",
  tables: readinessTables,
} satisfies Noun

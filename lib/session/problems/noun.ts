import type { Noun } from "@/lib/core/contracts/noun"
import { problemTables } from "./tables"

export const problems = { name: "problems", tables: problemTables } satisfies Noun

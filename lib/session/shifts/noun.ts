import type { Noun } from "@/lib/core/contracts/noun"
import { shiftTables } from "./tables"

export const shifts = { name: "shifts", tables: shiftTables } satisfies Noun

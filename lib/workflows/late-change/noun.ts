import type { Noun } from "@/lib/core/contracts/noun"
import { lateChangeTables } from "./tables"

export const lateChange = {
  name: "late-change",
  tables: lateChangeTables,
} satisfies Noun

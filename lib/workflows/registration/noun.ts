import type { Noun } from "@/lib/core/contracts/noun"
import { registrationTables } from "./tables"

export const registration = {
  name: "registration",
  tables: registrationTables,
} satisfies Noun

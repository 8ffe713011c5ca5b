import type { Noun } from "@/lib/core/contracts/noun"
import { bookingTables } from "./tables"

export const bookings = {
  name: "bookings",
  tables: bookingTables,
} satisfies Noun

import type { Noun } from "@/lib/nouns/schema"
import { bookingTables } from "./tables"

export const bookings = {
  name: "bookings",
  tables: bookingTables,
} satisfies Noun

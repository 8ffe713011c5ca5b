import type { Noun } from "@/lib/nouns/schema"
import { carsTables } from "./tables"

export const cars = {
  name: "cars",
  tables: carsTables,
} satisfies Noun

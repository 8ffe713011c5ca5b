import type { Noun } from "@/lib/core/contracts/noun"
import { carsChecks } from "./checks"
import { carsFacts } from "./facts"
import { carsTables } from "./tables"

export const cars = {
  name: "cars",
  tables: carsTables,
  checks: [carsChecks],
  facts: carsFacts,
  mendPages: { cars: { area: "logistics", path: ({ subject = "" }) => `cars?day=${subject}` } },
} satisfies Noun

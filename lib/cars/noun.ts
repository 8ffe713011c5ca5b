import type { Noun } from "@/lib/nouns/schema"
import { carsChecks } from "./checks"
import { carsFacts } from "./facts"
import { carsTables } from "./tables"

export const cars = {
  name: "cars",
  tables: carsTables,
  personalCopy: () => import("./queries/personal-copy"),
  checks: [carsChecks],
  facts: { ...carsFacts, installation: () => import("./queries/installation") },
  mendPages: { cars: { area: "logistics", path: ({ subject = "" }) => `cars?day=${subject}` } },
  waiting: () => import("./queries/waiting"),
  search: () => import("./queries/search"),
  meetingLines: () => import("./queries/meeting-lines"),
  personLines: () => import("./queries/person-lines"),
  onChange: () => import("./store/on-change"),
} satisfies Noun

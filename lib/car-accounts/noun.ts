import type { Noun } from "@/lib/nouns/schema"
import { carAccountsTables } from "./tables"

export const carAccounts = {
  name: "car-accounts",
  tables: carAccountsTables,
  personalCopy: () => import("./queries/personal-copy"),
  waiting: () => import("./queries/waiting"),
  search: () => import("./queries/search"),
  personLines: () => import("./queries/person-lines"),
} satisfies Noun

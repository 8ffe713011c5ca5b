import type { Noun } from "@/lib/core/contracts/noun"
import { withChoice } from "@/lib/core/findings/rules/with-choice"
import { peopleChecks } from "./checks"
import { peopleFacts } from "./facts"
import { RANKS_PATH } from "./rules/ranks-path"
import { peopleTables } from "./tables"

export const people = {
  name: "people",
  tables: peopleTables,
  checks: [peopleChecks],
  facts: peopleFacts,
  checkOrder: 30,
  mendPages: {
    people: { path: () => RANKS_PATH, area: "seats" },
    list: { path: ({ subject }) => withChoice("people", "search", subject) },
  },
} satisfies Noun

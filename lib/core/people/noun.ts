import { DAYS, DETAILS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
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
  changes: [
    {
      kinds: ["added", ...DETAILS],
      tables: "Participation",
      followedBy: "lib/workflows/late-change/store/write-people.ts",
    },
    { kinds: ["replaced"], followedBy: "lib/core/people/store/substitute.ts" },
    { kinds: ["removed"], followedBy: "lib/core/people/store/remove.ts" },
    { kinds: ["removed", "regrouped"], namedBy: ["group_without_head"] },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: ["absent", ...OF_MEETING, ...DAYS, ...LOSSES],
      notConcerned: "The list says who belongs to the event, whoever comes and whenever and wherever it meets.",
    },
  ],
} satisfies Noun

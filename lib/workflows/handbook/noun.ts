import { AT_THE_DESK, GONE, OF_FLEET } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { handbookTables } from "./tables"

export const handbook = {
  name: "handbook",
  tables: handbookTables,
  changes: [
    { kinds: AT_THE_DESK, answeredBy: ["erratum"] },
    {
      kinds: ["removed", "lengthened", "cancelled", "agendaChanged", "eventDays"],
      followedBy: "lib/workflows/handbook/rules/erratum.ts",
    },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: ["visitDays", ...OF_FLEET],
      notConcerned: "A visit has no handbook, and a handbook has no trips of the fleet.",
    },
  ],
} satisfies Noun

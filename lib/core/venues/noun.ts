import { DAYS, OF_FLEET, OF_HALL, OF_MEETING, OF_PERSON } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { venueFacts } from "./facts"
import { venueTables } from "./tables"

export const venues = {
  name: "venues",
  tables: venueTables,
  facts: venueFacts,
  changes: [
    {
      kinds: OF_HALL,
      tables: "Hall NamedLayout FloorPicture",
      notConcerned: "A room or a seat is lost for a time or for one event, and the drawing of its hall stays as it is.",
    },
    {
      kinds: [...OF_PERSON, ...OF_MEETING, ...DAYS, ...OF_FLEET],
      notConcerned: "A hall is drawn once, for whoever meets in it at any time.",
    },
  ],
} satisfies Noun

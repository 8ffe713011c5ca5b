import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { EventPart, OfficePart } from "@/lib/core/findings/rules/details"
import type { PresenceFacts } from "@/lib/core/presence/facts"
import { plainPresence } from "@/lib/core/presence/rules/plain"
import { toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { conflictSettings } from "./rules/settings"
import type { ConflictPlan } from "./schema"
import type { conflictTables } from "./tables"

type Source = Rows<typeof conflictTables>
const reads = { RoomConfirmation: "all" } as const satisfies Reads<Source>

type Earlier = EventPart &
  OfficePart &
  PresenceFacts &
  Pick<ConflictPlan, "meetings" | "participants" | "rooms" | "travel">

/** `outside`: what other events, bookings and appointments hold of its rooms and people. */
const facts = (
  { RoomConfirmation }: RowsRead<Source, typeof reads>,
  { event, office, meetings, participants, rooms, travel, presence }: Earlier,
  outside: ConflictPlan["outside"] = [],
): { plan: ConflictPlan } => ({
  plan: {
    zone: event.zone,
    meetings,
    participants,
    rooms,
    travel,
    outside,
    said: plainPresence(presence),
    settings: conflictSettings(event, office),
    confirmations: sortedBy(RoomConfirmation, ({ meetingId }) => [meetingId]).map((row) => ({
      ...pick(row, ["meetingId", "roomId", "status"]),
      from: toMinutes(new Date(row.startsAt)),
      to: toMinutes(new Date(row.endsAt)),
    })),
  },
})

export const conflictFacts = { reads, of: facts }

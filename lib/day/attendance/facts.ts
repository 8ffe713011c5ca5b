import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { dated, millisecondsOf, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { DayFacts } from "./checks"
import type { attendanceTables } from "./tables"

type Source = Rows<typeof attendanceTables>
const reads = { MandateChange: "all", Register: ["meetingId", "endedAt"] } as const satisfies Reads<Source>

function facts(
  { MandateChange, Register }: RowsRead<Source, typeof reads>,
  { plan }: PlanPart,
  { mandates: inDirectory, redatedBadges }: Omit<DayFacts, "open"> = { mandates: [] },
): { day: DayFacts } {
  const deputies = new Set(
    plan.participants.filter((person) => person.category === "DEPUTY" && !isPlaceholder(person)).map(({ id }) => id),
  )
  return {
    day: {
      mandates: [
        ...sortedBy(MandateChange, ({ at }) => [millisecondsOf(at)])
          .filter(({ participationId }) => deputies.has(participationId))
          .map((row) => dated(row, "at")),
        ...inDirectory,
      ],
      ...(redatedBadges?.length && { redatedBadges }),
      open: Register.filter(({ endedAt }) => endedAt === null).map(({ meetingId }) => meetingId),
    },
  }
}

export const attendanceFacts = { reads, of: facts }

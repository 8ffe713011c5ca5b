import type { BeforeCopy } from "@/lib/core/contracts/before-copy"
import { standInsOf } from "@/lib/core/meetings/rules/stand-ins"
import { recordFormat } from "../schema/record"

export const beforeCopy: BeforeCopy = async (tx, eventId) => {
  const changes = await tx.lateChange.findMany({
    where: { eventId, undoneAt: null },
    select: { record: true },
    orderBy: [{ at: "desc" }, { id: "desc" }],
  })
  const records = changes.map(({ record }) => recordFormat.open(record))
  // Whoever has died or lost their mandate does not come back.
  const absences = records.filter(({ what, bar }) => (what === "leave" || what === "substitute") && bar === null)
  return {
    moves: records.flatMap(({ places }) => places),
    standIns: absences.flatMap(({ answers }) => standInsOf(answers.find(({ by }) => by === "meetings.roles")?.kept)),
  }
}

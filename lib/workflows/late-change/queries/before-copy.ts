import type { BeforeCopy } from "@/lib/core/contracts/before-copy"
import { recordFormat } from "../schema/record"

export const beforeCopy: BeforeCopy = async (tx, eventId) => {
  const changes = await tx.lateChange.findMany({
    where: { eventId, undoneAt: null },
    select: { record: true },
    orderBy: [{ at: "desc" }, { id: "desc" }],
  })
  return changes.flatMap(({ record }) => recordFormat.open(record).places)
}

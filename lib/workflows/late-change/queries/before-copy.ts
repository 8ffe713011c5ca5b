import type { BeforeCopy } from "@/lib/core/contracts/before-copy"
import { firstHolder, placeOfRole } from "@/lib/core/meetings/rules/stand-ins"
import { STAGE_ROLES } from "../rules/covers"
import { recordFormat } from "../schema/record"
import { loadCovers } from "./covers"

export const beforeCopy: BeforeCopy = async (tx, eventId) => {
  const changes = await tx.lateChange.findMany({
    where: { eventId, undoneAt: null },
    select: { id: true, record: true },
    orderBy: [{ at: "desc" }, { id: "desc" }],
  })
  const records = new Map(changes.map(({ id, record }) => [id, recordFormat.open(record)]))
  const covers = await loadCovers(tx, { eventId, handler: STAGE_ROLES })
  return {
    moves: [...records.values()].flatMap(({ places }) => places),
    // Whoever has died or lost their mandate does not come back.
    standIns: covers
      .toReversed()
      .flatMap(({ key, holder: from, standIn: to, memo, changeId }) =>
        to && !records.get(changeId ?? "")?.bar ? { ...placeOfRole(key), from, to, ...firstHolder.parse(memo) } : [],
      ),
  }
}

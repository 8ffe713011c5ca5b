import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { keptTexts } from "@/lib/core/imports/rules/kept"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { db } from "@/lib/platform/db"

export const personalCopy: PersonalCopy = {
  // This is the draft. What is published is in the person's schedule.
  SeatAssignment: null,
  SeatHistory: async ({ personId, t, joined }) => {
    const history = await db().seatHistory.findMany({
      where: { personId },
      orderBy: [{ term: "asc" }, { session: "asc" }],
    })
    return history.map(({ term, session, row, rows, keptColumns: kept }) => [
      t("sections.history"),
      `${term} ${session}`,
      joined(t("values.row", { row, rows }), ...keptTexts(keptColumns.parse(kept))),
    ])
  },
  RostrumConfirmation: async ({ ids, t, stamp }) => {
    const confirmations = await db().rostrumConfirmation.findMany({
      where: { participationId: { in: ids } },
      include: { meeting: { select: { title: true } } },
    })
    return confirmations.map(({ at, participationId, meeting }) => [
      t("sections.leave"),
      stamp(at, participationId),
      t("values.confirmed", { meeting: meeting.title }),
    ])
  },
}

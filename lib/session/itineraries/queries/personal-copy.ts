import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { stampOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { seatWords } from "../rules/change-words"
import { entriesFormat } from "../schema/itinerary"

export const personalCopy: PersonalCopy = {
  /** What the newest published version of each event says of the person. */
  Itinerary: async ({ ids, t, locale, joined }) => {
    const seats = wordsFor(locale, "changes")
    const rows = await db().itinerary.findMany({
      where: { participationId: { in: ids }, version: { number: { not: null } } },
      orderBy: { version: { number: "desc" } },
      distinct: ["participationId"],
      select: { entries: true, version: { select: { event: { select: { zone: true } } } } },
    })
    return rows.flatMap(({ entries, version }) =>
      entriesFormat
        .open(entries)
        .filter((entry) => !entry.removed)
        .map((entry): CopyLine => {
          const value = joined(entry.title, entry.room, entry.seat ? seatWords(entry.seat, seats) : "")
          return [t("sections.schedule"), stampOf(new Date(entry.startsAt), version.event.zone), value]
        }),
    )
  },
}

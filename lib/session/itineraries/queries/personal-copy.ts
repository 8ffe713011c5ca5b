import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { seatWords } from "../rules/change-words"
import { entryWords } from "./calendar-words"
import { loadSchedules } from "./schedules"

export const personalCopy: PersonalCopy = {
  /** What the newest published version of each event says of the person, and what their calendar still cancels. */
  RevisedEntry: async ({ ids, t, locale, joined, stamp }) => {
    const seats = wordsFor(locale, "changes")
    const { cancelled } = entryWords(locale)
    return [...(await loadSchedules(db(), ids)).values()].flatMap(({ eventId, entries }) =>
      entries.map(({ title, removed, room, seat, startsAt }): CopyLine => {
        const value = joined(removed ? cancelled(title) : title, room, seat ? seatWords(seat, seats) : "")
        return [t("sections.schedule"), stamp(new Date(startsAt), eventId), value]
      }),
    )
  },
}

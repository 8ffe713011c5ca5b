import { colonOf, listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { seatWords } from "../rules/change-words"
import { joinText } from "../rules/online"
import type { EntryWords } from "../templates/calendar"

/** How the entries of calendars speak of seats, of who chairs, and of cancelled meetings. */
export function entryWords(locale: Locale): EntryWords {
  const t = wordsFor(locale, "delegate")
  const seats = wordsFor(locale, "changes")
  const papers = wordsFor(locale, "documents")
  return {
    openToAll: t("openToAll"),
    online: seats("online"),
    joinText: (entry) => joinText(entry, seats),
    seat: (seat) => t("seatLine", { seat: seatWords(seat, seats) }),
    chair: (chair) => t("chair", { chair }),
    billed: ({ billing, names }) =>
      papers(`programme.billing.${billing}`, { count: names.length }) + colonOf(locale) + listed(names, locale),
    away: (title, standing) => t(`away.title.${standing}`, { title }),
    cancelled: (title) => wordsFor(locale, "exchange")("feeds.cancelled", { title }),
  }
}

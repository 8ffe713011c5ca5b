import type { Writing } from "@/lib/core/contracts/change"
import { datesText } from "@/lib/core/events/rules/days"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { nameGiven } from "@/lib/core/guest-list/rules/guests"
import { replyLines } from "@/lib/core/guest-list/rules/words"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { listed } from "@/lib/kernel/listed"
import { wordsFor } from "@/lib/platform/messages"
import { withNewcomers } from "@/lib/session/itineraries/queries/newcomers"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { loadScheduleWords } from "@/lib/workflows/publishing/queries/schedule-words"

/** Sends somebody on the list their personal link, and their published schedule if they come. Nobody is told twice for one `key`. */
export async function tellRegistered(
  writing: Writing,
  key: string,
  id: string,
  what: "coming" | "waiting" | "listed",
): Promise<void> {
  const { tx, event, now } = writing
  const party = what === "coming" ? await loadAttendees(tx, event.id, [id]) : []
  const own = party.find((person) => person.id === id)
  const guests = party
    .filter(({ guestOfId, reply }) => guestOfId && reply === "COMING")
    .map((guest) => nameGiven(guest) || "+1")
  const questions = own ? await loadQuestions(tx, event.id) : []
  const days = eventDays(event).map(({ iso }) => iso)
  const published = own && (await latestPublished(tx, event.id))
  const plan = published && (await withNewcomers(tx, event, published.snapshot, [id]))
  const scheduleOf = plan && (await loadScheduleWords({ tx, event, plan, now }, [id]))
  // Their first notice then names what has changed since this schedule.
  if (published)
    await tx.personalLink.updateMany({ where: { participationId: id }, data: { seenVersion: published.number } })
  await tellPeople(
    tx,
    event,
    {
      key: `registration:${key}`,
      to: [id],
      words(locale) {
        const t = wordsFor(locale, "registration")
        const lines = [
          t(`told.${what}.text`, { title: event.title, dates: datesText(event, locale) }),
          ...(own ? replyLines(own, questions, days, { t: wordsFor(locale, "guestList"), locale }) : []),
          ...(guests.length > 0 ? [t("told.guests", { names: listed(guests, locale) })] : []),
        ]
        const mail = scheduleOf
          ? () => ({ ...scheduleOf(id, locale).mail(), body: lines[0], lines: lines.slice(1) })
          : undefined
        return {
          title: t(`told.${what}.title`),
          body: "",
          lines,
          mail,
          short: { kind: "notice", gist: lines.join(" ") },
        }
      },
    },
    now,
  )
}

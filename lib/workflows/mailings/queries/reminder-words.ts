import { loadReplyDeadline } from "@/lib/core/notices/queries/deadline"
import { loadNameRequests } from "@/lib/core/notices/queries/name-requests"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { daysBetween } from "@/lib/kernel/when/days"
import { dayAndTime, dayLabel, dayOf } from "@/lib/kernel/zoned"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import { joinText, placeWords } from "@/lib/session/itineraries/rules/online"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { loadScheduleWords } from "@/lib/workflows/publishing/queries/schedule-words"
import type { ReminderFields } from "../schema"
import type { Expected } from "./reminded"

/** The plan with the leave that these people have taken since it was published. */
function withAbsences(plan: PlanSnapshot, people: readonly Expected[]): PlanSnapshot {
  const meetings = plan.meetings.map((meeting) => {
    const absent = people.filter(({ missedIds }) => missedIds.includes(meeting.id))
    const added = absent.map(({ id }) => ({ participationId: id, standing: "onLeave" as const, substituteId: null }))
    return { ...meeting, away: [...(meeting.away ?? []), ...added] }
  })
  return { ...plan, meetings }
}

/** Words a reminder for each of these people, as of `reading.now`. Callers check permissions. */
export async function loadReminderWords(
  reading: PublishedReading,
  { audience, words }: Pick<ReminderFields, "audience" | "words">,
  people: readonly Expected[],
): Promise<(locale: Locale, id: string) => ToldWords> {
  const { tx, event, now } = reading
  const { zone } = event
  const byId = new Map(people.map((person) => [person.id, person]))
  const scheduleOf = await loadScheduleWords({ ...reading, plan: withAbsences(reading.plan, people) }, [...byId.keys()])
  const deadline = await loadReplyDeadline(tx, event.id, now)
  const requestTo = await loadNameRequests(tx, event.id)
  const wording = perLanguage((locale) => wordsFor(locale, "mailings"))
  return (locale, id) => {
    const t = wording(locale)
    const { next, unansweredNoticeId } = byId.get(id) as Expected
    const at = new Date(next.startsAt)
    const { request, wanted } = requestTo(id, locale) ?? {}
    const values = {
      event: event.title,
      day: dayLabel(at, zone, locale),
      days: daysBetween(dayOf(now, zone), dayOf(at, zone)),
    }
    const topic = audience === "UNANSWERED" ? "unanswered" : "upcoming"
    const when = dayAndTime(at, zone, locale)
    const changes = wordsFor(locale, "changes")
    const where = placeWords(next, changes)
    const gist = [when, where, next.title].filter(Boolean).join(" ")
    return {
      // The mail has the time and the place in its summary.
      mail: () => ({ ...scheduleOf(id, locale).mail(), body: words || t(`mail.${topic}.opening`, values) }),
      title: t(`mail.${topic}.title`, values),
      body: [
        words,
        t(`mail.${topic}.body`, { event: event.title, when, where: where || "none" }),
        joinText(next, changes),
      ]
        .filter(Boolean)
        .join("\n\n"),
      lines: request ? [request] : [],
      wanted,
      wantsAnswer: topic === "unanswered" || (audience === "EXPECTED" && unansweredNoticeId !== undefined),
      answerBy: deadline && dayAndTime(deadline, zone, locale),
      due: at,
      whole: { until: toMinutes(at) },
      short: topic === "unanswered" ? { kind: "reminder" } : { kind: "notice", gist: `${gist} ${words}`.trim() },
    }
  }
}

/** The kind of a reminder's round. The to-notify list drops a "reminder" once its reader has replied. */
export const roundKindOf = ({ audience }: Pick<ReminderFields, "audience">): string =>
  audience === "UNANSWERED" ? "reminder" : "upcoming"

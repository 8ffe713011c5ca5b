import type { WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayLabel, dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { dueBefore } from "@/lib/session/series/rules/open-end"
import { smallMeetingFor } from "../queries/meeting"
import { seriesOfMeeting } from "../queries/series-page"
import { loadSeriesPlan } from "../queries/series-plan"
import { formOfMeeting } from "../queries/start"
import { correctDates } from "./series-change"

/** Asks for more dates of the series of this meeting. One press makes them, unless something is in the way of one. */
async function askToExtend({ actor, now, locale, events }: WaitingInput, anyId: string): Promise<WaitingItem[]> {
  const seen = await smallMeetingFor(actor, anyId)
  const head = seen && (await seriesOfMeeting(actor, seen, now))
  const small = head?.isOpenEnded && head.currentId ? await smallMeetingFor(actor, head.currentId) : null
  const last = head?.dates.at(-1)
  if (!head || !last || !small?.mayRun || !events.get(small.event.id)?.membership) return []
  const { id: meetingId, revision, title } = small.meeting
  const input = { ...(await formOfMeeting(actor, small)), meetingId, revision, scope: "all", rule: head.rule } as const
  const plan = await loadSeriesPlan(db(), input, { eventId: small.event.id, scope: "all" }, now)
  const fresh = plan.ok ? plan.value.dates.filter(({ was }) => !was) : []
  if (plan.ok && fresh.length === 0) return []
  const clashes = plan.ok ? fresh.filter(plan.value.clashAt).length : 0
  const t = wordsFor(locale, "series")
  const due = fromMinutes(last.from)
  const isFree = plan.ok && clashes === 0
  const press = { done: t("extend.done"), settle: () => correctDates(actor, input, now) }
  return [
    {
      code: "series_to_extend",
      id: `${meetingId} ${revision}`,
      due,
      kind: t("dates"),
      sentence: t("extend.sentence", { title, day: dayLabel(due, small.event.zone, locale) }),
      detail: plan.ok ? t("extend.detail", { count: fresh.length, clashes }) : "",
      href: `/meetings/${meetingId}/edit?scope=all`,
      button: t(isFree ? "extend.button" : "change"),
      marks: "meetings",
      ...(isFree && { press }),
    },
  ]
}

/** The reader's series without an end whose dates run out. */
export async function listSeriesToExtend(input: WaitingInput): Promise<WaitingItem[]> {
  const { now, zone, events } = input
  if (events.size === 0) return []
  const rows = await db().$queryRaw<{ id: string }[]>`
    SELECT DISTINCT ON (s.id) m.id FROM "MeetingSeries" s
    JOIN "SeriesDate" d ON d."seriesId" = s.id JOIN "Meeting" m ON m."eventId" = d."eventId"
    WHERE s."isOpenEnded" AND d."eventId" = ANY(${[...events.keys()]}) AND d."startsLocal" >= ${dayOf(now, zone)} AND NOT EXISTS (
      SELECT FROM "SeriesDate" WHERE "seriesId" = s.id AND "startsLocal" >= ${dueBefore({ zone, now: toMinutes(now) })})
    ORDER BY s.id, d."startsLocal"`
  return (await Promise.all(rows.map(({ id }) => askToExtend(input, id)))).flat()
}

import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import type { EventHead } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanLogistics } from "../policy"
import { staysAway } from "../rules/pick-ups"

type Row = { eventId: string; job: "send" | "lead"; count: number; due: Date | null }
/** A row for one arrival also has its traveller and its delay. */
type Found = Row & { participationId: string; lateMinutes: number }

/** One row for an event's arrivals, without those who stay away. */
async function countToSend(
  event: Pick<EventHead, "id" | "startsOn" | "endsOn" | "zone">,
  found: readonly Found[],
): Promise<Row[]> {
  const arrivals = found.filter(({ eventId, job }) => job === "send" && eventId === event.id)
  if (arrivals.length === 0) return []
  const presence = await presenceOf(event.id)
  const isInDoubt = arrivals.some(({ participationId }) => presence.has(participationId))
  const context = { event, presence, meetings: isInDoubt ? await meetingPlansOf(event.id) : [] }
  const coming = arrivals.filter(
    ({ participationId, due, lateMinutes }) =>
      due && !staysAway(context, { participationId, at: toMinutes(due) + lateMinutes }),
  )
  return coming.slice(0, 1).map((first) => ({ ...first, count: coming.length }))
}

/** Arrivals that the dispatcher does not have, and buses with runs to come that nobody leads. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  const own = [...events.values()].filter(({ membership }) => mayPlanLogistics(actor, membership)).map(({ id }) => id)
  if (own.length === 0) return []
  const found = await db().$queryRaw<Found[]>`
    SELECT place."eventId", 'send' AS job, 1 AS count, a."dueAt" AS due, a."participationId", a."lateMinutes"
    FROM "Arrival" a JOIN "Participation" place ON place.id = a."participationId"
    WHERE place."eventId" = ANY(${own}) AND a.fetched AND a."pickUpKey" = '' AND a."dueAt" + a."lateMinutes" * interval '1 minute' > ${now}
    UNION ALL
    SELECT bus."eventId", 'lead', count(DISTINCT bus.id)::int, min(m."startsAt"), '', 0
    FROM "Bus" bus JOIN "BusRun" run ON run."busId" = bus.id JOIN "Meeting" m ON m.id = run."meetingId"
    WHERE bus."eventId" = ANY(${own}) AND bus."leaderId" IS NULL AND m."startsAt" > ${now} AND m."cancelledAt" IS NULL
    GROUP BY bus."eventId" ORDER BY due`
  const toSend = await Promise.all([...events.values()].map((event) => countToSend(event, found)))
  const rows: Row[] = [...toSend.flat(), ...found.filter(({ job }) => job === "lead")]
  const t = wordsFor(locale, "buses")
  return rows.map(
    ({ eventId, job, count, due }): WaitingItem => ({
      code: `buses_to_${job}`,
      id: eventId,
      due,
      kind: t("title"),
      sentence: t(`toDo.${job}`, { count }),
      detail: events.get(eventId)?.shortTitle ?? "",
      href: `/events/${eventId}/buses${job === "send" ? "/arrivals" : ""}`,
      button: t("toDo.open"),
      marks: "buses",
      eventId,
    }),
  )
}

import type { Waiting, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { idsWhere } from "@/lib/core/events/queries/current"
import { UnreadableRecord } from "@/lib/kernel/frozen"
import { Recent } from "@/lib/kernel/recent"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayKeepRecords } from "../policy"
import { absencesFor } from "./page-data"

/** Proposals are worked out from the records of a whole term, so their number is kept until a record of the event changes. */
const counted = new Recent<number>(500)

async function undecidedIn({ actor, now }: WaitingInput, eventId: string): Promise<number> {
  try {
    const pageData = await absencesFor(actor, eventId, now)
    return pageData?.proposals.filter(({ decision }) => !decision).length ?? 0
  } catch (error) {
    // Every page asks. Damaged rules are reported by the page of absences alone.
    if (error instanceof UnreadableRecord) return 0
    throw error
  }
}

/** What the absence rules propose and nobody has decided. Of a body's meetings only the latest is asked, which counts them all. */
export const waiting: Waiting = async (input) => {
  const { actor, now, locale, zone, events } = input
  const eventIds = idsWhere(events, ({ membership }) => mayKeepRecords(actor, membership))
  if (eventIds.length === 0) return []
  const recorded = await db().$queryRaw<{ eventId: string; stamp: string }[]>`
    WITH records AS (
      SELECT "eventId", count(*) || ' ' || sum(last) AS stamp FROM "Register"
        WHERE "eventId" = ANY(${eventIds}) AND "endedAt" IS NOT NULL GROUP BY 1
      UNION ALL SELECT "eventId", count(*) || ' ' || max(entered.id)
        FROM "Participation" JOIN "EnteredAttendance" entered USING ("eventId", "personId") WHERE "eventId" = ANY(${eventIds}) GROUP BY 1
    ), latest AS (
      SELECT DISTINCT ON (coalesce("bodyId", id)) id, settings FROM "Event"
      WHERE id IN (SELECT "eventId" FROM records) AND (kind = 'event' OR "bodyId" IS NOT NULL)
      ORDER BY coalesce("bodyId", id), "startsOn" DESC, id DESC)
    SELECT id AS "eventId", md5(concat_ws(' ', settings::text,
      (SELECT string_agg(stamp, ' ' ORDER BY stamp) FROM records WHERE "eventId" = latest.id),
      (SELECT count(*) FROM "AbsenceDecision"),
      (SELECT max(p."decidedAt") FROM "Presence" p JOIN "Participation" place ON place.id = p."participationId"
        WHERE p.decision IN ('APPROVED', 'REFUSED') AND place."eventId" = latest.id))) AS stamp
    FROM latest`
  const t = wordsFor(locale, "absenceRules")
  const items: WaitingItem[] = []
  for (const { eventId, stamp } of recorded) {
    const key = `${actor.id} ${eventId} ${dayOf(now, zone)} ${stamp}`
    const count = counted.get(key) ?? counted.set(key, await undecidedIn(input, eventId))
    if (count > 0)
      items.push({
        code: "absences_to_decide",
        id: eventId,
        due: null,
        kind: t("toDo.kind"),
        sentence: t("toDo.sentence", { count }),
        detail: "",
        href: `/events/${eventId}/absences`,
        button: t("toDo.button"),
        marks: "absences",
        eventId,
      })
  }
  return items
}

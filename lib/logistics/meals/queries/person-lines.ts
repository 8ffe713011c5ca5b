import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import { inMinutes } from "@/lib/platform/sql-minutes"
import type { PublishedNow } from "@/lib/session/itineraries/schema/published-now"
import { waveStart } from "../rules/waves"

const sittings = z.array(
  z.object({
    name: z.string(),
    place: z.string(),
    from: z.number(),
    to: z.number(),
    meetingId: z.string().nullable(),
    ofMeeting: z.boolean(),
    wave: z.number().nullable(),
    packed: z.boolean(),
  }),
)

/** The sittings to come whose audience has the person in it. */
export const rows: PersonLines["rows"] = (now) => Prisma.sql`
  SELECT s.name, s.place, ${inMinutes(Prisma.sql`s."startsAt"`)} AS "from", ${inMinutes(Prisma.sql`s."endsAt"`)} AS "to", s."meetingId",
    s.audience = 'meeting' AND own.choice IS NULL AS "ofMeeting",
    (SELECT min(nth) - 1 FROM unnest(s.waves) WITH ORDINALITY wave(keys, nth)
      WHERE coalesce(place."groupId", place.category::text) = ANY(string_to_array(keys, ' '))) AS wave,
    coalesce(s.style = 'packed' OR own.choice = 'packed' OR s."kitchenOrder" -> 'packed' @> to_jsonb(place.id), false) AS packed
  FROM "Sitting" s LEFT JOIN "MealChoice" own ON own."sittingId" = s.id AND own."participationId" = place.id
  WHERE s."eventId" = e.id AND (s."endsAt" > ${now} OR s."meetingId" IS NOT NULL) AND CASE
    WHEN own.choice IS NOT NULL THEN own.choice <> 'skips'
    WHEN cardinality(s.categories) > 0 AND NOT place.category::text = ANY(s.categories) THEN false
    WHEN s.audience = 'lodged' THEN EXISTS (
      SELECT FROM "Stay" stay, LATERAL (SELECT s."startsAt" AT TIME ZONE e.zone AS at) local WHERE stay."participationId" = place.id
        AND local.at >= stay."arrivesOn"::date + interval '10 hours' AND local.at < stay."leavesOn"::date + interval '16 hours')
    ELSE s.audience <> 'named' END
  ORDER BY s."startsAt", s.id`

/** The next meal of somebody who still has a meeting to go to, with the time of their wave. */
export const lines: PersonLines<PublishedNow>["lines"] = (found, { now, plan, meetings }) => {
  const timed = sittings.parse(found).flatMap((sitting) => {
    const { startsAt, endsAt, cancelled } = plan?.meetings.find(({ id }) => id === sitting.meetingId) ?? {}
    if (cancelled || (sitting.ofMeeting && !meetings.some(({ meetingId }) => meetingId === sitting.meetingId)))
      return []
    return startsAt && endsAt
      ? { ...sitting, from: toMinutes(new Date(startsAt)), to: toMinutes(new Date(endsAt)) }
      : sitting
  })
  const [next] = timed.filter(({ to }) => to > now).sort((a, b) => a.from - b.from)
  if (!next || meetings.length === 0) return []
  const at = next.packed ? next.from : waveStart(next, next.wave ?? 0)
  const values = { sitting: next.name, time: { dayAndTime: at }, place: next.place, packed: String(next.packed) }
  return [{ at, urgency: "planned", sentence: { key: "personLines.next", values } } satisfies PersonLine]
}

import { subHours } from "date-fns"
import { HAND_WAYS } from "@/lib/core/notices/schema/by-hand"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { messagesOf } from "../rules/settle"
import type { Matter, Tick } from "../schema"
import { matterFor } from "./list"

/** The ticks of a matter, with what the same presses settled in other rounds of its event. Callers check permissions. */
export async function loadTicks(matter: Matter, tx: Tx = db()): Promise<Tick[]> {
  const rounds = [...new Set(messagesOf(matter).map(({ round }) => round))]
  const ofFacts = await tx.$queryRaw<(Omit<Tick, "participationId"> & { ids: string[] })[]>`
    WITH ticked AS (
      SELECT fact.round, fact.how, fact."toldAt" AS at, json_agg(DISTINCT place.id) AS ids
      FROM "HeardFact" fact JOIN "Participation" place ON place.id = fact."participationId"
      WHERE place."eventId" = ${matter.eventId} AND fact.how = ANY(${[...HAND_WAYS]}) GROUP BY 1, 2, 3)
    SELECT * FROM ticked WHERE (at, how) IN (SELECT at, how FROM ticked WHERE round = ANY(${rounds}))`
  return [
    ...ofFacts.flatMap(({ ids, ...tick }) => ids.map((participationId) => ({ ...tick, participationId }))),
    ...matter.rest.flatMap(({ participationId, round, how, knownAt }) =>
      knownAt && HAND_WAYS.some((way) => way === how) ? { participationId, round, how, at: knownAt } : [],
    ),
  ]
}

/** The matter of an event that was last ticked for a group, within the past hour. */
export async function loadJustPosted(actor: Actor, eventId: string, now: Date): Promise<Matter | null> {
  const [last] = await db().$queryRaw<{ round: string }[]>`
    SELECT tick.round FROM (
      SELECT "participationId", round, how, "toldAt" FROM "HandMessage"
      UNION ALL SELECT "participationId", round, how, "toldAt" FROM "HeardFact") tick
    JOIN "Participation" place ON place.id = tick."participationId"
    WHERE place."eventId" = ${eventId} AND tick.how = 'group' AND tick."toldAt" > ${subHours(now, 1)}
    ORDER BY tick."toldAt" DESC LIMIT 1`
  return last ? matterFor(actor, last.round, now) : null
}

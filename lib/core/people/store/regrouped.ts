import { wordsOf } from "@/lib/core/contracts/words"
import { listed } from "@/lib/kernel/listed"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import type { ParticipantPatch } from "../schema"

const say = wordsOf("people")
/** As many people as a line names. */
const NAMED = 5

type Holder = { name: string; category: string }

/**
 * Seats and buses do not follow a vote that is gained or lost. So the form of a published event asks
 * first about those who hold one. Call it before the patch is written.
 */
export async function askAboutVote(
  tx: Tx,
  eventId: string,
  ids: readonly string[],
  { category }: ParticipantPatch,
): Promise<void> {
  if (category === undefined) return
  const holders = await tx.$queryRaw<Holder[]>`
    WITH coming AS (
      SELECT id FROM "Meeting" WHERE "eventId" = ${eventId} AND "cancelledAt" IS NULL AND "endsAt" > ${clock.now()})
    SELECT person.name, place.category::text
    FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
    WHERE place."eventId" = ${eventId} AND place.id = ANY(${[...ids]}) AND EXISTS (SELECT FROM coming)
      AND EXISTS (SELECT FROM "PlanVersion" WHERE "eventId" = ${eventId} AND status = 'PUBLISHED')
      AND (EXISTS (SELECT FROM "BusRider" WHERE "participationId" = place.id AND "busId" IS NOT NULL) OR EXISTS (
        SELECT FROM "SeatAssignment" seat JOIN "SeatingPlan" plan ON plan.id = seat."planId"
        WHERE seat."participationId" = place.id AND plan."meetingId" IN (SELECT id FROM coming)))
    ORDER BY place.id`
  const touched = holders.filter((holder) => (holder.category === "DEPUTY") !== (category === "DEPUTY"))
  if (touched.length === 0) return
  const line = say((t, locale) => {
    const count = touched.length
    const names = listed(
      touched.slice(0, NAMED).map(({ name }) => name),
      locale,
    )
    return t("regrouped.vote", { names: count > NAMED ? t("regrouped.many", { names, count }) : names })
  })
  askFirst(tx, [{ title: say((t) => t("regrouped.title")), lines: [line] }], "remains")
}

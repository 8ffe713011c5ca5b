import type { Reporting } from "@/lib/core/contracts/change"
import { fillEvent } from "@/lib/core/guest-list/store/event-limit"
import { followReplies } from "@/lib/core/guest-list/store/guests"
import { settlePlaces } from "@/lib/core/guest-list/store/places"
import { type OpenedMeetings, plansOpenedIn } from "@/lib/core/meetings/store/open"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import type { Tx } from "@/lib/platform/db"
import { writingIn } from "@/lib/workflows/late-change/store/announce"
import { type Answered, findAnswered, findJoining, findReplying, findReturning, findTouched } from "../rules/answers"
import { findChanges, type PlanChanges } from "../rules/changes"
import { compareMeetings, type MeetingChanges } from "../rules/meetings"

export type Edited = PlanChanges & {
  readonly answered: Answered | null
  readonly returning: readonly string[]
  readonly joining: readonly string[]
  readonly plans: readonly (MeetingChanges & Pick<OpenedMeetings, "event">)[]
}

/** From now on the database notes the people, answers, deaths, absences and task owners that this transaction changes. */
export const watchPlans = (tx: Tx): Promise<number> => tx.$executeRaw`SELECT set_config('huiwu.editing', 'on', true)`

async function takeNoted(tx: Tx): Promise<RowChange[]> {
  const [found] = await tx.$queryRaw<{ noted: RowChange[] | null }[]>`
    WITH noted AS (DELETE FROM "RowChange" WHERE "transactionId" = txid_current_if_assigned() AND "ofPlan" RETURNING *)
    SELECT set_config('huiwu.editing', 'off', true),
      (SELECT json_agg(json_build_object('table', "tableName", 'was', was, 'becomes', becomes) ORDER BY id) FROM noted) AS noted`
  return found?.noted ?? []
}

/** Lets guests follow their hosts and waiting lists move up, as a part of the edit. Returns the rows that this has changed. */
async function completeAnswers(tx: Tx, noted: readonly RowChange[], now: Date): Promise<RowChange[]> {
  const touched = findTouched(noted)
  if (!touched) return []
  const ids = [...touched.participationIds]
  const hasMore = { id: { in: ids }, OR: [{ guests: { some: {} } }, { answers: { some: {} } }] }
  if (touched.optionIds.length === 0 && (await tx.participation.count({ where: hasMore })) === 0) return []
  await watchPlans(tx)
  await unnoted(tx, async () => {
    const guestIds = ids.length > 0 ? await followReplies(tx, ids, now) : []
    await settlePlaces(tx, { ...touched, participationIds: [...ids, ...guestIds] })
  })
  return takeNoted(tx)
}

/** Gives the places that the edit has freed at an event to those who wait. Returns the rows that this has changed. */
async function fillEvents(reporting: Reporting, noted: readonly RowChange[]): Promise<RowChange[]> {
  const { tx } = reporting
  const { participationIds, eventIds } = findReplying(noted)
  if (participationIds.length + eventIds.length === 0) return []
  const events = await tx.$queryRaw<{ id: string }[]>`
    SELECT DISTINCT host."eventId" AS id FROM "Presence" waiting JOIN "Participation" host ON host.id = waiting."participationId"
    WHERE waiting."waitingSince" IS NOT NULL AND waiting."endedAt" IS NULL AND host."eventId" IN (
      SELECT unnest(${eventIds}::text[]) UNION SELECT "eventId" FROM "Participation" WHERE id = ANY(${participationIds}::text[]))
    ORDER BY 1`
  if (events.length === 0) return []
  await watchPlans(tx)
  for (const { id } of events) {
    const writing = await writingIn(reporting, id)
    if (writing) await unnoted(tx, () => fillEvent(writing))
  }
  return takeNoted(tx)
}

/** Ends `watchPlans`, and compares the plans with what they were. */
export async function takeEdited(reporting: Reporting): Promise<Edited> {
  const { tx, now } = reporting
  const written = await takeNoted(tx)
  const noted = [...written, ...(await completeAnswers(tx, written, now)), ...(await fillEvents(reporting, written))]
  const eventIds = noted.flatMap(({ was, becomes }) =>
    was?.category === "AUDITOR" || becomes?.category === "AUDITOR" ? String((was ?? becomes)?.eventId) : [],
  )
  const where = { id: { in: [...new Set(eventIds)] }, kind: "meeting" }
  const single = eventIds.length > 0 ? await tx.event.findMany({ where, select: { id: true } }) : []
  return {
    ...findChanges(noted, new Set(single.map(({ id }) => id))),
    answered: findAnswered(noted),
    returning: findReturning(noted),
    joining: findJoining(written),
    plans: plansOpenedIn(tx).map(({ event, initial, meetings }) => ({ event, ...compareMeetings(initial, meetings) })),
  }
}

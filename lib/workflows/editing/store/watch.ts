import { followReplies } from "@/lib/core/guest-list/store/guests"
import { settlePlaces } from "@/lib/core/guest-list/store/places"
import { type OpenedMeetings, plansOpenedIn } from "@/lib/core/meetings/store/open"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import type { Tx } from "@/lib/platform/db"
import { type Answered, findAnswered, findTouched } from "../rules/answers"
import { findChanges, type PlanChanges } from "../rules/changes"
import { compareMeetings, type MeetingChanges } from "../rules/meetings"

export type Edited = PlanChanges & {
  readonly answered: Answered | null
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

/** Ends `watchPlans`, and compares the plans with what they were. */
export async function takeEdited(tx: Tx, now: Date): Promise<Edited> {
  const written = await takeNoted(tx)
  const noted = [...written, ...(await completeAnswers(tx, written, now))]
  const eventIds = noted.flatMap(({ was, becomes }) =>
    was?.category === "AUDITOR" || becomes?.category === "AUDITOR" ? String((was ?? becomes)?.eventId) : [],
  )
  const where = { id: { in: [...new Set(eventIds)] }, kind: "meeting" }
  const single = eventIds.length > 0 ? await tx.event.findMany({ where, select: { id: true } }) : []
  return {
    ...findChanges(noted, new Set(single.map(({ id }) => id))),
    answered: findAnswered(noted),
    plans: plansOpenedIn(tx).map(({ event, initial, meetings }) => ({ event, ...compareMeetings(initial, meetings) })),
  }
}

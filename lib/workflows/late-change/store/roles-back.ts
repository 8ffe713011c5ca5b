import type { Reporting, Writing } from "@/lib/core/contracts/change"
import type { Presence, Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { loadCovers } from "../queries/covers"
import { stateOf } from "../queries/work-out"
import { type Cover, hasBegun, isHolderBack, STAGE_ROLES } from "../rules/covers"
import { recordOf } from "../rules/record"
import { touchedOf } from "../rules/touched"
import { announce, writingIn } from "./announce"
import { endCovers, type GivenBack } from "./covers"
import { writeRecord } from "./records"

type Ended = GivenBack & { readonly writing: Writing }

/** Ends those of one holder's covers that have not begun. Unless `isForced`, the holder must be there for them. */
async function endUnbegun(reporting: Reporting, covers: readonly Cover[], isForced = false): Promise<Ended | null> {
  const writing = covers[0] && (await writingIn(reporting, covers[0].eventId))
  if (!writing) return null
  const { state } = await stateOf(writing.event, writing.tx)
  const due = covers.filter((cover) => !hasBegun(cover, state, writing.now) && (isForced || isHolderBack(cover, state)))
  const given = await endCovers(writing, due, state)
  const parts = given.answers.map(({ title, lines }) => ({ title, lines: lines.map(({ words }) => words) }))
  await announce(reporting, writing, { parts, told: given.told })
  return { ...given, writing }
}

/** A chair or speaker who is back is a late change, which the next review publishes. An undo publishes its own correction. */
async function recordReturnToStage({ writing, returned, answers }: Ended): Promise<void> {
  const { tx, event } = writing
  const onStage = returned.filter(({ handler }) => handler === STAGE_ROLES)
  const [first] = onStage
  if (!first || (await tx.planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } })) === 0) return
  if ((await tx.lateChange.count({ where: { id: first.changeId ?? "", undoneAt: { not: null } } })) > 0) return
  const { state } = await stateOf(event, tx)
  const meetings = state.meetings.filter(({ id }) => onStage.some(({ meetingId }) => meetingId === id))
  const recast = { meetings: meetings.map(touchedOf), recastIds: meetings.map(({ id }) => id) }
  await writeRecord(
    writing,
    recordOf({ what: "return", subject: first.holder, answers, toArrange: undefined, ...recast }),
  )
}

/** Gives these holders all roles back for which they are no longer absent, and which have not begun. */
export async function giveRolesBack(reporting: Reporting, holder: Prisma.ParticipationWhereInput): Promise<void> {
  const covers = await loadCovers(reporting.tx, { holder })
  for (const own of groupedBy(covers, (cover) => cover.holder.id).values()) {
    const ended = await endUnbegun(reporting, own)
    if (ended) await recordReturnToStage(ended)
  }
}

/** A substitute leaves the list with the leave, so their roles go back before it ends. Call the result afterwards. */
export async function relieveSubstitute(
  reporting: Reporting,
  { participationId: holderId, substituteId: standInId }: Presence,
): Promise<() => Promise<void>> {
  const ended =
    standInId && (await endUnbegun(reporting, await loadCovers(reporting.tx, { holderId, standInId }), true))
  return async () => (ended ? recordReturnToStage(ended) : undefined)
}

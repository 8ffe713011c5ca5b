import { holdsOn, memberRows } from "@/lib/core/directory/queries/bodies"
import type { BodyMemberRow } from "@/lib/core/directory/schema/body"
import { inParts } from "@/lib/core/people/store/in-parts"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { chairInTerm } from "../rules"

export type Changing = { readonly tx: Tx; readonly actor: UserActor; readonly now: Date }
/** Events pass from one term of a body to another. `former`: the members of the term that they leave. */
type Passing = { readonly former: readonly BodyMemberRow[]; readonly toId: string }

/** Notes these as the members whom an event has taken. Whoever differs from them is offered to it. */
async function writeTaken(tx: Tx, eventBodyId: string, members: readonly BodyMemberRow[]): Promise<void> {
  await tx.takenMember.deleteMany({ where: { eventBodyId } })
  const rows = members.map((member) => ({
    ...pick(member, ["personId", "role", "rank", "category", "delegation"]),
    eventBodyId,
  }))
  for (const part of inParts(rows)) await tx.takenMember.createMany({ data: part })
}

async function correctForTerm(
  { tx, actor, now }: Changing,
  meetingId: string,
  { former, toId }: Passing,
): Promise<Outcome<unknown>> {
  const small = await smallMeetingFor(actor, meetingId, tx)
  if (!small) return refuse({ code: "term_meetings_of_others" })
  const { id: eventId, title, startsOn } = small.event
  const members = await memberRows(tx, { bodyId: toId, ...holdsOn(startsOn) })
  const memberIds = members.map(({ personId }) => personId)
  const form = await formOfMeeting(actor, { ...small, bodyId: null })
  // A former member who was invited as a guest stays invited.
  const leaving = former.filter(
    ({ personId, category }) =>
      !memberIds.includes(personId) && (category !== "DEPUTY" || form.parts[personId] === "DEPUTY"),
  )
  for (const { personId, role } of members)
    await tx.participation.updateMany({ where: { eventId, personId }, data: { duty: role } })
  const taken = await tx.eventBody.findFirst({ where: { eventId, bodyId: toId } })
  if (taken) await writeTaken(tx, taken.id, members)
  return correctMeeting(
    actor,
    {
      ...form,
      meetingId,
      revision: small.meeting.revision,
      title,
      bodyId: toId,
      asListed: false,
      reseats: true,
      without: leaving.map(({ personId }) => personId),
      parts: Object.fromEntries(Object.entries(form.parts).filter(([id]) => !memberIds.includes(id))),
      chair: chairInTerm(form.chair, former, members),
      owners: { NOTICE: "", MATERIALS: "", NAME_CARDS: "" },
      restricted: undefined,
    },
    now,
  )
}

/**
 * Gives the small meetings among these events the title, members, chair and seats of the term to which they now belong. These are ordinary
 * corrections and no rows of the step, so undo makes them again the other way.
 */
export const correctMeetings = (
  changing: Changing,
  eventIds: readonly string[],
  passing: Passing,
): Promise<Outcome<unknown>> =>
  unnoted(changing.tx, async (): Promise<Outcome<unknown>> => {
    const meetings = await changing.tx.meeting.findMany({
      where: { cancelledAt: null, event: { id: { in: [...eventIds] }, kind: "meeting", bodyId: passing.toId } },
      select: { id: true },
      orderBy: { startsAt: "asc" },
    })
    for (const { id } of meetings) {
      const corrected = await correctForTerm(changing, id, passing)
      if (!corrected.ok) return corrected
    }
    return accept(null)
  })

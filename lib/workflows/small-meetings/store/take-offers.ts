import type { z } from "zod"
import { openOffers } from "@/lib/core/directory/queries/offers"
import type { settleOffersInput } from "@/lib/core/directory/schema/inputs"
import { settleOffers } from "@/lib/core/directory/store/offers"
import { closedOf } from "@/lib/core/events/queries/closed"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { smallMeetingFor } from "../queries/meeting"
import { formOfMeeting } from "../queries/start"
import { correctMeeting } from "./correct"

/**
 * Takes the accepted changes of membership into an event. A small meeting takes them as a correction, so that its seats follow and
 * both the old and the new member are told. Refusals: as `settleOffers` and `correctMeeting`.
 */
export async function takeOffers(
  actor: UserActor,
  input: z.output<typeof settleOffersInput>,
  now: Date,
): Promise<Outcome<{ taken: number }>> {
  const row = await db().meeting.findFirst({
    where: { eventId: input.eventId, cancelledAt: null },
    select: { id: true },
  })
  const small = row && (await smallMeetingFor(actor, row.id))
  if (!small || input.accepted.length === 0) return settleOffers(actor, input)
  if ((await closedOf(input.eventId)).isAdjourned) return refuse({ code: "meeting_closed", title: small.meeting.title })
  const form = await formOfMeeting(actor, small)
  return ledgerTransaction(async (tx): Promise<Outcome<{ taken: number }>> => {
    const taken = (await openOffers(tx, actor, small.event)).filter(({ key }) => input.accepted.includes(key))
    const settled = await settleOffers(actor, { ...input, accepted: [] })
    if (!settled.ok) return settled
    const those = (wanted: string): string[] =>
      taken.filter(({ kind }) => kind === wanted).map(({ member }) => member.personId)
    const joining = those("join")
    const corrected = await correctMeeting(
      actor,
      {
        ...form,
        // New members and new ranks take their place by rank.
        asListed: form.bodyId === "",
        meetingId: small.meeting.id,
        revision: small.meeting.revision,
        personIds: [...form.personIds, ...joining],
        without: [...form.without.filter((id) => !joining.includes(id)), ...those("leave")],
      },
      now,
    )
    return corrected.ok ? accept({ taken: taken.length }) : corrected
  })
}

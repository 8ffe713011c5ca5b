import type { Writing } from "@/lib/core/contracts/change"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import type { Prisma } from "@/lib/generated/prisma/client"
import { type DelegateActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { countComing, loadWaitingParties } from "../queries/attendees"
import { loadReplyForm } from "../queries/questions"
import { admitParties } from "../rules/waiting-list"
import { writeAnswers } from "./write"

/** The places that are left; Infinity without a limit. It is negative if the organiser has entered more people than that. */
export async function countFreePlaces(tx: Tx, eventId: string, hostId?: string): Promise<number> {
  const { places } = await loadReplyForm(tx, eventId)
  return places === null ? Infinity : places - (await countComing(tx, eventId, hostId))
}

/** `countFreePlaces` for somebody on the list. Speakers, staff and whoever has a role in a session never wait. */
export async function countPlacesFor(tx: Tx, eventId: string, id: string, countsOwnParty = false): Promise<number> {
  const free = await countFreePlaces(tx, eventId, countsOwnParty ? id : undefined)
  if (free === Infinity) return free
  const isNeeded = [
    { category: { in: ["SPEAKER", "STAFF"] } },
    { scopes: { some: { role: { not: "ATTEND" } } } },
  ] satisfies Prisma.ParticipationWhereInput[]
  return (await tx.participation.count({ where: { id, OR: isNeeded } })) > 0 ? Infinity : free
}

/** Gives the event's free places to those who wait, and tells them. The caller has locked the event. */
export async function fillEvent({ tx, event, now }: Writing): Promise<void> {
  const waiting = dayOf(now, event.zone) > event.endsOn ? [] : await loadWaitingParties(tx, event.id)
  if (waiting.length === 0) return
  for (const id of admitParties(waiting, await countFreePlaces(tx, event.id)))
    await writeAnswers({ tx, actor: THE_PROGRAM, event, now }, [{ id, reply: "COMING" }])
}

/** Refuses an attendee's own edit, by whichever form, if it takes the event beyond its limit. `presenceIds`: the answers that it has begun with a yes, or ended with a return. */
export async function checkEventLimit(
  tx: Tx,
  { eventId, participationId }: DelegateActor,
  presenceIds: readonly string[],
): Promise<Outcome<null, { readonly code: "event_full" }>> {
  if (presenceIds.length === 0) return accept(null)
  if ((await countPlacesFor(tx, eventId, participationId, true)) >= 0) return accept(null)
  const own = { participationId, ...WHOLE_EVENT, noticeId: null }
  if ((await tx.presence.count({ where: { ...own, answer: "LEAVE", endedAt: null } })) > 0) return accept(null)
  const joins = (await tx.presence.count({ where: { ...own, id: { in: [...presenceIds] } } })) > 0
  return joins ? refuse({ code: "event_full" }) : accept(null)
}

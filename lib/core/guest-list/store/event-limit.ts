import type { Writing } from "@/lib/core/contracts/change"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { type DelegateActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { countComing, loadWaitingParties } from "../queries/attendees"
import { loadReplyForm } from "../queries/questions"
import { admitParties } from "../rules/waiting-list"
import type { Joining } from "../schema"
import { writeAnswers } from "./write"

/** The places that are left; Infinity without a limit. It is negative if the organiser has entered more people than that. */
export async function countFreePlaces(tx: Tx, eventId: string, hostId?: string): Promise<number> {
  const { places } = await loadReplyForm(tx, eventId)
  return places === null ? Infinity : places - (await countComing(tx, eventId, hostId))
}

/** Gives the event's free places to those who wait, and tells them. The caller has locked the event. */
export async function fillEvent({ tx, event, now }: Writing): Promise<void> {
  const waiting = dayOf(now, event.zone) > event.endsOn ? [] : await loadWaitingParties(tx, event.id)
  if (waiting.length === 0) return
  const to: string[] = []
  for (const id of admitParties(waiting, await countFreePlaces(tx, event.id)))
    if ((await writeAnswers({ tx, actor: THE_PROGRAM, event, now }, [{ id, reply: "COMING" }])).ok) to.push(id)
  if (to.length === 0) return
  await tellPeople(
    tx,
    event,
    {
      key: `place:${newId()}`,
      to,
      words(locale) {
        const t = wordsFor(locale, "guestList")
        const line = t("told.admitted", { title: event.title })
        return { title: t("told.placedTitle"), body: "", lines: [line], short: { kind: "notice", gist: line } }
      },
    },
    now,
  )
}

/** Refuses an attendee's own edit, by whichever form, if it takes the event beyond its limit. */
export async function checkEventLimit(
  tx: Tx,
  { eventId, participationId }: DelegateActor,
  { presenceIds, addsGuests }: Joining,
): Promise<Outcome<null, { readonly code: "event_full" }>> {
  if (!addsGuests && presenceIds.length === 0) return accept(null)
  if ((await countFreePlaces(tx, eventId, participationId)) >= 0) return accept(null)
  const own = { participationId, ...WHOLE_EVENT, noticeId: null }
  if ((await tx.presence.count({ where: { ...own, answer: "LEAVE", endedAt: null } })) > 0) return accept(null)
  const joins = addsGuests || (await tx.presence.count({ where: { ...own, id: { in: [...presenceIds] } } })) > 0
  return joins ? refuse({ code: "event_full" }) : accept(null)
}

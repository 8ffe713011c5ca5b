import type { Writing } from "@/lib/core/contracts/change"
import { inviteByMail } from "@/lib/session/invitations/store/send"
import { asRemoved } from "@/lib/session/itineraries/rules/calendar-entries"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { lostEntries, revisionsOf } from "@/lib/session/itineraries/rules/revisions"
import { hasSeveralSessions, sessionsOf } from "@/lib/session/itineraries/rules/sessions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { recordLostEntries } from "@/lib/session/itineraries/store/revised-entries"
import type { VersionStep } from "../rules/addressees"

/** Unless the event asks for invitations, a first version sends one only to these people. */
function withOneSession(plan: PlanSnapshot): Set<string> {
  const sessions = sessionsOf(plan)
  return new Set(plan.people.map(({ id }) => id).filter((id) => !hasSeveralSessions(sessions, id)))
}

/** Brings feeds and mailed invitations up to a new version. `newcomerIds`: the places with a new holder, who is sent all of theirs. */
export async function followCalendars(
  { tx, event, now }: Writing,
  { before, after }: Pick<VersionStep, "before" | "after">,
  newcomerIds: readonly string[],
): Promise<void> {
  const only = before || event.settings.notices.invitations ? undefined : withOneSession(after)
  const revisions = revisionsOf(before, after, only)
  await recordLostEntries(tx, event.id, revisions)
  const ofNewcomers = itinerariesOf(after, new Set(newcomerIds))
  const readerIds = only ? after.people.map(({ id }) => id) : revisions.keys()
  const parts = [...new Set([...readerIds, ...ofNewcomers.keys()])].map((id) => {
    const { was = [], is = [] } = revisions.get(id) ?? {}
    const present = ofNewcomers.get(id) ?? is ?? []
    const lost = lostEntries({ was, is }).map(asRemoved)
    return [id, lost.length > 0 ? [...present, ...lost] : present, was === null || ofNewcomers.has(id)] as const
  })
  await inviteByMail(tx, event, parts, now)
}

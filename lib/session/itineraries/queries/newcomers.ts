import { loadReplies } from "@/lib/core/guest-list/queries/attendees"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { openPart } from "@/lib/core/people/rules/open-part"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import type { LiveAnswers } from "../rules/live-lists"
import type { PlanSnapshot, SnapshotMeeting } from "../schema"
import { loadLiveAnswers } from "./live-answers"

type Event = Parameters<typeof loadReplies>[1]

/** Those who have a personal link, or a host with one, and have said that they come, but are not in the published plan. `among`: only these. */
export async function loadNewcomerIds(
  tx: Tx,
  event: Event,
  plan: PlanSnapshot,
  among?: readonly string[],
): Promise<string[]> {
  const published = new Set(plan.people.map(({ id }) => id))
  const id = among && { in: among.filter((own) => !published.has(own)) }
  if (id?.in.length === 0) return []
  const hasLink = { links: { some: {} } }
  const rows = await tx.participation.findMany({
    where: { id, eventId: event.id, OR: [hasLink, { guestOf: hasLink }] },
    select: { id: true },
  })
  const ids = rows.map((row) => row.id).filter((own) => !published.has(own))
  const replies = await loadReplies(tx, event, ids)
  return ids.filter((id) => replies.get(id) === "COMING")
}

/**
 * The published plan with its newcomers, so that a registration needs no version. They are expected at the published sessions whose
 * audience includes them, at the published times, and have no seats. Callers check permissions.
 */
export async function withNewcomers(
  tx: Tx,
  event: Event,
  plan: PlanSnapshot,
  among?: readonly string[],
): Promise<PlanSnapshot> {
  const ids = await loadNewcomerIds(tx, event, plan, among)
  if (ids.length === 0) return plan
  const people = await participantsOf(event.id, tx, ids)
  const scopes = new Map((await meetingPlansOf(event.id, tx)).map((meeting) => [meeting.id, meeting.scopes]))
  const { absent }: LiveAnswers = JSON.parse(await loadLiveAnswers(tx, event.id, ids))
  const meetings = plan.meetings.map((meeting): SnapshotMeeting => {
    const away = (meeting.startsAt && absent[dayOf(new Date(meeting.startsAt), plan.event.zone)]) || []
    const expected = [...resolveScope(scopes.get(meeting.id) ?? [], people, ["ATTEND"])]
    return {
      ...meeting,
      attend: [...meeting.attend, ...expected.filter((id) => !away.includes(id))],
      notOpenTo: [...(meeting.notOpenTo ?? []), ...away],
    }
  })
  return { ...plan, people: [...plan.people, ...people.map(openPart)], meetings }
}

/** The newcomers who were given the published schedule, and their guests. Unless the draft seats them, they need no new version. */
export async function loadInformedNewcomerIds(tx: Tx, event: Event, plan: PlanSnapshot): Promise<Set<string>> {
  const ids = await loadNewcomerIds(tx, event, plan)
  if (ids.length === 0) return new Set()
  const hasSchedule = { links: { some: { seenVersion: { gt: 0 } } } }
  const rows = await tx.participation.findMany({
    where: { id: { in: ids }, seats: { none: {} }, OR: [hasSchedule, { guestOf: hasSchedule }] },
    select: { id: true },
  })
  return new Set(rows.map(({ id }) => id))
}

import { isOpenSession } from "@/lib/core/meetings/rules/open-session"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { RosterIndex } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan, ScopeItem } from "@/lib/core/meetings/schema"
import { hasLeftList } from "@/lib/core/people/rules/entry-kind"
import { listedAt, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { comesOnOtherDays } from "@/lib/core/presence/rules/other-days"
import { inOnlyOne } from "@/lib/kernel/in-only-one"
import { dayOf } from "@/lib/kernel/zoned"
import type { PlanSnapshot, SnapshotMeeting } from "../schema"

/** What a published session needs so that later answers can be applied to it. */
export function liveLists(
  meeting: MeetingPlan,
  roster: RosterIndex,
  presence: Presence,
): Pick<SnapshotMeeting, "live" | "notOpenTo"> {
  const occasion = heldOf(meeting)
  const attendees = (fits: (item: ScopeItem) => boolean): Set<string> =>
    resolveScope(meeting.scopes.filter(fits), roster, ["ATTEND"])
  const called = attendees(({ optionId }) => !optionId)
  const listed = new Set(listedAt(called, presence, occasion))
  const signedUp = listedAt(
    attendees(({ optionId }) => Boolean(optionId)),
    presence,
    occasion,
  ).filter((id) => !listed.has(id))
  const meant = isOpenSession(meeting, { hasOpenSessions: true }) ? roster.numberOf.keys() : called
  const notOpenTo = [...meant].filter((id) => comesOnOtherDays(presence, id, occasion)).sort()
  const optionIds = meeting.scopes.flatMap(({ optionId }) => optionId ?? []).sort()
  const named = [...new Set(meeting.scopes.flatMap(({ participationId }) => participationId ?? []))].sort()
  return { live: { optionIds, signedUp, named }, ...(notOpenTo.length > 0 && { notOpenTo }) }
}

/** Participation ids: by option of those who have a place in it, and by ISO day of those who do not come. */
export type LiveAnswers = Readonly<Record<"chosen" | "absent", Readonly<Record<string, readonly string[]>>>>

type People = ReadonlyMap<string, { readonly at: number; readonly isFormer: boolean }>

/** Those who speak or chair on the day of a meal. They are at it, whichever days they have. */
function speakersAtMeal({ kind, startsAt }: SnapshotMeeting, { meetings, event: { zone } }: PlanSnapshot): string[] {
  if (kind !== "MEAL" || !startsAt) return []
  const day = dayOf(new Date(startsAt), zone)
  return meetings
    .filter((other) => !other.cancelled && other.startsAt && dayOf(new Date(other.startsAt), zone) === day)
    .flatMap(({ speak, chair, live }) => [...speak, ...chair].filter((id) => live?.named.includes(id)))
}

function withOwnAnswers(
  meeting: SnapshotMeeting,
  answers: LiveAnswers,
  people: People,
  plan: PlanSnapshot,
): SnapshotMeeting {
  const { live, startsAt, attend, notOpenTo: wereAbsent = [], away = [] } = meeting
  if (!live) return meeting
  const were = new Set(attend)
  const isListed = (id: string): boolean => people.has(id) && (!people.get(id)?.isFormer || were.has(id))
  const chosen = new Set(live.optionIds.flatMap((id) => answers.chosen[id] ?? []).filter(isListed))
  const named = new Set([...live.named, ...speakersAtMeal(meeting, plan)])
  for (const { participationId, substituteId } of away)
    for (const ids of [chosen, named]) if (substituteId && ids.has(participationId)) ids.add(substituteId)
  const absent = new Set(startsAt ? answers.absent[dayOf(new Date(startsAt), plan.event.zone)] : [])
  const misses = (id: string): boolean => absent.has(id) && isListed(id) && !chosen.has(id) && !named.has(id)
  const earlier = new Set(live.signedUp)
  const called = new Set(meeting.open ? [] : [...attend.filter((id) => !earlier.has(id)), ...wereAbsent])
  const notOpenTo = [...(meeting.open ? absent : called)].filter(misses).sort()
  const signedUp = [...chosen].filter((id) => !called.has(id))
  const inOrder = (ids: string[]): string[] => ids.sort((a, b) => (people.get(a)?.at ?? 0) - (people.get(b)?.at ?? 0))
  const coming = [...[...called].filter((id) => !misses(id)), ...signedUp]
  if (inOnlyOne(attend, coming).length + inOnlyOne(wereAbsent, notOpenTo).length === 0) return meeting
  const { notOpenTo: _, ...rest } = meeting
  return {
    ...rest,
    attend: inOrder(coming),
    live: { ...live, signedUp: inOrder(signedUp) },
    ...(notOpenTo.length > 0 && { notOpenTo }),
  }
}

/** A published plan with today's choices and days. Whoever no longer attends a session has no seat at it. */
export function withAnswers(plan: PlanSnapshot, answers: LiveAnswers): PlanSnapshot {
  const people: People = new Map(plan.people.map((person, at) => [person.id, { at, isFormer: hasLeftList(person) }]))
  const meetings = plan.meetings.map((meeting) => withOwnAnswers(meeting, answers, people, plan))
  if (meetings.every((meeting, at) => meeting === plan.meetings[at])) return plan
  const seating = plan.seating.map((chart) => {
    const at = meetings.findIndex(({ id }) => id === chart.meetingId)
    const [was, is] = [plan.meetings[at], meetings[at]]
    if (!was || !is || was === is) return chart
    const gone = new Set(was.attend)
    for (const id of [...is.attend, ...is.chair, ...is.speak]) gone.delete(id)
    return { ...chart, seats: chart.seats.filter(({ participationId }) => !gone.has(participationId)) }
  })
  return { ...plan, meetings, seating }
}

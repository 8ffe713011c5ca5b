import type { MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { mayReadFindings } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { stateOfMeeting } from "@/lib/core/meeting-state/queries"
import { phaseAt } from "@/lib/core/meeting-state/rules"
import { answersInUse } from "@/lib/core/office/queries/areas"
import { barredAt } from "@/lib/core/presence/rules/mandates"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { asHeld, scopesOf } from "@/lib/session/itineraries/queries/as-held"
import { loadErased } from "@/lib/session/itineraries/queries/erased"
import { ownerNameIn } from "@/lib/session/tasks/rules/owner-name"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { MEETING_LINES } from "@/lib/workflows/nouns/answers/meeting-lines"
import { loadPlaces } from "@/lib/workflows/placeholders/queries/places"
import { countsText } from "@/lib/workflows/placeholders/rules/counts-text"
import { readinessIn } from "@/lib/workflows/readiness/queries/readiness"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { EVENT_ROW, type ReadinessRow } from "@/lib/workflows/readiness/rules/board"
import { type AreaWork, overtaken, pageLines } from "../rules"

/** The lines of these areas lead to editing what a closed meeting keeps. */
const FIXED_AREAS: readonly string[] = ["people", "seats"]

/** The work of one meeting by area. What concerns a small meeting's event as a whole concerns that meeting. */
function workOf(
  rows: readonly ReadinessRow[],
  tasks: readonly TaskRecord[],
  meetingId: string,
  small: boolean,
): AreaWork[] {
  const general = rows.find(({ id }) => id === EVENT_ROW)?.cells ?? []
  const own = rows.find(({ meetings }) => meetings.some(({ id }) => id === meetingId))?.cells ?? []
  return general.map((ofEvent, at) => ({
    area: ofEvent.area,
    ownerId: own[at]?.ownerId ?? ofEvent.ownerId,
    findings: [
      ...(own[at]?.findings.filter(({ meetingIds }) => meetingIds.includes(meetingId)) ?? []),
      ...(small ? ofEvent.findings : []),
    ],
    tasks: tasks.filter((task) => task.area === ofEvent.area && (small || task.meetingId === meetingId)),
  }))
}

/**
 * Everything that one meeting needs, as the nouns say it. Door staff get only the lines of the meeting itself, without owners
 * or findings. Null when the actor may not see the meeting.
 */
export async function meetingPageFor(actor: UserActor, meetingId: string, locale: Locale, now: Date) {
  const row = await db().meeting.findUnique({ where: { id: meetingId }, select: { eventId: true } })
  const access = row && (await eventFor(actor, row.eventId))
  if (!access) return null
  const { event } = access
  const [{ snapshot, rows, unannounced }, state] = await Promise.all([readinessIn(event), stateOfMeeting(meetingId)])
  const meeting = snapshot.plan.meetings.find(({ id }) => id === meetingId)
  if (!meeting) return null
  const { from, to } = meeting
  const { phase } = from === null || to === null ? state : phaseAt(state, { from, to }, now.getTime())
  const isClosed = state.phase === "closed"
  const atClose = await asHeld(db(), event, {
    meeting: { ...meeting, closed: isClosed },
    participants: snapshot.plan.participants,
  })
  const erased = phase === "closed" ? await loadErased(event, meetingId) : null
  const participants = erased ? [...atClose.participants, ...erased.people] : atClose.participants
  const scopes = [...atClose.meeting.scopes, ...(erased?.meetings.flatMap(scopesOf) ?? [])]
  const facts = phase === "closed" ? { ...snapshot, plan: { ...snapshot.plan, participants } } : snapshot
  const barredIds = from === null || isClosed ? new Set<string>() : barredAt(snapshot.day.mandates, fromMinutes(from))
  const input = {
    ...access,
    actor,
    meeting: { ...atClose.meeting, scopes },
    phase,
    locale,
    barredIds,
    isUnannounced: unannounced.has(meetingId),
  }
  const answering = meeting.cancelled ? [] : await answersInUse(MEETING_LINES)
  const answers = await Promise.all(answering.map((linesOf) => linesOf(input, facts)))
  const mayPlan = mayReadFindings(actor) && !meeting.cancelled
  const t = wordsFor(locale, "meetingPage")
  const areaLine = ({ area, tasks }: AreaWork): MeetingLine => ({
    stage: tasks.length > 0 && tasks.every(({ stage }) => stage === "after") ? "after" : "before",
    order: 70,
    area,
    label: wordsFor(locale, "tasks.areas")(area),
    text: t("tasks", { count: tasks.length }),
    state: "done",
    action: {
      label: t("openArea"),
      href:
        isSmallMeeting(event) && tasks.length > 0
          ? `/events/${event.id}/tasks`
          : `/events/${event.id}/readiness?row=${meetingId}&area=${area}`,
    },
  })
  const words = findingWords(locale, event.zone)
  const byName = mayPlan && isSmallMeeting(event) && phase !== "closed" && !participants.some(({ forUnit }) => forUnit)
  const places = byName ? await loadPlaces(actor, access, now) : []
  // Once people are asked, the overview counts their replies as the table of attendees does.
  const withReplies = (line: MeetingLine): MeetingLine =>
    line.label === wordsFor(locale, "presence.onPage")("people") &&
    barredIds.size === 0 &&
    places.some(({ hasAccepted }) => hasAccepted !== undefined)
      ? {
          ...line,
          text: countsText(places, wordsFor(locale, "unitTable")),
          action: line.action && { ...line.action, href: `/meetings/${meetingId}/units` },
        }
      : line
  const lines = pageLines(
    answers
      .flat()
      .filter(({ stage }) => mayPlan || stage === "during")
      .map(withReplies),
    mayPlan ? workOf(rows, snapshot.work, meetingId, isSmallMeeting(event)) : [],
    areaLine,
  )
    .map((line) => (phase === "closed" && line.stage === "before" ? overtaken(line) : line))
    .map((line) => (isClosed && FIXED_AREAS.includes(line.area ?? "") ? { ...line, action: null } : line))
    .map(({ ownerId, findings: [gravest, ...others], ...line }) => ({
      ...line,
      owner: ownerNameIn(snapshot, ownerId),
      finding: gravest && {
        text: words.finding({ ...gravest, about: undefined }),
        href:
          isSmallMeeting(event) && gravest.code === "without_contact"
            ? `/meetings/${meetingId}/edit`
            : `/events/${event.id}/${gravest.mendPath}`,
        others: others.length,
      },
    }))
  const erasedSeats: Record<string, { text: string }> = {}
  for (const { seatId, participationId } of erased?.seating[0]?.seats ?? [])
    erasedSeats[seatId] = { text: erased?.people.find(({ id }) => id === participationId)?.name ?? "" }
  const hasDayCome = meeting.from !== null && dayOf(fromMinutes(meeting.from), event.zone) <= dayOf(now, event.zone)
  return { ...access, meeting, phase, hasDayCome, isClosed, lines, erasedSeats }
}
export type MeetingPage = NonNullable<Awaited<ReturnType<typeof meetingPageFor>>>

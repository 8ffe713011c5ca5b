import { absentOf, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { groupedBy } from "@/lib/kernel/grouped"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { sitsOrSpeaks } from "@/lib/workflows/late-change/rules/sits-or-speaks"
import type { PlanPair } from "./compare"

/** A person, and the coming meetings at which their answer leaves something to arrange. */
export type OpenAnswer = { readonly id: string; readonly meetingIds: readonly string[] }

export const isComing = ({ cancelled, endsAt }: SnapshotMeeting, now: Date): boolean =>
  !cancelled && endsAt !== null && new Date(endsAt) > now

const awayFrom = (meeting?: SnapshotMeeting): string[] => meeting?.away?.map((away) => away.participationId) ?? []

const byPerson = (pairs: readonly { id: string; meetingId: string }[]): OpenAnswer[] =>
  Array.from(
    groupedBy(pairs, ({ id }) => id),
    ([id, own]) => ({ id, meetingIds: own.map(({ meetingId }) => meetingId) }),
  )

/** Absent people who still have a seat, chair or speak in the draft. They may miss a meeting only at its published time. */
export const findAbsences = (
  { is: draft, meetings }: PlanPair,
  coming: readonly SnapshotMeeting[],
  presence: Presence,
): OpenAnswer[] =>
  byPerson(
    coming.flatMap((meeting) => {
      const { id: meetingId, attend, chair, speak } = meeting
      const known = meetings.was.get(meetingId)?.startsAt
      const atKnownTime =
        known && known !== meeting.startsAt
          ? absentOf([...attend, ...chair, ...speak], presence, { meetingId, startsAt: new Date(known) })
          : []
      const excused = awayFrom(meetings.was.get(meetingId))
      const missing = atKnownTime.map(({ participationId }) => participationId).filter((id) => !excused.includes(id))
      return [...new Set([...awayFrom(meeting), ...missing])]
        .filter((id) => sitsOrSpeaks(draft, meeting, id))
        .map((id) => ({ id, meetingId }))
    }),
  )

/** People whom the published plan excuses from a meeting to which they now come. */
export const findReturns = ({ meetings }: PlanPair, coming: readonly SnapshotMeeting[]): OpenAnswer[] =>
  byPerson(
    coming.flatMap((meeting) => {
      const away = new Set(awayFrom(meeting))
      return awayFrom(meetings.was.get(meeting.id))
        .filter((id) => !away.has(id) && [meeting.attend, meeting.chair, meeting.speak].some((ids) => ids.includes(id)))
        .map((id) => ({ id, meetingId: meeting.id }))
    }),
  )

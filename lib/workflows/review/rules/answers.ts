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

/** Absent people who still have a seat, chair or speak in the draft. */
export const findAbsences = ({ is: draft }: PlanPair, coming: readonly SnapshotMeeting[]): OpenAnswer[] =>
  byPerson(
    coming.flatMap((meeting) =>
      awayFrom(meeting)
        .filter((id) => sitsOrSpeaks(draft, meeting, id))
        .map((id) => ({ id, meetingId: meeting.id })),
    ),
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

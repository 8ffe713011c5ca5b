import { openDraft } from "@/lib/core/events/store/draft"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { type KnownPlan, readPlan } from "../queries/known-plan"
import { type MeetingRoster, rosterOf } from "../queries/roster"
import { changesBetween } from "../rules/changes"
import { inOfficeOrder } from "../rules/office-order"
import { joinedRoom } from "../rules/rooms"
import { type MeetingSummary, summaryOf, timeWords, waitWords } from "../rules/summary"
import type { MeetingPlan, MeetingRefusal } from "../schema"
import type { MeetingChange } from "../schema/step"

/** The draft, opened for a change of its meetings. `meetings` reflect the changes made so far. */
export type OpenedMeetings = KnownPlan & {
  /** The meetings as the transaction found them. */
  readonly initial: readonly MeetingPlan[]
  /** The meetings whose conflicts may be saved: the initial ones, or those at the last `allowConflicts`. */
  readonly allowed: readonly MeetingPlan[]
  /** What has been written so far is saved whatever the rules say, as an import is. */
  allowConflicts(): void
  find(id: string): MeetingPlan | undefined
  /** The meeting as text, for the audit log. */
  summary(meeting: MeetingPlan): Promise<MeetingSummary>
  /** "云溪宾馆·第一会议室"; null when there is no such room, "" for none. */
  roomName(roomId: string | null): Promise<string | null>
  /** Call this after writing meetings, with those created or changed (as stored) and the ids of those deleted. */
  wrote(changed: readonly MeetingPlan[], deleted?: readonly string[]): void
  /** Call this after an import that changed many meetings. Meetings and rooms are read again, and conflicts allowed. */
  wroteMany(): Promise<void>
  /** Call this after writing options or answers, so that the roster is read again. */
  wrotePeople(): void
  /** What has changed since the meetings were read, or since this was called last. */
  takeChanges(): MeetingChange[]
  /** The meetings as they were read, or as they were when this was called last. */
  takeEarlier(): readonly MeetingPlan[]
}

const openedIn = new WeakMap<Tx, Map<string, OpenedMeetings>>()

/**
 * Locks the event's draft (area "meetings") and reads its meetings. A second call in the same transaction returns the
 * same plan. Refusals: no_such_event, not_allowed, event_archived.
 */
export async function openMeetings(
  tx: Tx,
  actor: Actor,
  eventId: string,
): Promise<Outcome<OpenedMeetings, MeetingRefusal>> {
  const known = openedIn.get(tx) ?? new Map<string, OpenedMeetings>()
  openedIn.set(tx, known)
  const before = known.get(eventId)
  if (before) return accept(before)
  const draft = await openDraft(tx, actor, eventId, "meetings")
  if (!draft.ok) return draft
  const opened = openedPlan(tx, await readPlan(draft.value.event, tx))
  known.set(eventId, opened)
  return accept(opened)
}

/** The plans whose meetings this transaction has opened. */
export const plansOpenedIn = (tx: Tx): OpenedMeetings[] => [...(openedIn.get(tx)?.values() ?? [])]

function openedPlan(tx: Tx, read: KnownPlan): OpenedMeetings {
  let { meetings, rooms } = read
  let earlier = meetings
  let taken = meetings
  let allowed = meetings
  let people: Promise<MeetingRoster> | undefined
  const { event } = read
  const find = (id: string) => meetings.find((meeting) => meeting.id === id)
  const opened: OpenedMeetings = {
    event,
    get meetings() {
      return meetings
    },
    initial: meetings,
    get allowed() {
      return allowed
    },
    allowConflicts: () => {
      allowed = meetings
    },
    roster: () => {
      people ??= rosterOf(event, tx)
      return people
    },
    wrotePeople: () => {
      people = undefined
    },
    rooms: () => rooms(),
    find,
    roomName: async (roomId) => {
      if (roomId === null) return ""
      const room = (await opened.rooms()).find((candidate) => candidate.id === roomId)
      return room ? roomTitle(room) : null
    },
    summary: async (meeting) => {
      const room = meeting.roomId === null ? undefined : joinedRoom(meeting, await opened.rooms())
      return summaryOf(meeting, event.zone, {
        room: room ? roomTitle(room) : "",
        parent: (meeting.parentId === null ? undefined : find(meeting.parentId))?.title ?? "",
        waitsFor: (meeting.waitsFor ?? []).map((wait) => waitWords(find(wait.meetingId)?.title ?? "", wait)),
      })
    },
    wrote: (changed, deleted = []) => {
      const gone = new Set([...deleted, ...changed.map(({ id }) => id)])
      meetings = inOfficeOrder([...meetings.filter(({ id }) => !gone.has(id)), ...changed])
    },
    wroteMany: async () => {
      const now = await readPlan(event, tx)
      meetings = now.meetings
      rooms = now.rooms
      allowed = meetings
      earlier = meetings
    },
    takeChanges: () => {
      const changes = changesBetween(earlier, meetings)
      earlier = meetings
      return changes
    },
    takeEarlier: () => {
      const before = taken
      taken = meetings
      return before
    },
  }
  return opened
}

/**
 * The meeting at the revision the user saw. Refuses `meeting_changed_meanwhile`, with its current state, when somebody
 * has changed it.
 */
export async function expectCurrent(
  opened: OpenedMeetings,
  meetingId: string,
  revision: number | null,
): Promise<Outcome<MeetingPlan, MeetingRefusal>> {
  const meeting = opened.find(meetingId)
  if (!meeting) return refuse({ code: "no_such_meeting" })
  if (revision === null || meeting.revision === revision) return accept(meeting)
  const now = [timeWords(meeting.from, meeting.to, opened.event.zone), await opened.roomName(meeting.roomId)]
    .filter(Boolean)
    .join(" ")
  return refuse({ code: "meeting_changed_meanwhile", title: meeting.title, now })
}

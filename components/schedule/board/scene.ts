import type { AddRoomAction } from "@/components/core/venues/new-room-dialog"
import type { SessionPlaces } from "@/lib/core/guest-list/schema"
import type { TrackColour } from "@/lib/core/meetings/rules/tracks"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { KindLabels } from "@/lib/core/meetings/schema/kinds"
import type { VenueDto } from "@/lib/core/venues/schema"
import type { Interval } from "@/lib/kernel/interval"
import type { ConflictPlan, Finding } from "@/lib/schedule/conflicts/schema"
import type { BoardDay, Placement } from "./board-geometry"
import type { HandStore } from "./hand/hand"
import type { Judgement } from "./hand/judgement"
import type { ConflictWords } from "./use-conflict-words"

/** The views of a schedule, in the order of the switch. */
export const VIEWS = ["day", "week", "people", "list"] as const
export type View = (typeof VIEWS)[number]

/** How a day is drawn: with rooms as columns, or as rows. */
export type Layout = "calendar" | "timeline"

/**
 * The open dialog: a meeting; its form (null = a new meeting, `place`: its initial time and room); the finder of rooms
 * and times (null = for a new meeting); a move to confirm; or a meeting to unschedule.
 */
export type OpenedDialog =
  | { what: "panel"; meetingId: string }
  | { what: "form"; meetingId: string | null; place?: Omit<Placement, "meetingId"> }
  | { what: "find"; meetingId: string | null; slot?: Interval; roomOrTime?: "rooms" | "times" }
  | { what: "move"; placement: Placement }
  | { what: "shelve"; meetingId: string }
  | null

/**
 * The data for all views of the schedule: the plan on screen (including own unsaved steps), formatting, and actions.
 */
export type Scene = {
  eventId: string
  plan: ConflictPlan
  venues: readonly VenueDto[]
  /** The event's own venue. */
  venueName?: string
  days: readonly BoardDay[]
  /** The selected day. */
  today: BoardDay
  findings: readonly Finding[]
  editable: boolean
  /** The window is too narrow for a board, so days are shown as lists. */
  narrow: boolean
  layout: Layout
  trackColours: ReadonlyMap<string, TrackColour>
  /** By meeting id, for sessions whose places are limited. */
  places: Readonly<Record<string, SessionPlaces>>
  /** Null when the user may not add rooms. */
  addRoom: AddRoomAction | null
  words: ConflictWords
  /** "08:30" in the event's zone. */
  timeAt: (minutes: number) => string
  /** Two times without their days. */
  spanAt: (from: number, to: number) => string
  /** "云溪宾馆·第一会议室", or the text for "no room". */
  roomName: (roomId: string | null) => string
  /** Day and time of a meeting; "" when it has none. */
  stampOf: (meeting: MeetingPlan) => string
  kindLabels: KindLabels
  hasOpenSessions: boolean
  /** The number of the latest published version. */
  publishedVersion: number | null
  /** The user can go on to review and publish an edit. */
  offersPreview: boolean
  /** Meetings that somebody else has just changed. */
  fresh: ReadonlySet<string>
  hand: HandStore
  judgement: Judgement
  show: (day: string, view: View, layout?: Layout) => void
  open: (what: OpenedDialog) => void
  /**
   * Drops a meeting at a new place. Saved at once if it fits and affects nobody, otherwise after confirmation. `seen`:
   * its revision when it was grabbed.
   */
  place: (placement: Placement, seen?: number) => void
}

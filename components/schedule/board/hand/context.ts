import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Zone } from "@/lib/kernel/zoned"
import type { BoardDay } from "../board-geometry"
import type { Hand, Sketch } from "./hand"

/** What the board shows during dragging. */
export type BoardContext = {
  /** All rooms, for a view that shows none. */
  roomIds: readonly string[]
  isEditable: boolean
  days: readonly BoardDay[]
  today: BoardDay
  zone: Zone
}

/** The actions of the board during dragging. */
export type HandActs = {
  /** The meeting, if it can be moved. */
  pick: (meetingId: string) => MeetingPlan | null
  putDown: (hand: Hand) => void
  /** The meeting has been grabbed. Prepares the answers that will be needed first. */
  ready: (meeting: MeetingPlan) => void
  /** Creates a meeting in an empty space. */
  make: (place: Sketch) => void
  /** Switches to another day while dragging. */
  visit: (iso: string) => void
  /** A click: opens the meeting, or asks for a place if it is unscheduled. */
  look: (meetingId: string, waiting: boolean) => void
  /** 移动到… */
  ask: (meetingId: string) => void
  undo: () => void
  redo: () => void
  say: (key: "lifted" | "back", title: string) => void
}

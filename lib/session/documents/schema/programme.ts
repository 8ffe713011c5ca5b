import type { TrackColour } from "@/lib/core/meetings/rules/tracks"
import type { DocumentHead } from "../schema"

/** A session as the grid, the list and the signs show it. */
export type SessionCard = {
  title: string
  time: string
  /** Always printed beside its colour, so that it can be read in black and white. */
  track: string
  colour: TrackColour
  people: readonly { label: string; names: readonly string[] }[]
  cancelled: boolean
}

export type ListedSession = SessionCard & {
  place: string
  /** For whom it is, or "" if it is for everybody. */
  audience: string
  /** Names the meeting or heading that contains it. */
  partOf: string
  description: string
  notes: readonly string[]
}
export type ProgrammeList = {
  head: DocumentHead
  /** What stands between two names. */
  comma: string
  /** A slot holds the sessions that begin together. */
  days: readonly { title: string; slots: readonly { time: string; sessions: readonly ListedSession[] }[] }[]
}

/** Covers the rows from `top` up to `bottom` and the columns from `left` up to `right`, each without the last. */
type GridCell = {
  top: number
  bottom: number
  left: number
  right: number
  card: SessionCard
  /** The rooms of a meal or break that spans all columns, otherwise "". */
  place: string
}
export type GridPage = {
  day: string
  /** Which of the day's rooms it has, or "" for all. */
  part: string
  /** A room has several columns if its sessions overlap. */
  rooms: readonly { name: string; columns: number }[]
  /** A row lasts until the next session begins or ends. */
  rows: readonly { time: string; minutes: number }[]
  cells: readonly GridCell[]
}
export type ProgrammeGrid = { head: DocumentHead; comma: string; pages: readonly GridPage[] }

export type RoomSigns = {
  head: DocumentHead
  comma: string
  signs: readonly { room: string; day: string; sessions: readonly SessionCard[] }[]
}

export type SessionLists = {
  head: DocumentHead
  columns: { name: string; post: string; signature: string; remark: string }
  lists: readonly {
    title: string
    lines: readonly string[]
    rows: readonly { name: string; post: string; remark: string }[]
    /** Lines on which people write their names. A list that has some is signed instead of ticked. */
    blankLines: number
  }[]
}

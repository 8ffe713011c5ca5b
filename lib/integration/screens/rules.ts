import type { MeetingPhase } from "@/lib/core/meeting-state/schema"
import type { Interval } from "@/lib/kernel/interval"

export type LobbyLine = Interval & {
  readonly id: string
  readonly title: string
  /** The session that it belongs to, or "". */
  readonly session: string
  readonly place: string
  readonly state: MeetingPhase | "cancelled"
}

/** A screen is read from afar, and cannot be scrolled. */
const LINES_ON_A_PAGE = 7

/** One page of a lobby's day: by time, with what is over at the end. A page that does not exist is the first. */
export function lobbyPage(lines: readonly LobbyLine[], asked: number, now: number) {
  const isOver = ({ state, to }: LobbyLine): number =>
    Number(state === "closed" || (state === "cancelled" && to <= now))
  const sorted = [...lines].sort((a, b) => isOver(a) - isOver(b) || a.from - b.from)
  const pages = Math.max(1, Math.ceil(sorted.length / LINES_ON_A_PAGE))
  const page = Number.isInteger(asked) && asked >= 1 && asked <= pages ? asked : 1
  return { page, pages, lines: sorted.slice((page - 1) * LINES_ON_A_PAGE, page * LINES_ON_A_PAGE) }
}

type InRoom = Interval & { readonly phase: MeetingPhase; readonly isSeated: boolean }

/** Whose names the cards of a room show: those of the meeting that is on, even if it has none, or else of the next with seats. */
export const meetingOnCards = <Meeting extends InRoom>(
  meetings: readonly Meeting[],
  now: number,
): Meeting | undefined => {
  const open = meetings.filter(({ phase }) => phase !== "closed").sort((a, b) => a.from - b.from)
  // One that nobody has closed gives way when the next begins.
  const begun = open.filter(({ from, phase }) => from <= now || phase !== "notBegun")
  return begun.at(-1) ?? open.find(({ isSeated }) => isSeated)
}

import { type Interval, overlaps } from "@/lib/kernel/interval"
import { inLanes } from "@/lib/kernel/lanes"

export type CalendarSession = Interval & {
  readonly id: string
  readonly roomIds: readonly string[]
  /** A meal or a break. */
  readonly isPause?: boolean
}

/** A room's id, or null for the column of sessions without a room. */
export type CalendarColumn = string | null

/** A card covers `span` columns from `column` on, or lane `lane` of `lanes` in one column. A band covers all columns. */
export type CalendarCard<Session> = {
  session: Session
  column: number
  span: number
  lane: number
  lanes: number
  isBand: boolean
}

/** More columns than this do not fit a screen, and such a day opens as a timeline. */
export const MOST_COLUMNS = 12

const columnsOf = ({ roomIds }: CalendarSession): readonly CalendarColumn[] => (roomIds.length > 0 ? roomIds : [null])

/** A pause beside which nothing runs is drawn across the whole day, and needs no column. */
const isBand = (session: CalendarSession, sessions: readonly CalendarSession[]): boolean =>
  session.isPause === true && sessions.every((other) => other === session || !overlaps(other, session))

/** The columns that these sessions need, in the order of `roomIds`. That of sessions without a room comes last. */
export function neededColumns(sessions: readonly CalendarSession[], roomIds: readonly string[]): CalendarColumn[] {
  const needed = new Set(sessions.filter((session) => !isBand(session, sessions)).flatMap(columnsOf))
  return [...roomIds, null].filter((column) => needed.has(column))
}

/** Splits sessions into runs that overlap no other run, so that one clash does not narrow the whole day. */
function overlappingRuns<Session extends Interval>(sessions: readonly Session[]): Session[][] {
  const runs: Session[][] = []
  let end = Number.NEGATIVE_INFINITY
  for (const session of [...sessions].sort((a, b) => a.from - b.from)) {
    if (session.from >= end) runs.push([])
    runs[runs.length - 1]?.push(session)
    end = Math.max(end, session.to)
  }
  return runs
}

/**
 * The cards of one day, by time and then from left to right. Sessions that overlap in a room stand side by side. A session in
 * several rooms has one card across the neighbouring columns in which it stands alone, and a card in each of the others.
 */
export function layOutCalendar<Session extends CalendarSession>(
  sessions: readonly Session[],
  columns: readonly CalendarColumn[],
): CalendarCard<Session>[] {
  const bands = new Set(sessions.filter((session) => isBand(session, sessions)))
  const cards = Array.from(
    bands,
    (session): CalendarCard<Session> => ({ session, column: 0, span: columns.length, lane: 0, lanes: 1, isBand: true }),
  )
  const lastCards = new Map<Session, CalendarCard<Session>>()
  for (const [column, id] of columns.entries()) {
    const inColumn = sessions.filter((session) => !bands.has(session) && columnsOf(session).includes(id))
    for (const { laned, lanes } of overlappingRuns(inColumn).map(inLanes))
      for (const { item: session, lane } of laned) {
        const left = lastCards.get(session)
        if (lanes === 1 && left?.lanes === 1 && left.column + left.span === column) left.span += 1
        else {
          const card = { session, column, span: 1, lane, lanes, isBand: false }
          cards.push(card)
          lastCards.set(session, card)
        }
      }
  }
  return cards.sort((a, b) => a.session.from - b.session.from || a.column - b.column || a.lane - b.lane)
}

const TICK_MINUTES = 15

/** The minutes at which the calendar's rows begin and end: each quarter of an hour, and each start and end of a session. */
export function rowTicks(hours: Interval, sessions: readonly Interval[]): number[] {
  const ticks = new Set([hours.to, ...sessions.flatMap(({ from, to }) => [from, to])])
  for (let minute = hours.from; minute < hours.to; minute += TICK_MINUTES) ticks.add(minute)
  return [...ticks].filter((minute) => minute >= hours.from && minute <= hours.to).sort((a, b) => a - b)
}

/** A calendar that can be edited has at least this many columns, and keeps up to this many rooms of the event on every day. */
const FEWEST_COLUMNS = 4
const FEW_ROOMS = 6

/**
 * The columns in which to plan a day: those that it `needs`, and rooms to drag in. These are first the rooms of the event's other
 * days, then any. Without any room there is the column of sessions without one.
 */
export function offeredColumns(
  needs: readonly CalendarColumn[],
  ofEvent: readonly CalendarColumn[],
  roomIds: readonly string[],
): CalendarColumn[] {
  const eventRooms = roomIds.filter((id) => ofEvent.includes(id))
  const columns = new Set([...needs, ...(eventRooms.length <= FEW_ROOMS ? eventRooms : [])])
  for (const id of [...eventRooms, ...roomIds]) if (columns.size < FEWEST_COLUMNS) columns.add(id)
  return [...roomIds, null].filter((column) => columns.has(column) || roomIds.length === 0)
}

import { timeOf } from "@/lib/kernel/zoned"
import type { GridCell, GridPage, ProgrammeGrid } from "../../schema/programme"
import { headOf, type Paper } from "../paper"
import { cardMaker, programmeDays, roomWords, soleVenue, type TimedSession } from "./sessions"

/** With more columns on a landscape sheet, long words no longer fit. */
const MOST_COLUMNS = 8

/** `roomId` is null for sessions without a room. No two sessions of a column overlap. */
type Column = { roomId: string | null; sessions: TimedSession[] }

const overlap = (a: TimedSession, b: TimedSession): boolean => a !== b && a.from < b.to && b.from < a.to

/** A room has as many columns as it has sessions at once. A session that overlaps no other takes all of them. */
function columnsOf(roomId: string | null, sessions: readonly TimedSession[]): Column[] {
  const alone = sessions.filter((session) => !sessions.some((other) => overlap(session, other)))
  const lanes: TimedSession[][] = sessions.length > 0 ? [[]] : []
  for (const session of sessions.filter((other) => !alone.includes(other))) {
    const free = lanes.find((lane) => !lane.some((other) => overlap(session, other)))
    if (free) free.push(session)
    else lanes.push([session])
  }
  return lanes.map((lane) => ({ roomId, sessions: [...lane, ...alone] }))
}

/** Pages with about the same number of columns each. A room's columns stay together, unless they are more than a page has. */
function inPages(rooms: readonly Column[][]): Column[][] {
  const count = rooms.flat().length
  const even = Math.ceil(count / Math.ceil(count / MOST_COLUMNS))
  const pages: Column[][] = []
  for (const room of rooms)
    for (let at = 0; at < room.length; at += MOST_COLUMNS) {
      const columns = room.slice(at, at + MOST_COLUMNS)
      const last = pages.at(-1)
      if (last && last.length < even && last.length + columns.length <= MOST_COLUMNS) last.push(...columns)
      else pages.push(columns)
    }
  return pages
}

/** The runs of neighbouring columns that pass the test. */
function runsOf(columns: readonly Column[], test: (column: Column) => boolean): Pick<GridCell, "left" | "right">[] {
  const runs: { left: number; right: number }[] = []
  for (const [at, column] of columns.entries()) {
    if (!test(column)) continue
    const last = runs.at(-1)
    if (last?.right === at) last.right++
    else runs.push({ left: at, right: at + 1 })
  }
  return runs
}

/**
 * The programme with time running down and rooms across, a day to a page. A session in several rooms is one cell where they are
 * neighbours, and is repeated where they are not. Cancelled sessions are left out. Null when no session has a time on that `day`.
 */
export function programmeGrid(paper: Paper, day?: string): ProgrammeGrid | null {
  const { plan, t } = paper
  const cardOf = cardMaker(paper)
  const tableOf = (columns: readonly Column[]): Pick<GridPage, "rooms" | "rows" | "cells"> => {
    const sessions = [...new Set(columns.flatMap((column) => column.sessions))]
    const edges = [...new Set(sessions.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
    return {
      rooms: [...new Set(columns.map(({ roomId }) => roomId))].map((id) => ({
        name: id === null ? t("programme.noRoom") : roomWords(paper, id),
        columns: columns.filter(({ roomId }) => roomId === id).length,
      })),
      rows: edges.slice(0, -1).map((from, at) => ({
        time: timeOf(new Date(from), plan.event.zone),
        minutes: ((edges[at + 1] ?? from) - from) / 60_000,
      })),
      cells: sessions.flatMap((session) =>
        runsOf(columns, (column) => column.sessions.includes(session)).map((run) => ({
          ...run,
          top: edges.indexOf(session.from),
          bottom: edges.indexOf(session.to),
          card: cardOf(session.meeting),
        })),
      ),
    }
  }
  const pages = programmeDays(paper, day).flatMap(({ title, sessions }) => {
    const scheduled = sessions.filter(({ meeting, from, to }) => !meeting.cancelled && from < to)
    const rooms = [...plan.rooms.map(({ id }) => id), null].map((id) =>
      columnsOf(
        id,
        scheduled.filter(({ roomIds }) => (id === null ? roomIds.length === 0 : roomIds.includes(id))),
      ),
    )
    return inPages(rooms).map((own, at, all) => ({
      day: title,
      part: all.length > 1 ? t("programme.part", { number: at + 1, count: all.length }) : "",
      ...tableOf(own),
    }))
  })
  const head = headOf(paper, t("title.programmeGrid", { event: plan.event.title }), soleVenue(paper))
  return pages.length > 0 ? { head, comma: t("comma"), pages } : null
}

import { z } from "zod"
import { coverAmong, coverOf } from "@/lib/core/findings/rules/cover"
import type { Finding } from "@/lib/core/findings/schema"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { workingDayAfter } from "@/lib/kernel/when/period"
import { dayOf, instantOf, midnightOf, type Zone } from "@/lib/kernel/zoned"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { GATES } from "../schema"
import { EVENT_ROW, isRed, isToPrepare, type ReadinessCell, type ReadinessRow } from "./board"

export type GateClosed = {
  readonly meetingId: string
  readonly gate: string
  readonly startsAt: Date
  readonly redKeys: readonly string[]
  readonly redMembers?: unknown
  readonly reason: string
  readonly at: Date
  readonly byName: string
}

/** What a signature keeps of the red findings it is given for. */
export const signedFor = (reds: readonly Finding[]) => ({
  redKeys: reds.map(({ key }) => key),
  redMembers: Object.fromEntries(reds.flatMap((red) => (red.members ? [[red.key, coverOf(red).members]] : []))),
})

const redMembers = z.record(z.string(), z.array(z.string())).catch({})

/** The other way round: what a signature covers. */
export function coversOfGate(signed: Pick<GateClosed, "redKeys" | "redMembers">) {
  const members = redMembers.parse(signed.redMembers)
  return signed.redKeys.map((findingKey) => ({ findingKey, members: members[findingKey] ?? [] }))
}

/** What gates go by besides the board. `now` is in minutes; `works`: whether the office works on an ISO day. */
type GateGround = {
  readonly zone: Zone
  readonly now: number
  readonly works: (day: string) => boolean
  readonly published: boolean
  readonly work: readonly TaskRecord[]
}

/**
 * The gates of all meetings, by time. What is red for the whole event is red for each. A signature covers
 * the reds it was given for and the time the meeting had: a new red or a new time opens the gate again. Once its time is over
 * (the eve has ended or the next gate is due; the meeting has begun) a gate stays as it was signed.
 * The eve's gate can be closed from the last working day before the meeting, the other on the meeting's day (`opensAt`). A gate is
 * `ready` when the plan is published, nothing is red, and the meeting's tasks that fall due within its time are done.
 */
export function gatesOf<F extends ReadinessCell["findings"][number]>(
  rows: readonly ReadinessRow<F>[],
  closings: readonly GateClosed[],
  { zone, now, works, published, work }: GateGround,
) {
  const tasks = new Map(work.map((task) => [task.id, task]))
  const general = rows.find(({ id }) => id === EVENT_ROW)?.cells ?? []
  const gates = rows.flatMap((row) => {
    const [meeting] = row.meetings
    if (!meeting || !beginsTogether(meeting.kind)) return []
    const start = fromMinutes(meeting.from)
    const reds = [...row.cells, ...general].flatMap((cell) =>
      cell.findings.filter(isRed).map((finding) => ({ finding, ownerId: finding.ownerId ?? cell.ownerId })),
    )
    const keys = reds.map(({ finding }) => finding.key)
    const unfinished = row.cells
      .flatMap(({ taskIds }) => taskIds.flatMap((id) => tasks.get(id) ?? []))
      .filter(isToPrepare)
    const lastWorkingDay = instantOf(workingDayAfter(dayOf(start, zone), -1, works), "12:00", zone) ?? start
    return GATES.map((gate) => {
      const dueAt =
        (gate === "eve" && instantOf(dayAfter(dayOf(start, zone), -1), "17:00", zone)) ||
        fromMinutes(meeting.from - 120)
      const signed = closings.find(
        (closing) =>
          closing.meetingId === row.id && closing.gate === gate && toMinutes(closing.startsAt) === meeting.from,
      )
      const overAt = gate === "eve" ? Math.min(toMinutes(midnightOf(start, zone)), meeting.from - 120) : meeting.from
      const closed =
        signed !== undefined &&
        (now >= overAt || reds.map(({ finding }) => finding).every(coverAmong(coversOfGate(signed))))
      const opensAt = midnightOf(gate === "eve" ? lastWorkingDay : dueAt, zone)
      const openTasks = unfinished.filter((task) => !task.dueAt || toMinutes(new Date(task.dueAt)) <= overAt).length
      const ready = published && reds.length === 0 && openTasks === 0
      const seen = fingerprint([meeting.from, ...keys].sort().join())
      return { row, gate, start, dueAt, opensAt, reds, openTasks, published, ready, signed, closed, seen }
    })
  })
  return gates.sort((a, b) => a.dueAt.getTime() - b.dueAt.getTime())
}

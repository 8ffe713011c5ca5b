import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { contains, type Interval } from "@/lib/kernel/interval"
import type { BusRun, Shuttle } from "../schema"
import { runTime } from "./shuttles"

/** The cause of the ledger's rows. Their `causeId` is the id of the bus, a space and a number. */
export const BUS_HOLD = "BUS_RUN"

/** By the id of each bus of the fleet, the times at which the ledger holds its vehicle. */
export type BusHolds = ReadonlyMap<string, readonly Interval[]>

/** When a bus is in use, waiting at the venue included. Runs that overlap make one span. */
export function spansInUse(
  runs: readonly BusRun[],
  meetings: readonly MeetingPlan[],
): (Interval & { meetingIds: string[] })[] {
  const times = scheduledOf(meetings).flatMap((meeting) =>
    runs
      .filter(({ meetingId }) => meetingId === meeting.id)
      .map((run) => ({ ...runTime(run, meeting), meetingIds: [meeting.id] })),
  )
  const spans: typeof times = []
  for (const time of times.sort((a, b) => a.from - b.from)) {
    const last = spans[spans.length - 1]
    if (last && time.from < last.to)
      Object.assign(last, { to: Math.max(last.to, time.to), meetingIds: [...last.meetingIds, ...time.meetingIds] })
    else spans.push(time)
  }
  return spans
}

/** The ids of the runs of fleet vehicles that no hold covers. */
export const unheldRuns = (shuttles: readonly Shuttle[], holds: BusHolds): string[] =>
  shuttles.flatMap(({ meeting, runs }) =>
    runs
      .filter((run) => holds.get(run.busId)?.every((hold) => !contains(hold, runTime(run, meeting))))
      .map(({ id }) => id),
  )

import type { Say } from "next-intl"
import { clockText } from "@/lib/kernel/day-minutes"
import type { ArrangeConflict, Arranged, Problem } from "@/lib/schedule/arrangement/schema"
import type { ProblemFile } from "./problem-file"

/** `{"score":[hard,medium,soft],"assignments":[{"meeting":id,"start":grain,"room":room}]}`: ids as in the file. */
export const planJson = ({ ids }: ProblemFile, { score, assignments }: Arranged): string =>
  JSON.stringify({
    score,
    assignments: assignments.map(({ start, room }, m) => ({ meeting: ids[m], start, room })),
  })

/** One line per meeting, by time. */
export function planLines(problem: Problem, { assignments }: Arranged, t: Say<"commands.arrange">): string[] {
  const order = [...assignments.keys()].sort(
    (a, b) => (assignments[a]?.start ?? 0) - (assignments[b]?.start ?? 0) || a - b,
  )
  let day = -1
  return order.flatMap((m) => {
    const at = assignments[m]
    const meeting = problem.meetings[m]
    const grain = problem.grains[at?.start ?? -1]
    if (!at || !meeting || !grain) return []
    const last = problem.grains[at.start + meeting.durationInGrains - 1]
    const line = t("line", {
      from: clockText(grain.startMinute),
      to: last ? clockText(last.startMinute + problem.grainMinutes) : "—",
      room: problem.rooms[at.room]?.name ?? "",
      meeting: meeting.id,
    })
    if (grain.day === day) return [line]
    day = grain.day
    return [t("day", { day: day + 1 }), line]
  })
}

/** The remaining conflicts, and the meetings that cannot be placed together. */
export function troubleLines(
  problem: Problem,
  trouble: readonly number[],
  conflict: ArrangeConflict | null,
  t: Say<"commands.arrange">,
): string[] {
  const names = (list: readonly number[]) => list.map((m) => problem.meetings[m]?.id ?? "").join(", ")
  const left = t("left", { count: trouble.length, meetings: names(trouble) })
  if (!conflict) return [left]
  const why = t(`conflict.${conflict.reason}`, { meetings: names(conflict.meetings) })
  return [left, `${why} ${t(conflict.proven ? "proven" : "searched")}`]
}

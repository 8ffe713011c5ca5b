import { MEETING_STAGES, type MeetingLine } from "@/lib/core/contracts/meeting-lines"
import type { Finding } from "@/lib/core/findings/schema"
import type { WorkArea } from "@/lib/core/findings/schema/areas"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { isRed, type ReadinessCell } from "@/lib/workflows/readiness/rules/board"

/** What the readiness board and the tasks know of one area of a meeting. */
export type AreaWork = Pick<ReadinessCell, "area" | "ownerId" | "findings"> & { readonly tasks: readonly TaskRecord[] }

export type PageLine = Omit<MeetingLine, "state"> & {
  readonly state: MeetingLine["state"] | "blocked"
  readonly ownerId: string | null
  /** What is wrong, gravest first. */
  readonly findings: readonly Finding[]
  readonly openTasks: number
}

const inTime = (a: MeetingLine, b: MeetingLine): number =>
  MEETING_STAGES.indexOf(a.stage) - MEETING_STAGES.indexOf(b.stage) || a.order - b.order

/**
 * The nouns' lines in the order of time, each with its owner. The first line of an area also carries its findings and open tasks,
 * and is not done while it has any. An area with work but without a line gets the one that `lineOf` makes.
 */
export function pageLines(
  given: readonly MeetingLine[],
  work: readonly AreaWork[],
  lineOf: (area: AreaWork) => MeetingLine,
): PageLine[] {
  const unlisted = work.filter(
    ({ area, findings, tasks }) => findings.length + tasks.length > 0 && given.every((line) => line.area !== area),
  )
  const seen = new Set<WorkArea>()
  return [...given, ...unlisted.map(lineOf)].sort(inTime).map((line) => {
    const own = work.find(({ area }) => area === line.area)
    const carried = seen.has(line.area) ? undefined : own
    seen.add(line.area)
    const findings = carried?.findings.filter(({ waived, code }) => waived === null && !line.says?.includes(code)) ?? []
    const openTasks = carried?.tasks.filter(({ status }) => status !== "DONE").length ?? 0
    const unfinished = openTasks > 0 && line.state !== "attention" ? "open" : line.state
    const state = findings.some(isRed) ? "blocked" : findings.length > 0 ? "attention" : unfinished
    return { ...line, state, ownerId: own?.ownerId ?? null, findings, openTasks }
  })
}

/** Once the meeting is over, what was not ready before it asks for nothing any more. */
export const overtaken = (line: PageLine): PageLine => ({
  ...line,
  state: line.state === "done" ? "done" : "none",
  findings: [],
})

import { z } from "zod"
import type { TimeAway } from "@/lib/core/holds/schema"
import type { Regrouping } from "@/lib/core/people/schema/regrouping"
import { netChanges } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"

// The columns are those that the `note_plan_row` triggers record.

const nullable = z.string().nullable()
const answer = z.object({
  id: z.string(),
  participationId: z.string(),
  answer: z.string(),
  decision: nullable,
  noticeId: nullable,
  endedAt: nullable,
  returnedAt: nullable,
  substituteId: nullable,
})
const place = z.object({
  id: z.string(),
  eventId: z.string(),
  groupId: nullable,
  duty: z.string(),
  category: z.string(),
  listedUntil: nullable,
  standsForId: nullable,
  tasksOnly: z.boolean(),
})
const death = z.object({ personId: z.string(), day: z.string() })
const hold = z.object({ id: z.string(), subjectId: z.string(), from: z.coerce.date(), to: z.coerce.date() })
const task = z.object({
  id: z.string(),
  eventId: z.string(),
  meetingId: nullable,
  ownerId: nullable,
  sentAt: nullable,
})

type Answer = z.output<typeof answer>
type Place = z.output<typeof place>
type Pair<Row> = { readonly was: Row | null; readonly is: Row | null }

export type InEvent = { readonly id: string; readonly eventId: string }

/** What an edit has changed besides meetings, whichever store wrote it. */
export type PlanChanges = {
  /** Ids of Presence rows. */
  readonly leavesBegun: readonly string[]
  readonly leavesEnded: readonly string[]
  readonly returns: readonly string[]
  readonly removed: readonly InEvent[]
  readonly listed: readonly InEvent[]
  readonly regrouped: readonly (InEvent & Regrouping & { readonly hasNewDuty: boolean })[]
  /** `day` null: the death was taken back. */
  readonly deaths: readonly { readonly personId: string; readonly day: string | null }[]
  readonly awayBegun: readonly TimeAway[]
  readonly awayEnded: readonly string[]
  /** The events in which a task has a new owner. */
  readonly assignedIn: readonly string[]
  /** Tasks that an undo has brought back, and that had been sent. */
  readonly restoredTasks: readonly { readonly id: string; readonly meetingId: string | null }[]
}

const isLeave = (row: Answer | null): boolean =>
  row?.decision === "APPROVED" && row.noticeId === null && (row.answer === "LEAVE" || row.answer === "SUBSTITUTE")
const stands = (row: Answer | null): boolean => isLeave(row) && row?.endedAt === null

/** `singleMeetings`: the events of single meetings, which keep somebody whom they drop as an auditor. */
export function findChanges(noted: readonly RowChange[], singleMeetings: ReadonlySet<string>): PlanChanges {
  const net = netChanges(noted, (table) => [table === "Death" ? "personId" : "id"])
  const pairs = <Row>(table: string, row: z.ZodType<Row>): Pair<Row>[] =>
    net
      .filter((change) => change.table === table)
      .map(({ was, becomes }) => ({ was: was && row.parse(was), is: becomes && row.parse(becomes) }))
  const places = pairs("Participation", place)
  const isListed = (row: Place | null): boolean =>
    row?.listedUntil === null && !row.tasksOnly && !(row.category === "AUDITOR" && singleMeetings.has(row.eventId))
  // Their answers come and go with the row.
  const addedOrDeleted = new Set(places.flatMap(({ was, is }) => (was && is ? [] : ((was ?? is)?.id ?? []))))
  const answers = pairs("Presence", answer).filter(
    ({ was, is }) => !addedOrDeleted.has((was ?? is)?.participationId ?? ""),
  )
  const ended = answers.flatMap(({ was, is }) => (was && stands(was) && !stands(is) ? { ...was, is } : []))
  // The end of the leave has handed back what its substitute held.
  const relieved = new Set(ended.map(({ substituteId }) => substituteId))
  const holds = pairs("Occupancy", hold)
  const tasks = pairs("Task", task)
  const inEvent = ({ id, eventId }: Place): InEvent => ({ id, eventId })
  return {
    leavesBegun: answers.flatMap(({ was, is }) => (is && stands(is) && !stands(was) ? is.id : [])),
    leavesEnded: ended.map(({ id }) => id),
    returns: answers.flatMap(({ was, is }) => (is?.returnedAt && isLeave(is) && !was?.endedAt ? is.id : [])),
    removed: places.flatMap(({ was, is }) =>
      was && isListed(was) && !isListed(is) && !(was.standsForId && relieved.has(was.id)) ? inEvent(was) : [],
    ),
    listed: places.flatMap(({ was, is }) => (is && isListed(is) && !isListed(was) ? inEvent(is) : [])),
    regrouped: places
      .flatMap(({ was, is }) =>
        was && is && was.groupId !== is.groupId
          ? { ...inEvent(is), from: was.groupId, to: is.groupId, hasNewDuty: was.duty !== is.duty }
          : [],
      )
      .sort((a, b) => (a.id < b.id ? -1 : 1)),
    deaths: pairs("Death", death).flatMap(({ was, is }) =>
      was && is ? [] : (is ?? (was ? { personId: was.personId, day: null } : [])),
    ),
    awayBegun: holds.flatMap(({ was, is }) =>
      is && !was ? { id: is.id, personId: is.subjectId, from: is.from, to: is.to } : [],
    ),
    awayEnded: holds.flatMap(({ was, is }) => (was && !is ? was.id : [])),
    assignedIn: [...new Set(tasks.flatMap(({ is }) => (is?.ownerId ? is.eventId : [])))],
    restoredTasks: tasks.flatMap(({ was, is }) => (is?.sentAt && !was ? is : [])),
  }
}

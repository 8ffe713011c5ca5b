import type { Writing } from "@/lib/core/contracts/change"
import { closedOf } from "@/lib/core/events/queries/closed"
import { actorId } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { publish } from "@/lib/workflows/publishing/store/publish"
import { writeVersion } from "@/lib/workflows/publishing/store/write-version"
import { estimateInsertTime } from "./columns"
import { timeInId } from "./evidence"
import type { History } from "./history"

/** By meeting: each shifted value that its times have had, as an ISO instant and in minutes, with the right one. */
export type Corrections = ReadonlyMap<string, ReadonlyMap<unknown, string | number>>

/** Reads the draft and all versions of an event. Call it before the columns are repaired. */
export async function findCorrections(tx: Tx, eventId: string, history: History, now: Date): Promise<Corrections> {
  const select = { id: true, createdAt: true, startsAt: true, endsAt: true }
  const draft = await tx.meeting.findMany({ where: { eventId }, select })
  const insertedAt = new Map(draft.map((row) => [row.id, estimateInsertTime(row, history, now)]))
  const corrections = new Map<string, Map<unknown, string | number>>()
  const add = (
    meeting: { id: string; startsAt: Date | string | null; endsAt: Date | string | null },
    readAt: number,
  ): void => {
    const { id, startsAt, endsAt } = meeting
    if (!startsAt || !endsAt) return
    if (!(history.wasEditShifted(id, readAt) ?? history.wasInsertShifted(insertedAt.get(id) ?? readAt))) return
    const values = corrections.get(id) ?? new Map<unknown, string | number>()
    for (const stored of [new Date(startsAt), new Date(endsAt)]) {
      const right = new Date(history.unshift(stored.getTime()))
      values.set(stored.toISOString(), right.toISOString()).set(stored.getTime() / 60_000, right.getTime() / 60_000)
    }
    corrections.set(id, values)
  }
  for (const meeting of draft) add(meeting, Number.POSITIVE_INFINITY)
  for (const { id } of await tx.planVersion.findMany({ where: { eventId }, select: { id: true } })) {
    const { snapshot } = await tx.planVersion.findUniqueOrThrow({ where: { id }, select: { snapshot: true } })
    for (const meeting of planFormat.open(snapshot).meetings) add(meeting, timeInId(id) ?? 0)
  }
  return corrections
}

/** A copy of a JSON value with the right times in every object that names a meeting, and below it. */
function correctJson(value: unknown, corrections: Corrections, own?: ReadonlyMap<unknown, unknown>): unknown {
  if (Array.isArray(value)) return value.map((item) => correctJson(item, corrections, own))
  if (typeof value !== "object" || value === null) return own?.get(value) ?? value
  const inner = corrections.get(Reflect.get(value, "meetingId") ?? Reflect.get(value, "id")) ?? own
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, correctJson(item, corrections, inner)]))
}

/** A JSON column with times of meetings, and the condition for its rows of the event $1. */
type Frozen = readonly [table: string, column: string, where: string]

const OF_NOTICES = `"noticeId" IN (SELECT id FROM "Notice" WHERE "eventId" = $1 AND kind = 'PUBLISHED')`
/** What participants were shown. */
const PUBLISHED: readonly Frozen[] = [
  ["PlanVersion", "snapshot", `"eventId" = $1 AND status = 'PUBLISHED'`],
  ["NoticeRecipient", "changes", OF_NOTICES],
]
const INTERNAL: readonly Frozen[] = [
  ["PlanVersion", "snapshot", `"eventId" = $1 AND status <> 'PUBLISHED'`],
  ["SeatingRelease", "snapshot", `snapshot->'meeting'->>'id' IN (SELECT id FROM "Meeting" WHERE "eventId" = $1)`],
  ["LateChange", "record", `"eventId" = $1`],
]

async function rewrite(tx: Tx, eventId: string, columns: readonly Frozen[], corrections: Corrections): Promise<void> {
  if (corrections.size === 0) return
  for (const [table, column, where] of columns) {
    const select = `SELECT ctid::text, "${column}"::text AS json FROM "${table}" WHERE ${where}`
    for (const { ctid, json } of await tx.$queryRawUnsafe<{ ctid: string; json: string }[]>(select, eventId)) {
      const corrected = JSON.stringify(correctJson(JSON.parse(json), corrections))
      await tx.$executeRawUnsafe(
        `UPDATE "${table}" SET "${column}" = $1::jsonb WHERE ctid = $2::text::tid`,
        corrected,
        ctid,
      )
    }
  }
}

/**
 * Corrects the frozen plans of an event. Past meetings are corrected in place. Coming ones get a new version that differs from the last only
 * in their times, so that people are notified as of any other change, and nothing else of the draft gets out. Returns how many are notified.
 */
export async function repairVersions(writing: Writing, corrections: Corrections, isArchived: boolean): Promise<number> {
  const { tx, actor, event, now } = writing
  await rewrite(tx, event.id, INTERNAL, corrections)
  const last = await latestPublished(tx, event.id)
  if (!last) return 0
  const plan = planFormat.open(correctJson(last.snapshot, corrections))
  const { closedIds } = await closedOf(event.id, tx)
  const meetingIds = plan.meetings
    .filter(({ startsAt }, index) => startsAt !== last.snapshot.meetings[index]?.startsAt)
    .filter(
      ({ id, endsAt, cancelled }) =>
        !isArchived && !cancelled && !closedIds.includes(id) && new Date(endsAt ?? 0) > now,
    )
    .map(({ id }) => id)
  await rewrite(tx, event.id, PUBLISHED, new Map([...corrections].filter(([id]) => !meetingIds.includes(id))))
  if (meetingIds.length === 0) return 0
  const author = { authorId: actorId(actor), authorName: actor.name, proposedAt: now, note: "更正时间 Corrected times" }
  const versionId = await writeVersion(
    tx,
    { eventId: event.id, draftRevision: last.draftRevision, meetingIds, ...author },
    plan,
  )
  return (await publish(tx, actor, event, versionId, now, null)).affected
}

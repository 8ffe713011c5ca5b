import { db } from "@/lib/platform/db"
import { frozenPlan } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { peopleNamed } from "../rules/record"
import type { ChangeRecord } from "../schema/record"
import type { ChangeHead } from "./page-data"
import { unpublishedRecords } from "./unpublished"

/** Those whom a record names or tells, and the attendees and task workers of the meetings that it moves or cancels. */
async function loadReach(record: ChangeRecord, plan: PlanSnapshot | null): Promise<string[]> {
  const { places, halls, days, told, undo } = record
  const meetingIds = [...[...places, ...halls].map(({ meetingId }) => meetingId), ...(days?.cancelledIds ?? [])]
  const meetings = plan?.meetings.filter(({ id }) => days || meetingIds.includes(id)) ?? []
  const tasks = await db().task.findMany({
    where: { meetingId: { in: meetingIds } },
    select: { ownerId: true, helpers: { select: { participationId: true } } },
  })
  return [
    ...peopleNamed(record),
    ...[...told, ...(undo?.told ?? [])].map(({ id }) => id),
    ...meetings.flatMap(({ attend, chair, speak, serve }) => [...attend, ...chair, ...speak, ...serve]),
    ...tasks.flatMap(({ ownerId }) => ownerId ?? []),
    ...tasks.flatMap(({ helpers }) => helpers.map(({ participationId }) => participationId)),
  ]
}

/**
 * The participation ids of those whom one late change concerns. Its version may carry other changes too, whose people are left out.
 * A recipient whom no change accounts for stays in, so that nobody is overlooked. Callers check permissions.
 */
export async function loadConcernedIds(eventId: string, { id, record, version }: ChangeHead): Promise<Set<string>> {
  if (!version) return new Set()
  const [plan, carried, recipients] = await Promise.all([
    frozenPlan(db(), eventId, version.id),
    unpublishedRecords(db(), eventId, version.lateChangeIds),
    db().noticeRecipient.findMany({ where: { notice: { versionId: version.id } }, select: { participationId: true } }),
  ])
  const others = carried.filter((change) => change.id !== id)
  const ofOthers = new Set((await Promise.all(others.map((change) => loadReach(change.record, plan)))).flat())
  const rest = recipients.map(({ participationId }) => participationId).filter((own) => !ofOthers.has(own))
  return new Set([...(await loadReach(record, plan)), ...rest])
}

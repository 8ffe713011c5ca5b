import type { Writing } from "@/lib/core/contracts/change"
import { authorsOf, mayCheckVersion } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { withheldReasons } from "@/lib/core/presence/policy"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { PLAN_KEY, storedPlan } from "@/lib/session/itineraries/queries/stored-plan"
import { frozenPlan, latestPublished, publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { diffSnapshots } from "@/lib/session/itineraries/rules/diff"
import { countOthersToTell, loadToldIds, stepOf } from "@/lib/workflows/publishing/queries/addressees"
import { toldByLateChanges, withTold } from "@/lib/workflows/publishing/queries/late-told"
import { AWAITS_LATER_CHECK } from "@/lib/workflows/publishing/queries/waiting"
import { touchesSoon } from "@/lib/workflows/publishing/rules/addressees"
import { movedBy, peopleNamed } from "../rules/record"
import { several } from "../rules/several"
import type { Several } from "../schema/lines"
import { type ChangeRecord, recordFormat } from "../schema/record"

export type ToCheck = {
  event: EventHead
  versionId: string
  /** The number it gets when it is published. */
  number: number
  /** Oldest first. `undone`: it was published, and this version takes it back. */
  changes: { id: string; record: ChangeRecord; byName: string; at: Date; undone: boolean }[]
  /** How many people are told. */
  told: number
  /** Those of them whom these changes do not explain: other edits of the same seats or lists go out with them. Nobody without `changes`. */
  besides: Several
  /** Why it was published already, to be checked afterwards; null while it waits. */
  ahead: string | null
  /** One of its meetings is running or begins within a day. */
  isUrgent: boolean
}

/** The ids of those whom a proposed version will tell. Nobody, once it is published. Callers check permissions. */
async function toldByVersion(reading: Writing, versionId: string): Promise<string[]> {
  const { tx } = reading
  const eventId = reading.event.id
  const version = await tx.planVersion.findFirst({
    where: { id: versionId, status: "PROPOSED" },
    select: { lateChangeIds: true, authorId: true },
  })
  const plan = version && (await frozenPlan(tx, eventId, versionId))
  const published = plan && (await latestPublished(tx, eventId))
  if (!version || !plan || !published) return []
  const step = await stepOf(reading, { before: published.snapshot, after: plan, changeIds: version.lateChangeIds })
  return [...(await loadToldIds(reading, step, [version.authorId, actorId(reading.actor)]))]
}

/**
 * The late changes that wait to be checked in an event, before or after they are published. Null when there are none, or
 * when the actor may not check them: nobody checks their own.
 */
export async function changeToCheck(actor: Actor, eventId: string, now: Date = clock.now()): Promise<ToCheck | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const versions = await db().planVersion.findMany({
    where: { eventId, urgent: true, OR: [{ status: "PROPOSED" }, AWAITS_LATER_CHECK] },
    select: {
      ...PLAN_KEY,
      authorId: true,
      coAuthorIds: true,
      lateChangeIds: true,
      meetingIds: true,
      number: true,
      note: true,
      proposedAt: true,
    },
    orderBy: { proposedAt: "desc" },
  })
  const version = versions.find((row) => mayCheckVersion(actor, access.membership, authorsOf(row)))
  if (!version) return null
  const rows = await db().lateChange.findMany({
    where: { id: { in: version.lateChangeIds } },
    omit: { before: true },
    orderBy: [{ at: "asc" }, { id: "asc" }],
  })
  const changes = rows.map(({ id, record, at, byName, undoneAt, undoneByName }) => ({
    id,
    record: { ...recordFormat.open(record), ...withheldReasons(actor, access.membership) },
    ...(undoneAt && undoneAt <= version.proposedAt
      ? { undone: true, at: undoneAt, byName: undoneByName ?? "" }
      : { undone: false, at, byName }),
  }))
  const number = version.number ?? ((await latestPublished(db(), eventId))?.number ?? 0) + 1
  const plan = await storedPlan(db(), version)
  const before = await publishedPlan(db(), eventId, number - 1)
  const differences = diffSnapshots(before ?? plan, plan)
  const records = changes.map(({ record }) => record)
  const remarks = withTold(new Map(), await toldByLateChanges(db(), version.lateChangeIds))
  const named = new Set([...records.flatMap(peopleNamed), ...remarks.keys()])
  const movedIds = movedBy(records)
  const cancelledIds = new Set(records.flatMap(({ days }) => days?.cancelledIds ?? []))
  const ahead = version.number === null ? null : version.note
  const reading = { tx: db(), event: access.event, now }
  const toldIds = new Set(
    ahead === null
      ? await toldByVersion({ ...reading, actor }, version.id)
      : (
          await db().noticeRecipient.findMany({
            where: { notice: { versionId: version.id } },
            select: { participationId: true },
          })
        ).map(({ participationId }) => participationId),
  )
  const others = await countOthersToTell(reading, { before, after: plan }, toldIds, [version.authorId, actorId(actor)])
  const besides = plan.people.filter(
    ({ id }) =>
      records.length > 0 &&
      toldIds.has(id) &&
      !named.has(id) &&
      differences
        .get(id)
        ?.some(
          (change) =>
            !("meetingId" in change && (movedIds.has(change.meetingId) || cancelledIds.has(change.meetingId))),
        ),
  )
  return {
    event: access.event,
    versionId: version.id,
    number,
    changes,
    told: toldIds.size + others,
    besides: several(besides),
    ahead,
    isUrgent: touchesSoon({ before, after: plan }, version.meetingIds, now),
  }
}

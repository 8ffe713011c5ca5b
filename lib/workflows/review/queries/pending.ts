import { closedOf } from "@/lib/core/events/queries/closed"
import type { EventHead } from "@/lib/core/events/schema"
import { type KnownPlan, readPlan } from "@/lib/core/meetings/queries/known-plan"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { type PresenceScope, scopeCovers, scopeOf } from "@/lib/core/presence/rules/scope"
import type { Tx } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { type Unpublished, unpublishedRecords } from "@/lib/workflows/late-change/queries/unpublished"
import { findAbsences, findReturns, isComing, type OpenAnswer } from "../rules/answers"
import { findParts, PlanPair } from "../rules/compare"
import { groupParts } from "../rules/dependencies"
import { findLateTies } from "../rules/late-ties"
import type { Part, PendingChange } from "../schema"

/** An approved absence whose seats and roles nobody has arranged yet. */
type OpenLeave = {
  readonly id: string
  readonly participationId: string
  readonly scope: PresenceScope
  readonly substituteId: string | null
}

export type Pending = {
  /** The published plan and the draft. */
  readonly pair: PlanPair
  readonly changes: readonly PendingChange[]
  readonly leaves: readonly OpenLeave[]
  readonly returns: readonly OpenAnswer[]
  readonly records: readonly Unpublished[]
  readonly presence: Presence
  /** The draft's meetings and people, unless a submitted version was compared. */
  readonly read?: KnownPlan
}

export type Published = { readonly snapshot: PlanSnapshot; readonly draftRevision: number }

async function loadOpenLeaves(tx: Tx, pair: PlanPair, absences: readonly OpenAnswer[]): Promise<OpenLeave[]> {
  if (absences.length === 0) return []
  const participationId = { in: absences.map(({ id }) => id) }
  const rows = await tx.presence.findMany({
    where: { participationId, answer: { not: "ATTEND" }, decision: "APPROVED", noticeId: null, endedAt: null },
    orderBy: { id: "asc" },
  })
  const arranged = await tx.$queryRaw<{ id: string | null }[]>`
    SELECT coalesce(record->>'presenceId', record->>'standingLeaveId') AS id FROM "LateChange"
    WHERE "eventId" = ${pair.is.event.id} AND "undoneAt" IS NULL AND record->'toArrange' IS NULL`
  const covers = (scope: PresenceScope, meetingId: string): boolean =>
    [pair.meetings.is, pair.meetings.was].some((meetings) =>
      scopeCovers(scope, { meetingId, startsAt: new Date(meetings.get(meetingId)?.startsAt ?? 0) }),
    )
  return rows
    .filter((row) => arranged.every(({ id }) => id !== row.id))
    .map((row) => ({
      id: row.id,
      participationId: row.participationId,
      scope: scopeOf(row),
      substituteId: row.substituteId,
    }))
    .filter((leave) =>
      absences.some(
        ({ id, meetingIds }) => id === leave.participationId && meetingIds.some((own) => covers(leave.scope, own)),
      ),
    )
}

type Submitted = { readonly snapshot: PlanSnapshot; readonly lateChangeIds: readonly string[] }

/** Everything that the draft would publish, or else a `submitted` version. Callers check permissions. */
export async function loadPending(
  tx: Tx,
  event: EventHead,
  published: Published,
  now: Date,
  submitted?: Submitted,
): Promise<Pending> {
  const presence = await presenceOf(event.id, tx)
  const read = submitted ? undefined : await readPlan(event, tx)
  const next = submitted?.snapshot ?? planFormat.freeze(await draftPlan(tx, event, read, presence))
  const pair = new PlanPair(published.snapshot, next)
  const { closedIds } = await closedOf(event.id, tx)
  const coming = pair.is.meetings.filter((meeting) => isComing(meeting, now) && !closedIds.includes(meeting.id))
  const seated = findAbsences(pair, coming, presence)
  const leaves = submitted ? [] : await loadOpenLeaves(tx, pair, seated)
  const absences = seated.filter(({ id }) => leaves.some(({ participationId }) => participationId === id))
  const returns = findReturns(pair, coming)
  const records = await unpublishedRecords(tx, event.id, submitted?.lateChangeIds)
  const parts: Part[] = [
    ...records.map(({ id }) => ({ kind: "record" as const, id })),
    ...absences.map(({ id }) => ({ kind: "absence" as const, id })),
    ...returns.map(({ id }) => ({ kind: "return" as const, id })),
    ...findParts(pair),
  ]
  const substituteIds = leaves.flatMap(({ substituteId }) => substituteId ?? [])
  const late = findLateTies(pair, { records, absences, returns, substituteIds, presence })
  return { pair, changes: groupParts(pair, parts, late), leaves, returns, records, presence, read }
}

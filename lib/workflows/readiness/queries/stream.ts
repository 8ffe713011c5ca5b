import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { isEventUnderWay } from "@/lib/core/events/rules/under-way"
import type { EventHead } from "@/lib/core/events/schema"
import { coverAmong } from "@/lib/core/findings/rules/cover"
import { type EndedPart, endedMeetingIds } from "@/lib/core/findings/rules/ended"
import { findAll } from "@/lib/core/findings/rules/find"
import type { Finding } from "@/lib/core/findings/schema"
import type { KnownPlan } from "@/lib/core/meetings/queries/known-plan"
import { areasOff } from "@/lib/core/office/queries/areas"
import { severitiesOf } from "@/lib/core/office/queries/settings"
import { toMinutes } from "@/lib/kernel/interval"
import { oncePer, Recent } from "@/lib/kernel/recent"
import { chosenFor } from "@/lib/kernel/severity"
import { clock } from "@/lib/platform/clock"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { perRequest } from "@/lib/platform/per-request"
import { foldSlotFindings } from "@/lib/schedule/conflicts/checks"
import { type WaivedBy, waiversInForce } from "@/lib/schedule/conflicts/queries/waivers"
import { checksInUse, type EventSnapshot } from "../rules/registry"
import { draftSnapshot } from "./draft"
import { snapshotOf } from "./snapshot"

export type JudgedFinding = Finding & {
  readonly waived: WaivedBy | null
  /** The conflicts of the single groups, if this is the conflict of a slot. */
  readonly parts?: readonly JudgedFinding[]
}
export type FindingStream = { readonly snapshot: EventSnapshot; readonly findings: readonly JudgedFinding[] }

const findingsOf = oncePer((snapshot: EventSnapshot): readonly Finding[] =>
  findAll(
    checksInUse(snapshot.office.areasOff, assemblyOf(snapshot.event)),
    { ...snapshot, endedIds: endedMeetingIds(snapshot) },
    chosenFor(snapshot.office, snapshot.event.settings),
  ),
)

/**
 * Identifies the state of an event and the office, for every change writes an audit entry. The event's newest alone is not
 * enough, because entries are not committed in order.
 */
export async function stateOf({ id: eventId, draftRevision }: EventHead): Promise<string> {
  const entries = await db().$queryRaw<{ id: bigint }[]>`
    ${PREPARED} (SELECT id FROM "AuditEntry" WHERE "eventId" IS NULL ORDER BY "eventId" DESC, id DESC LIMIT 1)
    UNION ALL (SELECT id FROM "AuditEntry" WHERE "eventId" = ${eventId} ORDER BY id DESC LIMIT 40)`
  return [draftRevision, ...entries.map(({ id }) => id)].join()
}

/**
 * How many events are cached, and for how long (milliseconds). Changes of other events to shared rooms appear after
 * that time, and so does what only the clock changes.
 */
const KEPT = 3
const FRESH = 60_000
const recent = new Recent<{ state: string; at: number; snapshot: Promise<EventSnapshot> }>(KEPT)

/** For whoever has learnt that the findings a page showed were out of date. */
export const forgetFindings = (eventId: string): void => recent.delete(eventId)

/** Read once per state of an event, not for every page that shows a number. */
async function readOnce(event: EventHead): Promise<EventSnapshot> {
  const state = await stateOf(event)
  const now = clock.now().getTime()
  const last = recent.get(event.id)
  if (last?.state === state && now - last.at < FRESH) return last.snapshot
  const snapshot = snapshotOf(event)
  recent.set(event.id, { state, at: now, snapshot })
  snapshot.catch(() => recent.delete(event.id))
  return snapshot
}

const readForRequest = perRequest(() => new Map<string, Promise<EventSnapshot>>())

/** What the checks read of an event, without running them. It is cached for the request. Callers check permissions. */
export function snapshotForPage(event: EventHead): Promise<EventSnapshot> {
  const known = readForRequest()
  const key = `${event.id} ${event.draftRevision}`
  const snapshot = known.get(key) ?? readOnce(event)
  known.set(key, snapshot)
  return snapshot
}

/**
 * All findings of an event from all nouns, with the chosen severities and the waivers. Callers check permissions.
 */
export async function findingStream(event: EventHead, tx?: Tx): Promise<FindingStream> {
  const [snapshot, waivers] = await Promise.all([
    tx ? snapshotOf(event, tx) : snapshotForPage(event),
    waiversInForce(event.id, tx ?? db()),
  ])
  return { snapshot, findings: foldSlotFindings(withWaivers(findingsOf(snapshot), waivers), snapshot.plan) }
}

/** The findings that waivers and event files refer to: unfolded, and with those of past meetings. Callers check permissions. */
export async function loadAllFindings(event: EventHead, tx: Tx = db()): Promise<JudgedFinding[]> {
  return judged(event, await snapshotOf(event, tx), tx)
}

/** The stream with the findings of past meetings too, for the review after an event. Callers check permissions. */
export async function findingsForReview(event: EventHead, tx?: Tx): Promise<JudgedFinding[]> {
  const snapshot = await (tx ? snapshotOf(event, tx) : snapshotForPage(event))
  return foldSlotFindings(await judged(event, snapshot, tx ?? db()), snapshot.plan)
}

/**
 * The part of the stream that a late change must not make worse: conflicts, seats and key tasks.
 * Callers check permissions.
 */
export async function draftFindings(event: EventHead, tx: Tx, read?: KnownPlan): Promise<JudgedFinding[]> {
  return judged(event, withEnded(event, await draftSnapshot(event, tx, read)), tx)
}

/** Yesterday's seats cannot be fixed, so they do not hold up today's version. */
function withEnded(event: EventHead, snapshot: Partial<EventSnapshot>): Partial<EventSnapshot> & EndedPart {
  const { plan, closedIds } = snapshot
  const now = clock.now()
  if (!plan || !isEventUnderWay(event, now)) return snapshot
  return { ...snapshot, endedIds: endedMeetingIds({ plan, closedIds, now: toMinutes(now) }) }
}

async function judged(event: EventHead, snapshot: Partial<EventSnapshot>, tx: Tx): Promise<JudgedFinding[]> {
  const findings = findAll(checksInUse(await areasOff(tx), assemblyOf(event)), snapshot, await severitiesOf(event, tx))
  return withWaivers(findings, await waiversInForce(event.id, tx))
}

function withWaivers(findings: readonly Finding[], waivers: ReadonlyMap<string, WaivedBy>): JudgedFinding[] {
  const waiverOf = coverAmong([...waivers.values()])
  return findings.map((finding) => ({ ...finding, waived: waiverOf(finding) ?? null }))
}

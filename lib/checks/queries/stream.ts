import type { EventHead } from "@/lib/events/schema"
import { coverAmong } from "@/lib/findings/rules/cover"
import { type Chosen, type FindMemory, findAll } from "@/lib/findings/rules/find"
import type { Finding } from "@/lib/findings/schema"
import { Recent } from "@/lib/kernel/recent"
import { isSame } from "@/lib/kernel/same"
import type { KnownPlan } from "@/lib/meetings/queries/known-plan"
import { type WaivedBy, waiversInForce } from "@/lib/occupancy/queries/waivers"
import { officeSettingsOf } from "@/lib/office/queries/settings"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { perRequest } from "@/lib/platform/per-request"
import { taskRecordsAgain } from "@/lib/tasks/queries/tasks"
import { CHECKS, type EventSnapshot } from "../rules/registry"
import { draftSnapshot, scheduleSnapshot, wholeSnapshot } from "./snapshot"

export type JudgedFinding = Finding & { readonly waived: WaivedBy | null }
export type FindingStream = { readonly snapshot: EventSnapshot; readonly findings: readonly JudgedFinding[] }

type Found = { readonly snapshot: EventSnapshot; readonly findings: readonly Finding[]; readonly memory: FindMemory }

async function findingsOf(
  event: EventHead,
  snapshot: Partial<EventSnapshot>,
  tx?: Tx,
  memory?: FindMemory,
): Promise<Finding[]> {
  const office = await officeSettingsOf(tx)
  const chosen: Chosen = { ...office.severities, ...event.settings.severities }
  return findAll(CHECKS, snapshot, chosen, memory)
}

async function findIn(event: EventHead, tx?: Tx, read?: KnownPlan): Promise<Found> {
  const snapshot = await wholeSnapshot(event, { tx, read })
  const memory: FindMemory = new Map()
  return { snapshot, memory, findings: await findingsOf(event, snapshot, tx, memory) }
}

/** Nouns of the audit log that leave the plan, the people and the seats as they are, with the part that each does change. */
const CHANGED_BY = new Map<string, keyof EventSnapshot | null>([
  ["task", "work"],
  ["wording", "texts"],
  ["script", "sheets"],
  ["duty", "duty"],
  ["incident", "trouble"],
  ["contingency", "trouble"],
  ["finding", null],
  ["gate", null],
  ["file", null],
])

/** Reads and checks only the parts of these nouns again, when nothing else was written after the audit entry `since`. Otherwise null. */
async function findAgain(event: EventHead, before: Promise<Found>, since: bigint): Promise<Found | null> {
  const written = await db().auditEntry.groupBy({
    by: ["action", "subjectId"],
    where: { eventId: event.id, id: { gt: since } },
  })
  const parts = written.map(({ action }) => CHANGED_BY.get(action.split(".")[0] ?? ""))
  if (parts.length === 0 || parts.includes(undefined)) return null
  const { snapshot: old, memory } = await before
  const kept: { -readonly [Part in keyof EventSnapshot]?: EventSnapshot[Part] } = { ...old }
  for (const part of parts) if (part) delete kept[part]
  kept.work ??= await taskRecordsAgain(event.id, old.work, new Set(written.map(({ subjectId }) => subjectId)))
  const snapshot = await wholeSnapshot(event, { kept })
  return { snapshot, memory, findings: await findingsOf(event, snapshot, undefined, memory) }
}

/**
 * How many events are cached, and for how long (milliseconds). Changes of other events to shared rooms appear after
 * that time, and so does what only the clock changes.
 */
const KEPT = 3
const FRESH = 60_000
type State = { readonly revision: number; readonly own: bigint; readonly office: bigint }
const recent = new Recent<{ state: State; at: number; found: Promise<Found> }>(KEPT)

/** For whoever has learnt that the findings a page showed were out of date. */
export const forgetFindings = (eventId: string): void => recent.delete(eventId)

/** Identifies the state of the event and the office. Every change writes an audit entry, which changes it. */
async function stateOf({ id, draftRevision }: EventHead): Promise<State> {
  const newest = async (eventId: string | null) =>
    (await db().auditEntry.findFirst({ where: { eventId }, orderBy: { id: "desc" }, select: { id: true } }))?.id ?? 0n
  const [own, office] = await Promise.all([newest(id), newest(null)])
  return { revision: draftRevision, own, office }
}

/** Computed once per state of an event, not for every page that shows a number. */
async function findOnce(event: EventHead): Promise<Found> {
  const state = await stateOf(event)
  const now = clock.now().getTime()
  const last = recent.get(event.id)
  const before = last && now - last.at < FRESH && last.state.office === state.office ? last : undefined
  if (before && isSame(before.state, state)) return before.found
  const found = before
    ? findAgain(event, before.found, before.state.own).then((again) => again ?? findIn(event))
    : findIn(event)
  recent.set(event.id, { state, at: before?.at ?? now, found })
  found.catch(() => recent.delete(event.id))
  return found
}

const foundOnce = perRequest(() => new Map<string, Promise<Found>>())

/** Cached for the request. */
function findForPage(event: EventHead): Promise<Found> {
  const known = foundOnce()
  const key = `${event.id} ${event.draftRevision}`
  const found = known.get(key) ?? findOnce(event)
  known.set(key, found)
  return found
}

/**
 * All findings of an event from all nouns, with the chosen severities and the waivers. Callers check permissions.
 * `read`: the plan, if it has been read already.
 */
export async function findingStream(event: EventHead, tx?: Tx, read?: KnownPlan): Promise<FindingStream> {
  const { snapshot, findings } = await (tx ? findIn(event, tx, read) : findForPage(event))
  return { snapshot, findings: await withWaivers(event, findings, tx ?? db()) }
}

/**
 * The part of the stream that a late change must not make worse: conflicts, seats and key tasks.
 * Callers check permissions.
 */
export async function draftFindings(event: EventHead, tx: Tx, read?: KnownPlan): Promise<JudgedFinding[]> {
  return withWaivers(event, await findingsOf(event, await draftSnapshot(event, tx, read), tx), tx)
}

/** The part of draftFindings that needs no seats, which take most of the time. Callers check permissions. */
export async function scheduleFindings(event: EventHead, tx: Tx, read?: KnownPlan): Promise<JudgedFinding[]> {
  return withWaivers(event, await findingsOf(event, await scheduleSnapshot(event, tx, read), tx), tx)
}

async function withWaivers(event: EventHead, findings: readonly Finding[], tx: Tx): Promise<JudgedFinding[]> {
  const waiverOf = coverAmong([...(await waiversInForce(event.id, tx)).values()])
  return findings.map((finding) => ({ ...finding, waived: waiverOf(finding) ?? null }))
}

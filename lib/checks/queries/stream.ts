import { stalePrints } from "@/lib/documents/queries/stale-prints"
import type { EventHead } from "@/lib/events/schema"
import { type Chosen, findAll } from "@/lib/findings/rules/find"
import type { Finding } from "@/lib/findings/schema"
import { Recent } from "@/lib/kernel/recent"
import type { KnownPlan } from "@/lib/meetings/queries/known-plan"
import { judgedFindings } from "@/lib/occupancy/queries/findings"
import { type WaivedBy, waiversInForce } from "@/lib/occupancy/queries/waivers"
import { officeSettingsOf } from "@/lib/office/queries/settings"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { perRequest } from "@/lib/platform/per-request"
import { seatingStates } from "@/lib/seating/queries/overview"
import { rostrumAlarms } from "@/lib/seating/queries/release"
import { situationsIn } from "@/lib/seating/queries/situation"
import type { TaskKind } from "@/lib/tasks/schema"
import { CHECKS, type EventSnapshot } from "../rules/registry"

export type JudgedFinding = Finding & { readonly waived: WaivedBy | null }
export type FindingStream = { readonly snapshot: EventSnapshot; readonly findings: readonly JudgedFinding[] }

/** Reads the data for the checks of schedule and tasks, at once as far as possible. A transaction sends its queries in turn. */
async function scheduleSnapshot(
  event: EventHead,
  tx?: Tx,
  read?: KnownPlan,
): Promise<Pick<EventSnapshot, "plan" | "tasks">> {
  const select = { meetingId: true, kind: true, ownerId: true } as const
  const [{ plan }, tasks] = await Promise.all([
    judgedFindings(event, tx, read),
    (tx ?? db()).task.findMany({ where: { eventId: event.id }, select }),
  ])
  return { plan, tasks: tasks.map((task) => ({ ...task, kind: task.kind as TaskKind })) }
}

/** The same with the seats. */
async function draftSnapshot(event: EventHead, tx?: Tx, read?: KnownPlan): Promise<Omit<EventSnapshot, "prints">> {
  const client = tx ?? db()
  const { plan, tasks } = await scheduleSnapshot(event, tx, read)
  const situations = await situationsIn({ eventId: event.id, ...plan }, null, client)
  const [states, alarms] = await Promise.all([
    seatingStates(event, client, situations),
    rostrumAlarms(event, situations, client),
  ])
  return {
    plan,
    seating: states.flatMap(({ meetingId, title, from, plan: seats }) =>
      seats ? [{ meetingId, title, from, findings: seats.findings, alarm: alarms.get(meetingId) ?? null }] : [],
    ),
    tasks,
  }
}

type Found = { readonly snapshot: EventSnapshot; readonly findings: readonly Finding[] }

async function findingsOf(event: EventHead, snapshot: Partial<EventSnapshot>, tx?: Tx): Promise<Finding[]> {
  const office = await officeSettingsOf(tx)
  const chosen: Chosen = { ...office.severities, ...event.settings.severities }
  return findAll(CHECKS, snapshot, chosen)
}

async function findIn(event: EventHead, tx?: Tx, read?: KnownPlan): Promise<Found> {
  const [draft, prints] = await Promise.all([draftSnapshot(event, tx, read), stalePrints(event, tx)])
  const snapshot = { ...draft, prints }
  return { snapshot, findings: await findingsOf(event, snapshot, tx) }
}

/**
 * How many events are cached, and for how long (milliseconds). Changes of other events to shared rooms appear after
 * that time.
 */
const KEPT = 3
const FRESH = 60_000
const kept = new Recent<{ state: string; at: number; found: Promise<Found> }>(KEPT)

/** Identifies the state of the event and the office. Every change writes an audit entry, which changes it. */
async function stateOf({ id, draftRevision }: EventHead): Promise<string> {
  const newest = (eventId: string | null) =>
    db().auditEntry.findFirst({ where: { eventId }, orderBy: { id: "desc" }, select: { id: true } })
  const [own, office] = await Promise.all([newest(id), newest(null)])
  return `${draftRevision} ${own?.id} ${office?.id}`
}

/** Computed once per state of an event, not for every page that shows a number. */
async function findOnce(event: EventHead): Promise<Found> {
  const state = await stateOf(event)
  const now = clock.now().getTime()
  const before = kept.get(event.id)
  if (before?.state === state && now - before.at < FRESH) return before.found
  const found = findIn(event)
  kept.set(event.id, { state, at: now, found })
  found.catch(() => kept.delete(event.id))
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
 * The part of the stream that a change of the draft can alter: all but outdated prints, which are compared with what has been
 * published. Callers check permissions.
 */
export async function draftFindings(event: EventHead, tx: Tx, read?: KnownPlan): Promise<JudgedFinding[]> {
  return withWaivers(event, await findingsOf(event, await draftSnapshot(event, tx, read), tx), tx)
}

/** The part of draftFindings that needs no seats, which take most of the time. Callers check permissions. */
export async function scheduleFindings(event: EventHead, tx: Tx, read?: KnownPlan): Promise<JudgedFinding[]> {
  return withWaivers(event, await findingsOf(event, await scheduleSnapshot(event, tx, read), tx), tx)
}

async function withWaivers(event: EventHead, findings: readonly Finding[], tx: Tx): Promise<JudgedFinding[]> {
  const waivers = await waiversInForce(event.id, tx)
  return findings.map((one) => ({ ...one, waived: waivers.get(one.key) ?? null }))
}

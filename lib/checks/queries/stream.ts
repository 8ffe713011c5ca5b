import { mandatesOf } from "@/lib/attendance/queries/roll"
import type { PaperFacts } from "@/lib/documents/checks"
import { stalePrints } from "@/lib/documents/queries/stale-prints"
import { staleWhole } from "@/lib/documents/queries/stale-whole"
import { dutyFactsOf } from "@/lib/duty/queries"
import type { EventHead } from "@/lib/events/schema"
import { type Chosen, type FindMemory, findAll } from "@/lib/findings/rules/find"
import type { Finding } from "@/lib/findings/schema"
import { troubleOf } from "@/lib/incidents/queries"
import { toMinutes } from "@/lib/kernel/interval"
import { Recent } from "@/lib/kernel/recent"
import { isSame } from "@/lib/kernel/same"
import { lettersOf } from "@/lib/letters/queries"
import type { KnownPlan } from "@/lib/meetings/queries/known-plan"
import { noticeFactsOf } from "@/lib/notices/queries/facts"
import { judgedFindings } from "@/lib/occupancy/queries/findings"
import { type WaivedBy, waiversInForce } from "@/lib/occupancy/queries/waivers"
import { officeSettingsOf } from "@/lib/office/queries/settings"
import { listFactsOf } from "@/lib/people/queries/list-facts"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { perRequest } from "@/lib/platform/per-request"
import { runSheetsOf } from "@/lib/run-sheet/queries/sheets"
import { seatingStates } from "@/lib/seating/queries/overview"
import { rostrumAlarms } from "@/lib/seating/queries/release"
import { situationsIn } from "@/lib/seating/queries/situation"
import { stageFactsOf } from "@/lib/seating/queries/stages"
import { taskRecords, taskRecordsAgain } from "@/lib/tasks/queries/tasks"
import type { TaskKind } from "@/lib/tasks/schema"
import { unitFactsOf } from "@/lib/units/queries/units"
import { checkedTextsOf } from "@/lib/wordings/queries"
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
async function draftSnapshot(event: EventHead, tx?: Tx, read?: KnownPlan) {
  const client = tx ?? db()
  const { plan, tasks } = await scheduleSnapshot(event, tx, read)
  const situations = await situationsIn({ eventId: event.id, ...plan }, null, client)
  const [states, alarms] = await Promise.all([
    seatingStates(event, client, situations),
    rostrumAlarms(event, situations, client),
  ])
  return {
    situations,
    plan,
    seating: states.flatMap(({ meetingId, title, from, plan: seats }) =>
      seats ? [{ meetingId, title, from, findings: seats.findings, alarm: alarms.get(meetingId) ?? null }] : [],
    ),
    tasks,
  }
}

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

async function paperFactsOf(eventId: string, tx: Tx): Promise<PaperFacts> {
  const [cards, { schedule, slips }] = await Promise.all([
    tx.printRecord.groupBy({ by: ["meetingId"], where: { eventId, kind: "name-cards" } }),
    staleWhole(eventId, tx),
  ])
  return { withCards: cards.flatMap(({ meetingId }) => meetingId ?? []), schedule, slips: slips.size }
}

async function findIn(event: EventHead, tx?: Tx, read?: KnownPlan): Promise<Found> {
  const client = tx ?? db()
  const eventId = event.id
  const [{ situations, ...draft }, prints, work, texts, notices, papers, mandates, registers] = await Promise.all([
    draftSnapshot(event, tx, read),
    stalePrints(event, tx),
    taskRecords(eventId, client),
    checkedTextsOf(eventId, client),
    noticeFactsOf(eventId, client),
    paperFactsOf(eventId, client),
    mandatesOf(eventId, client),
    client.register.findMany({ where: { eventId, endedAt: null }, select: { meetingId: true } }),
  ])
  const [units, letters, sheets, duty, trouble, list, stages] = await Promise.all([
    unitFactsOf(event, clock.now(), client),
    lettersOf(event, draft.plan.meetings, client),
    runSheetsOf(eventId, client),
    dutyFactsOf(event, client),
    troubleOf(eventId, client),
    listFactsOf(eventId, draft.plan.participants, client),
    stageFactsOf(situations, client),
  ])
  const day = { mandates, open: registers.map(({ meetingId }) => meetingId) }
  const snapshot = {
    ...draft,
    event,
    prints,
    work,
    texts,
    notices,
    papers,
    list,
    stages,
    day,
    units,
    letters,
    sheets,
    duty,
    trouble,
    now: toMinutes(clock.now()),
  }
  const memory: FindMemory = new Map()
  return { snapshot, memory, findings: await findingsOf(event, snapshot, tx, memory) }
}

/** Nouns of the audit log whose changes leave the plan, the people and the seats as they are. */
const LIGHT = new Set(["task", "wording", "finding", "gate", "script", "duty", "incident", "contingency"])

/** Reads and checks only the parts of these nouns again, when nothing else was written after the audit entry `since`. Otherwise null. */
async function findAgain(event: EventHead, before: Promise<Found>, since: bigint): Promise<Found | null> {
  const written = await db().auditEntry.groupBy({
    by: ["action", "subjectId"],
    where: { eventId: event.id, id: { gt: since } },
  })
  const nouns = written.map(({ action }) => action.split(".")[0] ?? "")
  if (nouns.length === 0 || !nouns.every((noun) => LIGHT.has(noun))) return null
  const { snapshot: old, memory } = await before
  const changed = new Set(written.map(({ subjectId }) => subjectId))
  const work = nouns.includes("task") ? await taskRecordsAgain(event.id, old.work, changed) : old.work
  const texts = nouns.includes("wording") ? await checkedTextsOf(event.id, db()) : old.texts
  const sheets = nouns.includes("script") ? await runSheetsOf(event.id) : old.sheets
  const duty = nouns.includes("duty") ? await dutyFactsOf(event) : old.duty
  const trouble = nouns.includes("incident") || nouns.includes("contingency") ? await troubleOf(event.id) : old.trouble
  const snapshot = { ...old, sheets, duty, trouble, work, tasks: work, texts, now: toMinutes(clock.now()) }
  return { snapshot, memory, findings: await findingsOf(event, snapshot, undefined, memory) }
}

/**
 * How many events are cached, and for how long (milliseconds). Changes of other events to shared rooms appear after
 * that time, and so does what only the clock changes.
 */
const KEPT = 3
const FRESH = 60_000
type State = { readonly revision: number; readonly own: bigint; readonly office: bigint }
const kept = new Recent<{ state: State; at: number; found: Promise<Found> }>(KEPT)

/** For whoever has learnt that the findings a page showed were out of date. */
export const forgetFindings = (eventId: string): void => kept.delete(eventId)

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
  const last = kept.get(event.id)
  const before = last && now - last.at < FRESH && last.state.office === state.office ? last : undefined
  if (before && isSame(before.state, state)) return before.found
  const found = before
    ? findAgain(event, before.found, before.state.own).then((again) => again ?? findIn(event))
    : findIn(event)
  kept.set(event.id, { state, at: before?.at ?? now, found })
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
  const waivers = await waiversInForce(event.id, tx)
  return findings.map((one) => ({ ...one, waived: waivers.get(one.key) ?? null }))
}

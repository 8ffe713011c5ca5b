import { pageOf } from "@/lib/core/directory/rules/paging"
import { eventFor } from "@/lib/core/events/queries/access"
import { type Membership, OFFICE_ID } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { headsOf, undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { needsOf } from "@/lib/core/undo-steps/rules/needs"
import { mayTurnSteps } from "@/lib/core/undo-steps/rules/rights"
import { PLAN_AREAS, type RowArea, type StepArea, type StepHead, type Undoable } from "@/lib/core/undo-steps/schema"
import type { Reach, RowSteps } from "@/lib/core/undo-steps/store/turn"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { lastApplied } from "@/lib/schedule/arrangement/queries/last-applied"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { headingOf } from "@/lib/workflows/late-change/rules/record"
import { ROW_STEPS } from "@/lib/workflows/nouns/answers/row-steps"
import { rowStepsOf } from "./row-steps"

type Made = { at: Date; byName: string; undoneByName: string | null }
/** `can`: what may be done with it. "later": a later change must be taken back first. */
export type HistoryEntry = Made &
  (
    | { kind: "step"; step: StepHead; area: StepArea; can: "undo" | "redo" | "later" | null }
    | { kind: "change"; changeId: string; subject: string; what: string; can: "undo" | null }
    | { kind: "arrangement"; meetings: number; can: "undo" | null }
  )
export type HistoryPage = {
  eventId: string
  zone: string
  entries: HistoryEntry[]
  total: number
  page: number
  pages: number
}

type Reaches = ReadonlyMap<StepArea, Reach>

/** The areas of rows in which the actor may turn steps. */
async function reachesOf(actor: UserActor, membership: Membership, of: RowSteps["of"]): Promise<Reaches> {
  const areas = Object.values(ROW_STEPS).filter((area) => area.of === of)
  const reaches = await Promise.all(
    areas.map(async ({ rules, reach }) => [rules.area, await reach(actor, membership, db())] as const),
  )
  return new Map(reaches.filter(([, reach]) => reach !== "none"))
}

/** One page of the steps that the actor reaches, among the `others`. */
async function pageWith(
  actor: UserActor,
  eventId: string,
  reaches: Reaches,
  others: readonly HistoryEntry[],
  page: number,
): Promise<Omit<HistoryPage, "zone">> {
  const steps = await db().step.findMany({
    where: { eventId },
    orderBy: { id: "desc" },
    omit: { data: true, eventId: true, planId: true, undoneById: true },
  })
  /** What later changes that still stand have touched. */
  const touched = new Set<string>()
  const open = steps.flatMap(({ undoneAt, byId, ...row }) => {
    const later = needsOf(row.touched).some((key) => touched.has(key))
    if (undoneAt === null) for (const key of row.touched) touched.add(key)
    const area = row.area as StepArea
    const reach = reaches.get(area)
    const turn = undoneAt === null ? ("undo" as const) : ("redo" as const)
    const mayTurn = reach === "all" || (reach !== undefined && byId === actor.id)
    const can = later ? (undoneAt ? null : ("later" as const)) : turn
    return mayTurn || reach === "shown" ? [{ ...row, kind: "step" as const, area, can: mayTurn ? can : null }] : []
  })
  const all = [...open, ...others].sort((a, b) => b.at.getTime() - a.at.getTime())
  const { skip, take, ...paging } = pageOf(all.length, Math.max(1, Math.trunc(page)))
  const shown = all.slice(skip, skip + take)
  const heads = new Map((await headsOf(shown.filter((step) => "words" in step))).map((head) => [head.id, head]))
  const entries = shown.flatMap((entry): HistoryEntry[] => {
    if (!("words" in entry)) return [entry]
    const { id, words: _, touched: _t, ...made } = entry
    const step = heads.get(String(id))
    return step ? [{ ...made, step }] : []
  })
  return { eventId, entries, ...paging }
}

/**
 * What has been changed in an event and can be taken back, newest first: single steps, late changes, and the last automatic
 * arrangement. Null when the actor may edit none of it.
 */
export async function historyFor(actor: UserActor, eventId: string, page: number): Promise<HistoryPage | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const { event, membership } = access
  const reaches: Reaches = new Map([
    ...PLAN_AREAS.filter((area) => mayTurnSteps(actor, membership, area)).map((area) => [area, "all"] as const),
    ...(await reachesOf(actor, membership, "event")),
  ])
  if (reaches.size === 0) return null
  const [changes, arranged] = await Promise.all([
    changesOf(actor, eventId),
    reaches.has("meetings") ? lastApplied(eventId, db()) : null,
  ])
  const others: HistoryEntry[] = (changes?.changes ?? []).map(({ id, record, undoneAt, ...made }) => ({
    kind: "change",
    changeId: id,
    subject: record.subject.name,
    what: headingOf(record),
    ...made,
    can: undoneAt ? null : "undo",
  }))
  if (arranged)
    others.push({
      kind: "arrangement",
      at: arranged.at,
      byName: arranged.actorName,
      undoneByName: null,
      can: "undo",
      meetings: arranged.places.length,
    })
  return { zone: event.zone, ...(await pageWith(actor, eventId, reaches, others, page)) }
}

/** The same for the records of the office. */
export async function officeHistoryFor(actor: UserActor, page: number): Promise<HistoryPage | null> {
  const reaches = await reachesOf(actor, null, "office")
  if (reaches.size === 0) return null
  return { zone: (await officeSettingsOf()).zone, ...(await pageWith(actor, OFFICE_ID, reaches, [], page)) }
}

/** Whose steps of an area the actor may see and turn. */
export async function reachIn(actor: UserActor, area: StepArea, eventId: string): Promise<Reach> {
  const access = eventId === OFFICE_ID ? { membership: null } : await eventFor(actor, eventId)
  const ofPlan = PLAN_AREAS.find((name) => name === area)
  if (ofPlan) return access && mayTurnSteps(actor, access.membership, ofPlan) ? "all" : "none"
  return (access && (await rowStepsOf(area)?.reach(actor, access.membership, db()))) ?? "none"
}

/** What a page of an area offers the actor. Null: they may turn nothing there. */
export async function rowStepsFor(actor: UserActor, area: StepArea, eventId: string): Promise<Undoable | null> {
  const reach = await reachIn(actor, area, eventId)
  return reach !== "none" ? undoableFor(actor, { eventId, area }) : null
}

/** For a page that spans events: the event in which the actor has last made or undone a step of this area. */
export async function lastEventWithStep(actor: UserActor, area: RowArea): Promise<string | null> {
  const [last] = await db().$queryRaw<{ eventId: string }[]>`
    SELECT "eventId" FROM "Step" WHERE area = ${area} AND "byId" = ${actor.id}
    ORDER BY coalesce("undoneAt", at) DESC, id DESC LIMIT 1`
  return last?.eventId ?? null
}

/** Whether a step of the directory that the actor has undone names this record. */
export async function isInUndoneStep(actor: UserActor, id: string): Promise<boolean> {
  const steps = await db().$queryRaw<{ id: bigint }[]>`
    SELECT id FROM "Step" WHERE "eventId" = ${OFFICE_ID} AND area = 'directory' AND "undoneById" = ${actor.id}
      AND position(${JSON.stringify(id)} IN data::text) > 0 LIMIT 1`
  return steps.length > 0
}

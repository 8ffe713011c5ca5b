import { pageOf } from "@/lib/core/directory/rules/paging"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { headsOf } from "@/lib/core/undo-steps/queries/undoable"
import { needsOf } from "@/lib/core/undo-steps/rules/needs"
import { STEP_AREAS, type StepArea, type StepHead } from "@/lib/core/undo-steps/schema"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { lastApplied } from "@/lib/schedule/arrangement/queries/last-applied"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"

type Made = { at: Date; byName: string; undoneByName: string | null }
/** `can`: what may be done with it. "later": a later change must be taken back first. */
export type HistoryEntry = Made &
  (
    | { kind: "step"; step: StepHead; area: StepArea; can: "undo" | "redo" | "later" | null }
    | { kind: "change"; changeId: string; subject: string; what: string; can: "undo" | null }
    | { kind: "arrangement"; meetings: number; can: "undo" | null }
  )
export type HistoryPage = { event: EventHead; entries: HistoryEntry[]; total: number; page: number; pages: number }

/**
 * What has been changed in an event and can be taken back, newest first: single changes of meetings, seats and people, late
 * changes, and the last automatic arrangement. Null when the actor may edit none of it.
 */
export async function historyFor(actor: Actor, eventId: string, page: number): Promise<HistoryPage | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const { event, membership } = access
  const areas = STEP_AREAS.filter((area) => mayEditArea(actor, membership, area))
  if (areas.length === 0) return null
  const [steps, changes, arranged] = await Promise.all([
    db().step.findMany({
      where: { eventId },
      orderBy: { id: "desc" },
      select: {
        id: true,
        area: true,
        at: true,
        byName: true,
        words: true,
        touched: true,
        undoneAt: true,
        undoneByName: true,
      },
    }),
    changesOf(actor, eventId),
    areas.includes("meetings") ? lastApplied(eventId, db()) : null,
  ])
  /** What later changes that still stand have touched. */
  const touched = new Set<string>()
  const open = steps.flatMap(({ undoneAt, ...row }) => {
    const later = needsOf(row.touched).some((key) => touched.has(key))
    if (undoneAt === null) for (const key of row.touched) touched.add(key)
    const area = areas.find((candidate) => candidate === row.area)
    const turn = undoneAt === null ? ("undo" as const) : ("redo" as const)
    return area
      ? [{ ...row, kind: "step" as const, area, can: later ? (undoneAt ? null : ("later" as const)) : turn }]
      : []
  })
  const others: HistoryEntry[] = (changes?.changes ?? []).map(({ id, record, undoneAt, ...made }) => ({
    kind: "change",
    changeId: id,
    subject: record.subject.name,
    what: record.what,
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
  return { event, entries, ...paging }
}

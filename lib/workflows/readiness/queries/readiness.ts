import { mayReadFindings } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { worksFor } from "@/lib/core/events/rules/lead-time"
import type { EventHead } from "@/lib/core/events/schema"
import { reachedIn } from "@/lib/core/notices/queries/receipts"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { unannouncedIn } from "@/lib/session/itineraries/queries/unannounced"
import { areaLeadsOf } from "@/lib/session/tasks/queries/tasks"
import { ownerNameIn } from "@/lib/session/tasks/rules/owner-name"
import { readinessRows } from "../rules/board"
import { gatesOf } from "../rules/gates"
import { findingStream } from "./stream"

/** The board and the gates of an event. Callers check permissions. */
export async function readinessIn(event: EventHead, tx?: Tx) {
  const client = tx ?? db()
  const [{ snapshot, findings }, leads, closings, reached] = await Promise.all([
    findingStream(event, tx),
    areaLeadsOf(event.id, client),
    client.gateClosing.findMany({ where: { meeting: { eventId: event.id } } }),
    reachedIn(client, event.id),
  ])
  const changed = await unannouncedIn(client, event, snapshot.meetings)
  const unannounced = changed ?? new Set<string>()
  const rows = readinessRows(snapshot, findings, leads, reached, unannounced)
  const { now, work, office } = snapshot
  const context = { zone: event.zone, now, work, works: worksFor(event, office.ownDays), published: changed !== null }
  return { snapshot, findings, rows, unannounced, gates: gatesOf(rows, closings, context) }
}

/** The same for a user, with names, and the waivers that cover nothing any more. Null when they may not read findings. */
export async function readinessFor(actor: Actor, eventId: string) {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadFindings(actor)) return null
  const [board, waivers] = await Promise.all([
    readinessIn(access.event),
    db().waiver.findMany({ where: { eventId }, orderBy: { id: "asc" } }),
  ])
  const covered = new Set(board.findings.flatMap(({ waived }) => waived?.findingKey ?? []))
  return {
    ...access,
    ...board,
    nameOf: (id: string | null): string => ownerNameIn(board.snapshot, id),
    unusedWaivers: waivers.filter(({ findingKey }) => !covered.has(findingKey)),
  }
}
export type ReadinessPageData = NonNullable<Awaited<ReturnType<typeof readinessFor>>>

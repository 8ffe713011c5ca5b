import { writeAudit } from "@/lib/core/audit/store"
import type { EventHead } from "@/lib/core/events/schema"
import { lockDraft } from "@/lib/core/events/store/draft"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { type DifferencesTold, withDifferencesTold } from "@/lib/session/itineraries/store/tell-differences"
import { schedulePart } from "../queries/arrangements"
import { type LodgingState, lodgingState } from "../queries/page-data"

/** A transaction in which the event is locked, and the actor's right has been checked. */
export type LodgingWriting = { readonly tx: Tx; readonly actor: Actor; readonly event: EventHead; readonly now: Date }
export type OpenLodging = LodgingWriting & LodgingState

/** Reads the lodging anew. Events may share a hotel, so all who write beds take turns until their transactions end. */
export async function openLodging({ tx, actor, event, now }: LodgingWriting): Promise<OpenLodging> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended('BED', 0))`
  return { tx, actor, event, now, ...(await lodgingState(event, now, tx)) }
}

export const LODGING_STEPS: StepRules = { area: "lodging", namedBy: ["lodging"], records: ["HotelRoom", "Stay"] }

type Work<T> = (open: OpenLodging) => Promise<Outcome<T>>

/** The names of those whom no message has reached. */
export type StaysChanged = { readonly toCall: readonly string[] }

/**
 * One change of an event's lodging, and one step of its history. Whoever has another room or other nights afterwards is told.
 * Refusals: no_such_event, not_allowed, event_archived, and those of `work`.
 */
export const changingStays = <T>(
  actor: Actor,
  eventId: string,
  now: Date,
  work: Work<T>,
): Promise<Outcome<DifferencesTold<T>>> =>
  inTransaction<Outcome<DifferencesTold<T>>>(async (tx) => {
    const locked = await lockDraft(tx, actor, eventId, "logistics")
    if (!locked.ok) return locked
    await keepStep(tx, actor, LODGING_STEPS, eventId)
    const open = await openLodging({ tx, actor, event: locked.value.event, now })
    return withDifferencesTold(open, schedulePart, () => work(open))
  })

/** The same, with the result of `work` alone. */
export async function inLodging<T>(actor: Actor, eventId: string, now: Date, work: Work<T>): Promise<Outcome<T>> {
  const done = await changingStays(actor, eventId, now, work)
  return done.ok ? accept(done.value.result) : done
}

/** The same, with whom to call alone. */
export async function movingGuests(
  actor: Actor,
  eventId: string,
  now: Date,
  work: Work<unknown>,
): Promise<Outcome<StaysChanged>> {
  const done = await changingStays(actor, eventId, now, work)
  return done.ok ? accept({ toCall: done.value.toCall }) : done
}

/** The audit row of a change that is about no single person. */
export const auditLodging = (
  { tx, actor, event }: LodgingWriting,
  action: string,
  title: string,
  change: { before?: Prisma.InputJsonValue | null; after?: Prisma.InputJsonValue | null },
): Promise<void> =>
  writeAudit(tx, actor, { eventId: event.id, action, subject: { kind: "lodging", id: event.id, title }, ...change })

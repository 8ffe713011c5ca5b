import { writeAudit } from "@/lib/core/audit/store"
import { mayCreateEvent } from "@/lib/core/events/policy"
import { lockToRun } from "@/lib/core/events/store/running"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { afterAnswering, runAside } from "@/lib/platform/aside"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction, type Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { RULES_ID } from "../queries/stored"
import { runState } from "../rules/run"
import type { ArchiveRules } from "../schema"
import { gatherArchive } from "./gather"

type OneEvent = { readonly eventId: string }

const gatherAside = runAside("lib/workflows/archive/store/gather", { gatherArchive }, { writes: true })

/** 整理归档: begins to gather an event's papers, unless that is under way. The server answers at once, and the page shows the progress. */
export async function beginGathering(actor: UserActor, { eventId }: OneEvent, now: Date): Promise<Outcome<null>> {
  const begun = await inTransaction<Outcome<string | null>>(async (tx) => {
    const access = await lockToRun(tx, actor, eventId)
    if (!access.ok) return access
    if (runState(await tx.archive.findUnique({ where: { eventId } }), clock.now()) === "running") return accept(null)
    const state = { runId: newId(), beatAt: clock.now(), done: 0, total: 0 }
    await tx.archive.upsert({ where: { eventId }, create: { eventId, ...state }, update: state })
    return accept(state.runId)
  })
  if (!begun.ok) return begun
  if (begun.value === null) return accept(null)
  const run = { eventId, runId: begun.value }
  // A run that still stands in the row when the work has ended did not finish.
  const markStopped = () => db().archive.updateMany({ where: run, data: { beatAt: null } })
  await afterAnswering("archive", () => gatherAside(actor, run, now).finally(markStopped))
  return accept(null)
}

/** Stops the gathering. What was filed before stays as it is. */
export const cancelGathering = (actor: Actor, { eventId }: OneEvent) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const access = await lockToRun(tx, actor, eventId)
    if (!access.ok) return access
    await tx.archive.updateMany({ where: { eventId }, data: { runId: "" } })
    return accept(null)
  })

/** Takes back an archive that was made by mistake, with its numbers. Refuses archive_sealed, because its files could not be made again. */
export const withdrawArchive = (actor: Actor, { eventId }: OneEvent) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const access = await lockToRun(tx, actor, eventId)
    if (!access.ok) return access
    const row = await tx.archive.findUnique({ where: { eventId } })
    if (!row) return accept(null)
    if (row.sealed) return refuse({ code: "archive_sealed" })
    const count = await tx.archiveItem.count({ where: { eventId } })
    await tx.archive.delete({ where: { eventId } })
    const subject = { kind: "event", id: eventId, title: access.value.event.title }
    await writeAudit(tx, actor, { eventId, action: "archive.withdraw", subject, before: { count } })
    return accept(null)
  })

/** For erasure, which has locked these events: their papers would come out with a pseudonym from here on. */
export async function sealArchives(tx: Tx, eventIds: readonly string[]): Promise<void> {
  await tx.archive.updateMany({
    where: { eventId: { in: [...eventIds] }, madeAt: { not: null } },
    data: { sealed: true },
  })
}

/** Saves the parts of archive numbers, which apply at once, and the periods, which apply when papers are gathered. Refuses retention_codes_alike. */
export const saveArchiveRules = (actor: Actor, rules: ArchiveRules) =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!mayCreateEvent(actor)) return refuse({ code: "not_allowed" })
    const codes = Object.values(rules.codes).map((code) => code.toUpperCase())
    if (new Set(codes).size < codes.length) return refuse({ code: "retention_codes_alike" })
    await tx.archiveRules.upsert({ where: { id: RULES_ID }, create: { id: RULES_ID, rules }, update: { rules } })
    const subject = { kind: "archive", id: RULES_ID, title: rules.fonds }
    await writeAudit(tx, actor, { action: "archive.rules", subject, after: { _rules: rules, _unlisted: true } })
    return accept(null)
  })

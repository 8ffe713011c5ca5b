import { writeAudit } from "@/lib/core/audit/store"
import { eventFor } from "@/lib/core/events/queries/access"
import { recountLeadTimes } from "@/lib/core/events/store/lead-times"
import { ledgerTransaction, lockRooms } from "@/lib/core/holds/store/transaction"
import { rewriteHolds } from "@/lib/core/meetings/store/holds"
import { openMeetings } from "@/lib/core/meetings/store/open"
import { accept, type Outcome, type Refusal } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { watchTasks } from "@/lib/session/tasks/store/tell"
import { OPERATOR } from "../account"
import { repairColumns } from "./columns"
import { loadEvidence } from "./detect"
import type { Evidence } from "./evidence"
import { type History, loadHistory } from "./history"
import { withMovesNotified } from "./notify"
import { buildTimeline } from "./timeline"
import { type Corrections, findCorrections, repairVersions } from "./versions"

export type Repaired = {
  readonly rows: number
  /** The events that got a corrected version. */
  readonly notified: readonly { readonly title: string; readonly people: number }[]
}

async function readHistory(tx: Tx, evidence: readonly Evidence[]): Promise<History> {
  // The zone that this connection had before it was set to UTC.
  const [server] = await tx.$queryRaw<
    { zone: string }[]
  >`SELECT reset_val AS zone FROM pg_settings WHERE name = 'TimeZone'`
  const timeline = buildTimeline(evidence, server?.zone ?? "UTC")
  if (timeline) return loadHistory(tx, timeline)
  throw new LauncherError(
    "时间的偏差前后不一，与数据库现在的时区不符，未作改动。请以 ALTER DATABASE … SET timezone 设为写入时的时区后重试。",
    "The times are off by several amounts, which the database's present zone does not explain. Nothing was changed. Give it the zone in which it was written (ALTER DATABASE … SET timezone), and try again.",
  )
}

/** These copies of a meeting's start were read shifted and written shifted again. */
async function repairCopiedStarts(tx: Tx, history: History): Promise<void> {
  for (const table of ["Register", "GateClosing"]) {
    const rows = await tx.$queryRawUnsafe<{ id: string; copied: Date; start: Date }[]>(`
      SELECT meeting.id, copy."startsAt" AS copied, meeting."startsAt" AS start
      FROM "${table}" copy JOIN "Meeting" meeting ON meeting.id = copy."meetingId" WHERE copy."startsAt" <> meeting."startsAt"`)
    for (const { id, copied, start } of rows)
      if (history.unshift(copied.getTime()) === start.getTime())
        await tx.$executeRawUnsafe(
          `UPDATE "${table}" SET "startsAt" = $3 WHERE "meetingId" = $1 AND "startsAt" = $2`,
          id,
          copied,
          start,
        )
  }
}

/** Derives an event's room holds, deadlines and versions from its repaired meetings. Returns how many people are notified. */
async function repairEvent(tx: Tx, id: string, corrections: Corrections, now: Date): Promise<Outcome<number>> {
  const { archivedAt, draftRevision } = await tx.event.findUniqueOrThrow({ where: { id } })
  // The stores refuse an archived event.
  await tx.event.update({ where: { id }, data: { archivedAt: null } })
  const opened = await openMeetings(tx, OPERATOR, id)
  if (!opened.ok) return opened
  const { event } = opened.value
  // A key task's lead time was stretched to end in office hours. Counted from the right start it would end at night.
  const tasks = await tx.task.findMany({ where: { eventId: id, kind: "OTHER" }, select: { id: true } })
  if (corrections.size > 0) await recountLeadTimes(tx, event, { only: new Set(tasks.map((task) => task.id)) })
  const people = await repairVersions({ tx, actor: OPERATOR, event, now }, corrections, archivedAt !== null)
  const holds = await rewriteHolds(tx, opened.value, new Set())
  await tx.event.update({ where: { id }, data: { archivedAt, draftRevision } })
  return holds.ok ? accept(people) : holds
}

/** Repairs all shifted times in one transaction, as the database's owner (docs/design/platform.md). */
export const repairTimes = (now: Date): Promise<Outcome<Repaired>> =>
  ledgerTransaction<Repaired, Refusal>(async (tx) => {
    // A second repair at the same time waits here, and then finds nothing to shift.
    await tx.$executeRaw`LOCK TABLE "Occupancy", "AuditEntry", "AuditSeal"`
    const evidence = await loadEvidence((sql) => tx.$queryRawUnsafe(sql))
    if (evidence.every(({ offset }) => offset === 0)) return accept({ rows: 0, notified: [] })
    const history = await readHistory(tx, evidence)
    const events = []
    for (const { id, title, archivedAt, endsOn, zone } of await tx.event.findMany({
      where: { meetings: { some: {} } },
      orderBy: { id: "asc" },
    })) {
      const access = !archivedAt && endsOn >= dayOf(now, zone) && (await eventFor(OPERATOR, id, tx))
      const tasks = access ? await watchTasks({ tx, actor: OPERATOR, event: access.event, now }) : null
      events.push({ id, title, tasks, corrections: await findCorrections(tx, id, history, now) })
    }
    await tx.occupancy.deleteMany({ where: { cause: "MEETING" } })
    // Undoing an earlier step would bring its shifted values back.
    await tx.step.deleteMany()
    let rows = 0
    const moved = await withMovesNotified(tx, now, async () => {
      rows = await repairColumns(tx, history, now)
    })
    if (!moved.ok) return moved
    await repairCopiedStarts(tx, history)
    await lockRooms(
      tx,
      (await tx.room.findMany({ select: { id: true } })).map(({ id }) => id),
    )
    const notified = []
    for (const { id, title, tasks, corrections } of events) {
      const people = await repairEvent(tx, id, corrections, now)
      if (!people.ok) return people
      await tasks?.tell()
      if (people.value > 0) notified.push({ title, people: people.value })
    }
    const subject = { kind: "audit", id: "audit", title: "" }
    await writeAudit(tx, OPERATOR, {
      action: "audit.repair_times",
      subject,
      after: { zone: history.zone, count: rows },
    })
    return accept({ rows, notified })
  })

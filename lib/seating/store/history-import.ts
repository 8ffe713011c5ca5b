import { writeAudit } from "@/lib/core/audit/store"
import { type DraftRefusal, openDraft } from "@/lib/core/events/store/draft"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices } from "@/lib/kernel/sheets/import"
import { inTransaction } from "@/lib/platform/db"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { type HistoryReadRefusal, plannedHistory } from "../queries/history-import"
import type { PastSeat } from "../schema/history"

export type HistoryImported = { written: number; unchanged: number; errors: number }
export type HistoryImportRefusal =
  | HistoryReadRefusal
  | DraftRefusal
  | { readonly code: "import_changed_meanwhile" }
  | { readonly code: "nothing_to_import" }

export type ConfirmHistory = { eventId: string; file: SpreadsheetFile; choices: ImportChoices | null; digest: string }

const bySession = (seats: readonly PastSeat[]): Map<number, PastSeat[]> => {
  const sessions = new Map<number, PastSeat[]>()
  for (const seat of seats) sessions.set(seat.session, [...(sessions.get(seat.session) ?? []), seat])
  return sessions
}

/**
 * Imports the seats of earlier sessions as previewed. Reads and compares the file again inside the transaction, and
 * refuses import_changed_meanwhile when the result differs. Rows with errors are left out. Other refusals: those of the
 * file, no_such_event, not_allowed, event_archived, term_missing, no_earlier_session, nothing_to_import.
 */
export const confirmHistory = (
  actor: Actor,
  input: ConfirmHistory,
): Promise<Outcome<HistoryImported, HistoryImportRefusal>> =>
  inTransaction<Outcome<HistoryImported, HistoryImportRefusal>>(async (tx) => {
    const opened = await openDraft(tx, actor, input.eventId, "seating")
    if (!opened.ok) return opened
    const { settings, title } = opened.value.event
    const planned = await plannedHistory(tx, opened.value.event, input.file, input.choices)
    if (!planned.ok) return planned
    const { plan, digest } = planned.value
    if (digest !== input.digest) return refuse({ code: "import_changed_meanwhile" })
    if (plan.write.length === 0) return refuse({ code: "nothing_to_import" })
    const { term } = settings
    for (const [session, seats] of bySession(plan.write)) {
      const people = seats.map(({ personId }) => personId)
      await tx.seatHistory.deleteMany({ where: { term, session, personId: { in: people } } })
      await tx.seatHistory.createMany({ data: seats.map((seat) => ({ ...seat, term })) })
    }
    const done = { written: plan.write.length, unchanged: plan.unchanged, errors: plan.errors }
    await writeAudit(tx, actor, {
      eventId: input.eventId,
      action: "seating.import_history",
      subject: { kind: "event", id: input.eventId, title: input.file.name.slice(0, 200) || title },
      after: { term, ...done },
    })
    return accept(done)
  })

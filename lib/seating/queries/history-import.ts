import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import type { Preview } from "@/lib/core/imports/schema/preview"
import { participantsOf } from "@/lib/core/people/queries/participants"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { HISTORY } from "../rules/rotation/import/list"
import { planHistory } from "../rules/rotation/import/plan"
import type { KeptSeat } from "../schema/history"

/** The earlier seats of an event's people, with their kept columns. Callers check the right. */
export async function keptSeatsOf(
  { id: eventId, settings }: EventHead,
  tx: Tx = db(),
): Promise<(KeptSeat & { name: string; unit: string })[]> {
  const seats = await tx.seatHistory.findMany({
    where: {
      person: { participations: { some: { eventId } } },
      term: settings.term,
      session: { lt: settings.sessionOfTerm },
    },
    include: { person: { select: { name: true, unit: true } } },
    orderBy: [{ session: "asc" }, { row: "asc" }, { personId: "asc" }],
  })
  return seats.map(({ person, ...seat }) => ({ ...seat, ...person, keptColumns: keptColumns.parse(seat.keptColumns) }))
}

/** Compares a file with the seats in `tx`. Callers check the right. Refusals: term_missing, no_earlier_session, and as `planImport`. */
export async function plannedHistory(
  tx: Tx,
  event: EventHead,
  input: ImportInput,
): Promise<Outcome<Planned<KeptSeat[]>>> {
  const { term, sessionOfTerm: session } = event.settings
  if (term === "") return refuse({ code: "term_missing" })
  if (session === 1) return refuse({ code: "no_earlier_session" })
  const situation = { participants: await participantsOf(event.id, tx), history: await keptSeatsOf(event, tx), session }
  return planImport(tx, { list: HISTORY, context: null, judge: (rows) => planHistory(rows, situation) }, input)
}

/** What importing a file would do. Refusals: no_such_event, not_allowed, and as `plannedHistory`. */
export async function previewHistory(
  actor: Actor,
  input: ImportInput & { eventId: string },
): Promise<Outcome<Preview>> {
  const access = await eventFor(actor, input.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "seating")) return refuse({ code: "not_allowed" })
  const planned = await plannedHistory(db(), access.event, input)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewHistory for the way to the browser. */
export const encodedPreview = async (...input: Parameters<typeof previewHistory>) =>
  encodeOutcome(await previewHistory(...input))

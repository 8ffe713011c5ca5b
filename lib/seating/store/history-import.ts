import { openDraft } from "@/lib/core/events/store/draft"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { type ConfirmInput, confirmImport } from "@/lib/core/imports/store/confirm"
import { inParts } from "@/lib/core/people/store/in-parts"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { plannedHistory } from "../queries/history-import"
import { rowSteps } from "./history-steps"

/** Imports the seats of earlier sessions as previewed. Refuses as `openDraft`, `plannedHistory` and `confirmImport`. */
export const confirmHistory = (actor: Actor, input: ConfirmInput & { eventId: string }): Promise<Outcome<Counts>> =>
  inTransaction<Outcome<Counts>>(async (tx) => {
    const opened = await openDraft(tx, actor, input.eventId, "seating")
    if (!opened.ok) return opened
    const { term } = opened.value.event.settings
    await keepStep(tx, actor, rowSteps.rules, input.eventId)
    const planned = await plannedHistory(tx, opened.value.event, input)
    if (!planned.ok) return planned
    return confirmImport(tx, actor, planned.value, input, async (writes) => {
      const stored = await tx.seatHistory.findMany({
        where: { term },
        select: { id: true, personId: true, session: true },
      })
      const ids = new Map(stored.map(({ id, personId, session }) => [`${personId}/${session}`, id]))
      // A seat keeps its id, so that undo sees one changed record.
      const seats = writes.map((seat) => ({ ...seat, term, id: ids.get(`${seat.personId}/${seat.session}`) }))
      for (const data of inParts(seats)) {
        await tx.seatHistory.deleteMany({ where: { id: { in: data.flatMap(({ id }) => id ?? []) } } })
        await tx.seatHistory.createMany({ data })
      }
    })
  })

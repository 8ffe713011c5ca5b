import { mayEditArea } from "@/lib/core/events/policy"
import { openDraft } from "@/lib/core/events/store/draft"
import type { RowChange, StepRules } from "@/lib/core/undo-steps/schema/rows"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { accept, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { keptElsewhere } from "../queries/kept-elsewhere"
import { PERSON_FIELDS } from "../schema/fields"
import { type ChangedDetails, tellOtherEvents } from "./shared-details"

/** Seats are no part of the step, because they follow a delegation on the way back as they do on the way there. */
export const IMPORT_STEPS: StepRules = {
  area: "people",
  namedBy: ["people.import", "people"],
  only: ["Person", "Participation", "Group", "ImportAnswer", "QuestionAnswer", "AnswerOrigin", "Presence"],
  // The waiting list is worked out again.
  spared: { QuestionAnswer: ["isWaiting"], Presence: ["seenVersion"] },
  owning: ["Participation.personId"],
}

const detailsIn = (changes: readonly RowChange[]): ChangedDetails[] =>
  changes.flatMap(({ table, was, becomes }) => {
    if (table !== "Person" || !was || !becomes) return []
    const fields = PERSON_FIELDS.filter((field) => was[field] !== becomes[field])
    return [
      { personId: String(was.id), name: String(becomes.name), before: pick(was, fields), after: pick(becomes, fields) },
    ]
  })

/** The imports of an event's list, and the answers that are entered in it. They are turned under the rules of changing and removing its people by hand. */
export const rowSteps: RowSteps = {
  rules: IMPORT_STEPS,
  of: "event",
  reach: (actor, membership) => (mayEditArea(actor, membership, "people") ? "all" : "none"),
  async turn({ tx, actor, event: { id: eventId } }, reverse) {
    const opened = await openDraft(tx, actor, eventId, "people")
    if (!opened.ok) return opened
    const reversed = await reverse()
    if (!reversed.ok) return reversed
    const gone = reversed.value
      .filter(({ table, becomes }) => table === "Participation" && !becomes)
      .map(({ was }) => String(was?.id))
    if ((await tx.register.count({ where: { eventId, memberIds: { hasSome: gone } } })) > 0)
      return refuse({ code: "person_in_register" })
    const details = detailsIn(reversed.value)
    const readOnly = await keptElsewhere(
      tx,
      actor,
      eventId,
      details.map(({ personId }) => personId),
    )
    const closed = details.find(({ personId }) => readOnly.has(personId))
    if (closed) return refuse({ code: "details_elsewhere", name: closed.name })
    await tellOtherEvents(tx, actor, eventId, details)
    return accept(null)
  },
}

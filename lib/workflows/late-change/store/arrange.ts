import type { EventState, Writing } from "@/lib/core/contracts/change"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { keptPlansFormat } from "@/lib/seating/schema/kept-plan"
import { watchArrangements } from "@/lib/workflows/publishing/store/watch-arrangements"
import { writeWaiver } from "@/lib/workflows/readiness/store/waive"
import type { StoredChange } from "../queries/unpublished"
import type { WorkedOut } from "../queries/work-out"
import { withArrangement } from "../rules/record"
import { recordFormat } from "../schema/record"
import { applyAnswers, storedOwnParts } from "./answers"
import { takeSeatsAlong } from "./write-places"
import { writeSeats } from "./write-seats"

/** Writes the seats, roles and work that follow from a change, and completes its record. `worked` null: nothing follows any more. */
export async function arrangeChange(
  writing: Writing,
  { id, record }: StoredChange,
  worked: WorkedOut | null,
  state: EventState,
): Promise<Outcome<null>> {
  const { tx, actor, event } = writing
  if (!worked) {
    const data = { record: recordFormat.freeze({ ...record, toArrange: undefined }) }
    await tx.lateChange.update({ where: { id }, data, select: { id: true } })
    return accept(null)
  }
  const { lines, change, recastIds, beforeSeats, afterSeats } = worked
  const cause = { absence: worked.absence, changeId: id }
  const differences = await watchArrangements(writing, { state, answers: [...beforeSeats, ...afterSeats] })
  const places = await takeSeatsAlong(tx, actor, event.id, worked)
  if (!places.ok) return places
  const first = await applyAnswers(writing, beforeSeats, cause)
  if (!first.ok) return first
  const seats = await writeSeats(tx, actor, event.id, worked)
  if (!seats.ok) return seats
  const reason = wordsFor(officeLocale(), "lateChange")("problems.waiver")
  for (const finding of worked.excused) await writeWaiver(tx, actor, event, finding, { reason, until: "" })
  const rest = await applyAnswers(writing, afterSeats, cause)
  if (!rest.ok) return rest
  const answers = [...storedOwnParts(lines.answers), ...first.value.answers, ...rest.value.answers]
  const remarks = [...first.value.told, ...rest.value.told, ...(await differences())]
  const { planMarks, before: plans } = places.value
  await tx.lateChange.update({
    where: { id },
    data: {
      record: recordFormat.freeze(
        withArrangement(record, { lines, change, recastIds, planMarks, answers, told: remarks }),
      ),
      before: plans.length === 0 ? undefined : keptPlansFormat.freeze({ plans: [...plans] }),
    },
    select: { id: true },
  })
  return accept(null)
}

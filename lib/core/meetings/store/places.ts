import type { Tx } from "@/lib/platform/db"
import { isCapacityHeading } from "../rules/capacity"
import type { MeetingPlan } from "../schema"

/** The number in a programme's column of capacities, or null. */
function placesIn(meeting?: MeetingPlan): number | null {
  const text = meeting?.keptColumns?.find(({ heading }) => isCapacityHeading(heading))?.text ?? ""
  return /^\d{1,5} ?人?$/.test(text) ? Number.parseInt(text, 10) : null
}

const soleOption = (meeting?: MeetingPlan): string | undefined => {
  const ids = meeting?.scopes.flatMap(({ optionId }) => optionId ?? []) ?? []
  return ids.length === 1 ? ids[0] : undefined
}

/** Offers a session's option on the reply form once it is linked, and limits it to the capacity that the programme gives when either is new. */
export async function takePlacesFromProgramme(
  tx: Tx,
  before: readonly MeetingPlan[],
  after: readonly MeetingPlan[],
): Promise<void> {
  for (const meeting of after) {
    const id = soleOption(meeting)
    const places = placesIn(meeting)
    if (!id) continue
    const earlier = before.find((other) => other.id === meeting.id)
    const isLinked = soleOption(earlier) !== id
    if (isLinked) await tx.question.updateMany({ where: { options: { some: { id } } }, data: { isAsked: true } })
    if (places !== null && (isLinked || placesIn(earlier) !== places))
      await tx.questionOption.update({ where: { id }, data: { places } })
  }
}

import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { FIELDS } from "@/lib/core/people/schema/fields"
import { groupedBy } from "@/lib/kernel/grouped"
import { LONGEST } from "./changes"

/** The longest text for a name with its post, phone and address. */
export const LONGEST_NAMING = 200

const words = (most: number) => z.string().trim().max(most).default("")
const ticked = z.coerce.boolean().default(false)

/** `was`: the name that the unit saw there. `substitute`, `reason`: the new person stands in, and why. `leave`: the reason for it. */
const placeAnswer = z.object({
  id: idInput,
  was: words(LONGEST_NAMING),
  text: words(LONGEST_NAMING),
  substitute: ticked,
  reason: words(LONGEST.reason),
  leave: words(LONGEST.reason),
  withdraw: ticked,
  diet: words(FIELDS.diet.limit),
  /** The ids of the newly chosen options, by question. */
  dish: z.record(idInput, idInput).default({}),
})
export type PlaceAnswer = z.output<typeof placeAnswer>

/** The name of a place's field in the unit's form. */
export const placeField = (field: keyof PlaceAnswer, id: string): string => `${field}.${id}`

export const dishField = (id: string, questionId: string): string => `${placeField("dish", id)}.${questionId}`

function groupByPlace({ eventId, ...fields }: Record<string, string>): { eventId: unknown; places: unknown } {
  const ids = new Set(Object.keys(fields).flatMap((name) => name.split(".")[1] ?? []))
  const read = (id: string) => placeAnswer.keyof().options.map((field) => [field, fields[placeField(field, id)]])
  const chosen = Object.entries(fields).filter(([name, value]) => name.startsWith("dish.") && value !== "")
  const dishes = groupedBy(chosen, ([name]) => name.split(".")[1])
  const dishOf = (id: string) =>
    Object.fromEntries((dishes.get(id) ?? []).map(([name, value]) => [name.split(".")[2], value]))
  return { eventId, places: Array.from(ids, (id) => ({ ...Object.fromEntries(read(id)), id, dish: dishOf(id) })) }
}

/** The form on a unit's link, with all its places. */
export const placesAnswer = z
  .record(z.string(), z.string())
  .transform(groupByPlace)
  .pipe(z.object({ eventId: idInput, places: z.array(placeAnswer) }))
export type PlacesAnswer = z.output<typeof placesAnswer>

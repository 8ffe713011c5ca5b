import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

const words = (most: number) => z.string().trim().max(most)
export const LONGEST = { name: 50, unit: 100, post: 100, reason: 200 } as const

/** `personId`: somebody of the directory. Without it the person is found by name and unit, or else is new. */
const namedPerson = z.object({
  personId: idInput.nullable(),
  name: words(LONGEST.name).min(1),
  post: words(LONGEST.post),
  phone: words(40).optional(),
  email: words(200).optional(),
})
export type NamedPerson = z.output<typeof namedPerson>

/** `was`: the name that the user saw in the row, so that nobody overwrites a colleague's entry unawares. */
const ofRow = { id: idInput, was: words(200) }
const substitution = { inPlaceOf: words(LONGEST.name), reason: words(LONGEST.reason) }

/** Every way in which the table of places changes. */
export const placeChange = z.discriminatedUnion("kind", [
  // A place for `unit`, which `person` may fill at once. With `byName`, the person is invited and the unit is their employer.
  z.object({
    kind: z.literal("add"),
    unit: words(LONGEST.unit),
    askedFor: words(LONGEST.post),
    isObserver: z.boolean(),
    person: namedPerson.nullable(),
    byName: z.boolean(),
    /** The row before which it is listed. Without one it goes last. */
    beforeId: idInput.optional(),
  }),
  z.object({ kind: z.literal("remove"), ...ofRow }),
  // Without a person the place waits for a name again.
  z.object({ kind: z.literal("name"), ...ofRow, person: namedPerson.nullable(), ...substitution }),
  z.object({ kind: z.literal("substitute"), ...ofRow, ...substitution }),
  z.object({ kind: z.literal("ask"), ...ofRow, askedFor: words(LONGEST.post) }),
  z.object({ kind: z.literal("post"), ...ofRow, post: words(LONGEST.post) }),
  z.object({ kind: z.literal("leave"), ...ofRow, reason: words(LONGEST.reason) }),
  // The holder comes, which also ends their leave.
  z.object({ kind: z.literal("attend"), ...ofRow }),
  // The unit has the notice, and still owes the name.
  z.object({ kind: z.literal("acknowledge"), ...ofRow }),
])
export type PlaceChange = z.output<typeof placeChange>
export type ChangeOf<Kind extends PlaceChange["kind"]> = Extract<PlaceChange, { kind: Kind }>

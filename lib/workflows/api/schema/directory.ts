import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { CATEGORIES, FIELDS, SEXES } from "@/lib/core/people/schema/fields"
import { externalId, idOf, isoDate, privateText, text, withExternalId, withLongRevision } from "./common"

export const MOST_IN_BATCH = 1000

export const personRow = z.object({
  id: z.string(),
  name: z.string(),
  sex: z.enum(SEXES).nullable(),
  ethnicity: z.string(),
  unit: z.string().describe("The name of their unit (单位)."),
  post: z.string(),
  diedOn: isoDate.nullable(),
  phone: privateText,
  email: privateText,
})
export const personFilter = z.object({
  name: text(FIELDS.name.limit).optional().describe("The whole name."),
  unit: text(FIELDS.unit.limit).optional().describe("The whole name of the unit."),
  bodyId: idOf("a body of which they are or were members").optional(),
})

const details = z.strictObject({
  name: FIELDS.name.input,
  sex: FIELDS.sex.input.optional(),
  ethnicity: FIELDS.ethnicity.input.optional(),
  unit: FIELDS.unit.input.optional(),
  post: FIELDS.post.input.optional(),
  phone: FIELDS.phone.input.optional(),
  email: FIELDS.email.input.optional(),
})
const bodyId = idInput.optional().describe("The body that they join. Without one it is the list of other contacts.")

export const newPerson = details.extend({
  ...withExternalId,
  bodyId,
  namesake: z.boolean().optional().describe("Confirms that this is another person than those of the same name."),
})
export const personChange = details.partial().extend({ ...withExternalId, ...withLongRevision })
export const peopleBatch = z.strictObject({
  bodyId,
  people: z.array(details.extend({ externalId })).min(1).max(MOST_IN_BATCH),
})
export const batchResult = z.object({
  created: z.int(),
  updated: z.int(),
  unchanged: z.int(),
  people: z.array(
    z.object({ id: z.string(), externalId: z.string(), result: z.enum(["created", "updated", "unchanged"]) }),
  ),
})

export const unitRow = z.object({
  id: z.string(),
  name: z.string(),
  shortName: z.string(),
  liaisonId: z.string().nullable().describe("The person who is its liaison (联络员)."),
})
export const newUnit = z.strictObject({
  name: FIELDS.unit.input.min(1),
  shortName: text(20).optional(),
  liaisonId: idOf("a person").nullable().optional(),
  ...withExternalId,
})

export const unitChange = newUnit.partial().extend(withLongRevision)

export const bodyRow = z.object({
  id: z.string(),
  name: z.string(),
  kind: z.string(),
  term: z.string(),
  archived: z.boolean(),
})

export const membershipRow = z.object({
  id: z.string(),
  bodyId: z.string(),
  personId: z.string(),
  fromDay: isoDate.nullable().describe("Null: since the body began."),
  untilDay: isoDate.nullable().describe("The last day. Null: still a member."),
  role: z.string(),
  rank: z.int().nullable(),
  category: z.enum(CATEGORIES),
  delegation: z.string(),
})
export const membershipFilter = z.object({ bodyId: idInput.optional(), personId: idInput.optional() })
const place = z.strictObject({
  fromDay: calendarDay.nullable().optional(),
  role: FIELDS.duty.input.optional(),
  category: FIELDS.category.input.optional(),
  delegation: FIELDS.groupName.input.optional(),
})
export const newMembership = place.extend({ bodyId: idOf("a body"), personId: idOf("a person") })
export const membershipChange = place.extend({
  untilDay: calendarDay.nullable().optional(),
  rank: FIELDS.rank.input.optional(),
  ...withLongRevision,
})

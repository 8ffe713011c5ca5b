import { z } from "zod"
import { calendarDay, clockTime, idInput } from "@/lib/core/events/schema"
import { CATEGORIES } from "@/lib/core/people/schema"
import { DIETS } from "@/lib/core/people/schema/fields"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { someId } from "@/lib/session/tasks/schema"
import { AUDIENCES, MEAL_CHOICES, MEAL_STYLES } from "../schema"

export const MOST_SITTINGS = 400
const MOST_HEADS = 20_000

const inEvent = z.object({ eventId: idInput })
const heads = z.int().min(0).max(MOST_HEADS)
const name = z.string().trim().min(1).max(40)
/** In yuan, as it is typed. */
const price = z.string().trim().max(20).default("")
const place = z.string().trim().max(60).default("")
const waveSize = heads.default(0)
const categories = z.array(z.enum(CATEGORIES)).max(CATEGORIES.length).default([])
const someTime = z.union([clockTime, z.literal("")]).default("")

/** With a meeting that has a time, day and hours may be empty. */
export const saveSittingInput = inEvent.extend({
  sittingId: idInput.nullable().default(null),
  revision: z.int32().default(0),
  name,
  place,
  price,
  waveSize,
  categories,
  meetingId: someId.default(null),
  day: z.union([calendarDay, z.literal("")]).default(""),
  from: someTime,
  to: someTime,
  style: z.enum(MEAL_STYLES).default("buffet"),
  audience: z.enum(AUDIENCES).default("everybody"),
  extra: heads.default(0),
  extraPacked: heads.default(0),
  note: z.string().trim().max(500).default(""),
})

/** The same meals on each of these days. */
export const planMealsInput = inEvent.extend({
  firstDay: calendarDay,
  lastDay: calendarDay,
  place,
  waveSize,
  categories,
  meals: z
    .array(z.object({ wanted: z.boolean(), name, from: clockTime, to: clockTime, price, audience: z.enum(AUDIENCES) }))
    .max(6),
})

export const oneSittingInput = inEvent.extend({ sittingId: idInput })
/** `seen`: the fingerprint of the counts that were shown. `withdraw`: the kitchen has not been told after all. */
export const orderMealInput = oneSittingInput.extend({
  seen: z.string().max(40).default(""),
  withdraw: z.boolean().default(false),
})
/** Without `served` the number is taken back. */
export const servedInput = oneSittingInput.extend({ served: heads.optional() })

const participationIds = z.array(idInput).max(5000)
/** `choice` "": as all others of the audience. */
export const mealChoiceInput = inEvent.extend({
  participationIds,
  sittingIds: z.array(idInput).max(MOST_SITTINGS),
  choice: z.enum(["", ...MEAL_CHOICES]),
})
/** `words`: any other diet, as the person words it. */
export const dietInput = inEvent.extend({
  participationIds,
  diet: z.enum([...DIETS, "other"]),
  words: z.string().trim().max(20).default(""),
})

/** `sittingId` "": all sittings. */
export const mealPaperInput = z.object({
  eventId: z.string(),
  paper: z.enum(["kitchen", "difference"]).default("kitchen"),
  sittingId: z.string().max(64).default(""),
  format: reportFormat,
})

export const fitMealsInput = z.object({
  eventId: idInput,
  kind: z.enum(["missing", "spare"]),
  seen: z.string().max(64),
})

import { z } from "zod"
import { eventSettings } from "@/lib/core/events/schema"
import { kindFromWords } from "@/lib/core/meetings/schema/kinds"
import { CATEGORIES, type Participant, SEXES } from "@/lib/core/people/schema"
import { GROUP_ROLES } from "@/lib/core/people/schema/fields"
import { hallDescription } from "@/lib/core/venues/schema"
import { JSON_LIMITS, type JsonLimits } from "@/lib/kernel/json/measure"
import type { Locale } from "@/lib/kernel/locale"
import { seatingSettings } from "@/lib/seating/schema"
import { constraints } from "@/lib/seating/schema/constraint"
import { openJson } from "../files/json"
import { InputError } from "../input-error"
import { upgradePlanFile } from "./upgrade"

const text = z.string().max(400)
const participant: z.ZodType<Participant> = z.object({
  id: text,
  personId: text,
  name: text.min(1),
  sex: z.enum(SEXES).nullable(),
  ethnicity: text,
  unit: text,
  post: text,
  category: z.enum(CATEGORIES),
  groupId: text.nullable(),
  groupName: text,
  groupShortName: text,
  groupPosition: z.number().int(),
  duty: text,
  groupRole: z.enum(GROUP_ROLES).nullish(),
  rank: z.number().int().nullable(),
  presidiumDuty: text,
  executiveGroup: text,
  listNumber: z.number().int(),
  wheelchair: z.boolean(),
  nearExit: z.boolean(),
  companions: z.number().int().min(0).max(20),
})

/** The meeting that is seated, with everybody's part in it by participation id. */
const seatedMeeting = z.object({
  id: text,
  title: text,
  kind: text.transform((words) => kindFromWords(words)),
  /** ISO instants (UTC), null without a time. */
  startsAt: text.nullable().default(null),
  endsAt: text.nullable().default(null),
  chairGroup: text.nullable(),
  attend: z.array(text).max(20_000),
  chairs: z.array(text).max(2000).default([]),
  speakers: z.array(text).max(2000).default([]),
})
export type SeatedMeeting = z.output<typeof seatedMeeting>

const seat = z.object({ section: text, row: text, label: text, at: z.enum(["row", "table"]).optional() })
const person = z.object({ id: text, name: text, group: text, category: z.enum(CATEGORIES) })

/**
 * What `huiwu seat --json` prints and `seat change` and `print` read: who sits where in words, and with it everything the
 * rules need to go on from there.
 */
const planFile = z.object({
  assignments: z.array(z.object({ seat, person, seatId: text, locked: z.boolean().default(false) })).max(20_000),
  unseated: z.array(z.object({ person, why: z.string().max(400) })).default([]),
  explain: z.array(z.looseObject({ code: text, why: z.string().max(2000) })).default([]),
  holds: z.array(z.object({ seatId: text, forParticipationId: text })).default([]),
  meeting: seatedMeeting,
  customs: eventSettings,
  settings: seatingSettings,
  constraints: constraints.default([]),
  hall: hallDescription,
  roster: z.array(participant).max(20_000),
})
export type PlanFile = z.output<typeof planFile>
export type PlanSeat = PlanFile["assignments"][number]

/** Enough for the largest hall with every seat taken. */
export const PLAN_FILE_LIMITS: JsonLimits = { ...JSON_LIMITS, mb: 50, values: 2_000_000 }

/** Reads a plan. Throws InputError in words: no JSON, no hall and roster in it, or the place that is wrong. */
export function readPlanFile(file: string, locale: Locale): PlanFile {
  const { value, read } = openJson(file, locale, PLAN_FILE_LIMITS)
  if (!("hall" in Object(value)) || !("roster" in Object(value))) throw new InputError("plan_without_hall", { file })
  upgradePlanFile(value)
  // Other programs may have added fields.
  return read(planFile, { foreign: true })
}

/** A plan as it is printed and written. */
export const planJson = (plan: PlanFile): string => JSON.stringify(plan, null, 1)

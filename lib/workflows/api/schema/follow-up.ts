import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { COLOURS } from "@/lib/follow-up/follow-up/rules/lamp"
import { ITEM_LIMITS } from "@/lib/follow-up/follow-up/schema/inputs"
import { ITEM_STATES, MOVE_KINDS, SOURCE_KINDS, STEP_KINDS } from "@/lib/follow-up/follow-up/schema/item"
import { isoDate, text, withExternalId, withRevision } from "./common"

export const itemRow = z.object({
  id: z.string(),
  year: z.int(),
  number: z.int(),
  title: z.string(),
  demand: z.string(),
  sourceKind: z.enum(SOURCE_KINDS),
  sourceText: z.string(),
  state: z.enum(ITEM_STATES),
  lamp: z
    .enum(COLOURS)
    .nullable()
    .describe("Its colour today. It changes with the days, which `changedSince` does not tell."),
  supervisorId: z.string().describe("An account."),
  supervisor: z.string(),
  unitId: z.string(),
  unit: z.string(),
  ownerId: z.string().nullable().describe("A person."),
  owner: z.string(),
  handedOn: isoDate,
  firstDue: isoDate,
  due: isoDate.describe("9999-12-31 for a standing item, which has no deadline."),
  doneOn: isoDate.nullable(),
  endedOn: isoDate.nullable(),
  steps: z.array(
    z.object({
      id: z.string(),
      kind: z.enum(STEP_KINDS),
      day: isoDate,
      byName: z.string(),
      text: z.string(),
      evidence: z.string(),
      reply: z.string(),
      due: isoDate.nullable(),
    }),
  ),
  revision: z.int(),
})
export const itemFilter = z.object({ state: z.enum(ITEM_STATES).optional(), unitId: idInput.optional() })

export const supervisorList = z.object({ data: z.array(z.object({ id: z.string(), name: z.string() })) })

const due = text(60)
  .min(1)
  .describe("A day such as 2027-03-05, a period such as 15个工作日, or 长期 for a standing item.")
const responsible = {
  unit: text(ITEM_LIMITS.name).optional().describe("The name of the responsible unit. Without it, that of the owner."),
  ownerId: idInput.optional().describe("The responsible person."),
  ownerName: text(ITEM_LIMITS.name).optional().describe("A responsible person who is not in the directory."),
}

const itemFields = z.strictObject({
  title: text(ITEM_LIMITS.title).min(1),
  demand: text(ITEM_LIMITS.text).optional(),
  sourceKind: z.enum(SOURCE_KINDS).optional(),
  sourceText: text(ITEM_LIMITS.short).optional(),
  askerName: text(ITEM_LIMITS.name).optional().describe("Who asked for it."),
  supervisorId: idInput
    .optional()
    .describe("One of `/supervisors`. A new item without one is supervised by the token's account."),
  ...withExternalId,
})
export const newItem = itemFields.extend({
  ...responsible,
  due,
  handedOn: calendarDay.optional().describe("Today, if it is left out."),
})

export const itemChange = itemFields.partial().extend({
  due: due.optional().describe("Corrects a slip. A deadline that has been worked to is moved by the step `extend`."),
  ...withRevision,
})

export const newStep = z.strictObject({
  kind: z.enum(MOVE_KINDS).exclude(["assist"]).default("progress"),
  text: text(ITEM_LIMITS.text).optional().describe("The progress, the result, or the reason."),
  evidence: text(ITEM_LIMITS.short).optional().describe("Where the evidence is. `progress` needs it."),
  reply: text(ITEM_LIMITS.text).optional().describe("How whoever asked was answered. `done` needs it."),
  due: due.optional().describe("The new deadline of an extension, or with `close` the day to look again."),
  day: calendarDay.optional().describe("When it happened, if not today."),
  ...responsible,
})

import { z } from "zod"
import { frozenFormat } from "@/lib/kernel/frozen"

/** An id, or an instant as ISO text in UTC. */
const perhaps = z.string().nullable()

/** In use: never change it, except for a new value of a choice or an optional field (docs/design/publishing.md). */
const taskV1 = z.object({
  id: z.string(),
  kind: z.enum(["NOTICE", "MATERIALS", "NAME_CARDS", "OTHER"]),
  title: z.string(),
  standard: z.string(),
  area: z.enum([
    "notice",
    "people",
    "seats",
    "cards",
    "materials",
    "venue",
    "equipment",
    "checkIn",
    "script",
    "logistics",
    "security",
  ]),
  stage: z.enum(["before", "during", "after"]),
  proof: z.enum(["words", "tick", "number", "photo"]),
  meetingId: perhaps,
  ownerId: perhaps,
  backupId: perhaps,
  leaderId: perhaps,
  helperIds: z.array(z.string()),
  afterIds: z.array(z.string()),
  startsAt: perhaps.default(null),
  dueAt: perhaps,
  leadDays: z.number().nullable(),
  leadMinutes: z.number().nullable().default(null),
  priority: z.number(),
  position: z.number(),
  status: z.enum(["OPEN", "ACCEPTED", "DONE"]),
  result: z.string(),
  assignedAt: perhaps,
  acceptedAt: perhaps,
  doneAt: perhaps,
})

/** What a step keeps for undo: the tasks it touched, before and after. */
export const taskStepFormat = frozenFormat(z.object({ before: z.array(taskV1), after: z.array(taskV1) }))

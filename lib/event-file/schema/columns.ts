import { z } from "zod"
import type { FrozenFormat } from "@/lib/kernel/frozen"

// The kinds of columns that the tables of an event file are made of.

export const id = z.string().regex(/^[\w-]{5,64}$/)
export const text = z.string().max(40_000).default("")
export const named = z.string().min(1).max(500)
export const whole = z.int32().default(0)
export const count = z.int32().min(0).nullable().default(null)
export const flag = z.boolean().default(false)
export const instant = z.iso.datetime({ offset: true })
export const moment = instant.nullable().default(null)
export const someText = z.string().max(4000).nullable().default(null)
export const texts = z.array(z.string().max(400)).max(20_000).default([])
export const minutes = z.int().min(0).max(1440)

/** The id of a row of another table in the same file. */
export const of = (table: string) => id.meta({ refers: table })
export const perhaps = (table: string) => id.nullable().default(null).meta({ refers: table })
/** A value that is kept as it is, if the program can read it. */
export const shaped = (schema: z.ZodType) =>
  z.unknown().refine((value) => value !== undefined && z.validate(schema, value))
export const frozen = (format: Pick<FrozenFormat<unknown>, "read">) =>
  z.unknown().refine((value) => format.read(value).ok)
/** A row with any fault ends the reading (lib/kernel/first-fault.ts). */
const endAtFault = (_: unknown, context: z.RefinementCtx): void => {
  if (context.issues.length > 0) context.addIssue({ code: "custom", continue: false })
}
export function rows<Shape extends z.ZodRawShape>(shape: Shape) {
  const row = z.strictObject(shape)
  // Not row.superRefine, with which the published schema names every column apart from its table.
  return z.array(row.clone({ ...row.def, checks: [z.superRefine(endAtFault)] })).default([])
}

export const inEvent = { id, eventId: of("Event") }
export const author = { authorId: text, authorName: text }
export const leads = {
  ownerId: perhaps("Participation"),
  backupId: perhaps("Participation"),
  leaderId: perhaps("Participation"),
}
export const imported = z.record(z.string(), z.unknown()).default({})
/** Bytes, as PostgreSQL writes them. */
export const binary = z.string().startsWith("\\x")

import type { z } from "zod"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { unstorable } from "@/lib/kernel/storable"

/** `what`, `most`: the first limit that was passed, of a "string", an "array" or a "number". */
export type BadInput = {
  readonly code: "bad_input"
  readonly fields: readonly string[]
  readonly what?: string
  readonly most?: number
  /** The fields that have passed a limit, in the same order. */
  readonly overLimit?: readonly string[]
}

const schemas = new WeakMap<object, z.ZodType>()

/** Notes which schema an action or a form reads its input with, so that a test can ask each for its limits. */
export function reading<F extends object>(schema: z.ZodType, take: F): F {
  schemas.set(take, schema)
  return take
}

export const schemaOf = (take: object): z.ZodType | undefined => schemas.get(take)

/** The field of the input that a parsed value came from: `steps` for `steps.2`, when the schema has split one text. */
function fieldOf(input: unknown, path: string): string {
  const names = path.split(".")
  let value = input
  for (const [depth, name] of names.entries()) {
    if (typeof value === "string") return names.slice(0, depth).join(".")
    value = typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined
  }
  return path
}

/**
 * Parses what came from outside. Refuses `bad_input` with the names of the fields the schema refuses, or of those with
 * characters that cannot be stored.
 */
export function readInput<S extends z.ZodType>(schema: S, input: unknown): Outcome<z.output<S>, BadInput> {
  const parsed = schema.safeParse(input)
  const paths = parsed.success
    ? unstorable(parsed.data).map((path) => fieldOf(input, path))
    : parsed.error.issues.map((issue) => issue.path.join("."))
  const fields = [...new Set(paths)]
  if (parsed.success && fields.length === 0) return accept(parsed.data)
  const over = (parsed.error?.issues ?? []).filter((issue) => issue.code === "too_big")
  const [first] = over
  const overLimit = over.map(({ path }) => path.join("."))
  return refuse({
    code: "bad_input",
    fields,
    ...(first && { what: first.origin, most: Number(first.maximum), overLimit }),
  })
}

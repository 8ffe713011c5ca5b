import type { z } from "zod"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { unstorable } from "@/lib/kernel/storable"

export type BadInput = { readonly code: "bad_input"; readonly fields: readonly string[] }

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
  return parsed.success && fields.length === 0 ? accept(parsed.data) : refuse({ code: "bad_input", fields })
}

import { enumerated } from "@/lib/kernel/listed"
import type { Difference } from "../schema"

const MAX_TEXT = 300
const MAX_FIELDS = 60

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value)

/** A value on one line: the items of a list with 、 between them, the parts of an item with spaces. */
export function plain(value: unknown): string {
  if (value === null || value === undefined) return ""
  if (Array.isArray(value)) return enumerated(value.map(item))
  return String(value)
}

function item(value: unknown): string {
  if (Array.isArray(value)) return value.map(item).filter(Boolean).join(" ")
  return isRecord(value) ? item(Object.values(value)) : plain(value)
}

const cut = (text: string): string => (text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}…` : text)

/** Nested fields become "settings.evenRule". Fields that begin with "_" are for the program and are left out. */
function flatten(value: unknown, path: string, into: Map<string, string>): void {
  if (isRecord(value)) {
    for (const [key, inner] of Object.entries(value))
      if (!key.startsWith("_")) flatten(inner, path ? `${path}.${key}` : key, into)
    return
  }
  into.set(path, plain(value))
}

/** The fields that differ between the two sides of an entry, as text. */
export function differences(before: unknown, after: unknown): Difference[] {
  const old = new Map<string, string>()
  const now = new Map<string, string>()
  if (before !== null && before !== undefined) flatten(before, "", old)
  if (after !== null && after !== undefined) flatten(after, "", now)
  const fields = [...new Set([...old.keys(), ...now.keys()])]
  return fields
    .map((field) => ({ field, before: old.get(field) ?? "", after: now.get(field) ?? "" }))
    .filter((difference) => difference.before !== difference.after)
    .slice(0, MAX_FIELDS)
    .map((difference) => ({ field: difference.field, before: cut(difference.before), after: cut(difference.after) }))
}

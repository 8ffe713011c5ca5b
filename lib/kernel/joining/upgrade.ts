import { filledJoinDetails, type JoinDetails } from "./details"
import { extractJoinDetails } from "./invitation"

type Fields = Record<string, unknown>
const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value)

/** By the former text of the remarks. */
export type MovedDetails = Map<string, { readonly details: JoinDetails; readonly rest: string }>

/** Releases up to 0.6 kept the passcode of a link in the remarks. Adds such remarks of all meetings within a stored value to `moved`. */
export function collectMovedDetails(value: unknown, moved: MovedDetails): void {
  if (typeof value !== "object" || value === null) return
  const { note, joinUrl } = value as Fields
  const isNew = typeof note === "string" && typeof joinUrl === "string" && joinUrl !== "" && !moved.has(note)
  const found = isNew && extractJoinDetails(note, joinUrl)
  if (found) moved.set(note, found)
  for (const inner of Object.values(value)) collectMovedDetails(inner, moved)
}

/** The value with those details in their fields. A change of remarks, and the entry of somebody no longer invited, only lose them. */
export function withMovedDetails<T>(value: T, moved: MovedDetails): T {
  if (Array.isArray(value)) return value.map((item) => withMovedDetails(item, moved)) as T
  if (!isFields(value)) return value
  const restOf = (text: unknown): unknown =>
    typeof text === "string" && moved.has(text) ? moved.get(text)?.rest : text
  if (value.code === "note_changed") return { ...value, note: restOf(value.note), before: restOf(value.before) }
  const fields = Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withMovedDetails(inner, moved)]))
  const found = typeof value.note === "string" && moved.get(value.note)
  if (!found) return fields as T
  const codes = value.removed === true ? {} : filledJoinDetails({ ...found.details, joinUrl: "" })
  return { ...fields, ...codes, note: found.rest } as T
}

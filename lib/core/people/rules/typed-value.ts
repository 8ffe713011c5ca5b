import { inputOf, type ParticipantInput, type RosterRow } from "../schema"
import { BLANK_PERSON, FIELD_NAMES, type FieldName, fieldOf } from "../schema/fields"
import { needsFrom } from "./needs"

/** The value of a form control: a tick, or text. */
export type Typed = string | boolean
/** A person being edited: one entry per field of the form. */
export type Draft = Record<keyof ParticipantInput, Typed>

/** The initial value of a field's control. */
export function typedOf(field: FieldName, row: RosterRow | null): Typed {
  if (field === "groupName") return row?.groupId ?? ""
  const value = (row ?? BLANK_PERSON)[field]
  return typeof value === "boolean" ? value : String(value ?? "")
}

/** Converts the value of a control to a field value. `participantInput` checks whether it is valid. */
export function readTyped(field: FieldName, typed: Typed): string | number | boolean | null {
  if (typeof typed === "boolean") return typed
  if (typed.trim() === "") return fieldOf(field).blank
  return fieldOf(field).kind === "number" ? Number(typed) : typed
}

/** The fields of a person for the form; null = a new person. */
export const draftOf = (row: RosterRow | null): Draft =>
  Object.fromEntries(FIELD_NAMES.map((field) => [inputOf(field), typedOf(field, row)])) as Draft

/** The draft as sent to the server, where `participantInput` checks it. */
export const sentOf = (draft: Draft): Record<string, unknown> =>
  Object.fromEntries(FIELD_NAMES.map((field) => [inputOf(field), readTyped(field, draft[inputOf(field)])]))

/** The draft after one control has changed. The ticks that seating reads follow the written access needs, unless set by hand. */
export function withTyped(draft: Draft, field: keyof Draft, typed: Typed): Draft {
  const next: Draft = { ...draft, [field]: typed }
  if (field !== "accessNeeds") return next
  const before = needsFrom(String(draft.accessNeeds))
  const after = needsFrom(String(typed))
  for (const tick of ["wheelchair", "nearExit"] as const) if (draft[tick] === before[tick]) next[tick] = after[tick]
  return next
}

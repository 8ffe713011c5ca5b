"use client"

import { useTranslations } from "next-intl"
import { useRefusalWords } from "@/components/ui/refusal-words"
import type { Refusal } from "@/lib/kernel/outcome"
import { limitRefusalAt } from "@/lib/kernel/refusal-text"

const FIELDS = [
  "title",
  "day",
  "from",
  "to",
  "endDay",
  "roomId",
  "joinUrl",
  "names",
  "agenda",
  "note",
  "owners",
] as const
type Field = (typeof FIELDS)[number]
/** `form`: what belongs to no field. */
export type FieldErrors = Partial<Record<Field | "form", string>>

const FIELD_OF_REFUSAL: Readonly<Record<string, Field>> = {
  number_taken: "title",
  bad_time: "day",
  in_the_past: "day",
  too_far_ahead: "day",
  ends_before_start: "to",
  meeting_too_long: "to",
  no_room_or_link: "roomId",
  no_such_room: "roomId",
  room_taken: "roomId",
  room_contended: "roomId",
  room_closed: "roomId",
  room_not_bookable: "roomId",
  names_unsettled: "names",
  nobody_invited: "names",
  meeting_too_large: "names",
  no_such_person: "names",
  no_such_body: "names",
  already_listed: "names",
  call_item_missing: "names",
  call_item_removed: "names",
  call_time_outside: "names",
  agenda_too_long: "agenda",
  owner_unavailable: "owners",
}

/** The words of a refusal, at the fields that it is about. */
export function useFieldErrors(refusal: Refusal | null): FieldErrors {
  const t = useTranslations("smallMeetings.errors")
  const words = useRefusalWords()
  if (!refusal) return {}
  const named = Array.isArray(refusal.fields)
    ? FIELDS.filter((field) => String(refusal.fields).split(",").includes(field))
    : []
  const errorAt = (field: (typeof FIELDS)[number]): string => {
    const overLimit = limitRefusalAt(refusal, field)
    return overLimit ? words(overLimit) : t(field)
  }
  if (named.length > 0) return Object.fromEntries(named.map((field) => [field, errorAt(field)]))
  return { [FIELD_OF_REFUSAL[refusal.code] ?? "form"]: words(refusal) }
}

/** The error of a group of controls, which has no field of its own. */
export const GroupError = ({ error }: { error: string | undefined }) =>
  error ? (
    <p role="alert" tabIndex={-1} data-refused className="m-0 text-[13px] text-seal">
      ⚠ {error}
    </p>
  ) : null

"use client"

import type { ComponentProps } from "react"
import { Picker } from "@/components/core/directory/picker"
import { peopleOfEvent } from "@/components/core/directory/use-candidates"
import { candidatesNamed } from "@/lib/core/names/rules/candidates"

type Props = Pick<ComponentProps<typeof Picker>, "label" | "hint" | "required" | "name"> & {
  eventId: string
  value: string
  onChange: (name: string) => void
}

/** The leader who approved an absence: somebody of the event, or any name. Only the name is kept. */
export const ApproverField = ({ eventId, value, onChange, ...field }: Props) => (
  <Picker
    {...field}
    outsider
    newName={field.name}
    from={peopleOfEvent(eventId)}
    value={candidatesNamed([value])}
    onChange={([leader]) => onChange(leader?.name ?? "")}
  />
)

"use client"

import type { ComponentProps } from "react"
import { SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { groupedBy } from "@/lib/kernel/grouped"
import type { StaffChoice } from "@/lib/session/tasks/queries/staff"
import type {} from "@/lib/session/tasks/queries/tasks"

type Props = Omit<ComponentProps<typeof SelectField>, "onChange"> & {
  empty: string
  staff: readonly StaffChoice[]
  onChange?: (id: string) => void
}

/** Selects a staff member, grouped by work group. */
export function OwnerSelect({ empty, staff, onChange, ...field }: Props) {
  return (
    <SelectField {...field} onChange={(event) => onChange?.(event.target.value)}>
      <option value="">{empty}</option>
      {[...groupedBy(staff, (person) => person.groupName)].map(([group, people]) => (
        <optgroup key={group} label={group || "—"}>
          {namedOptions(people.map(({ id, name, duty }) => ({ id, name: duty ? `${name} · ${duty}` : name })))}
        </optgroup>
      ))}
    </SelectField>
  )
}

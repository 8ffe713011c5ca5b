"use client"

import { type ComponentProps, type ReactElement, useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { unlistedId } from "@/lib/session/tasks/schema/choices"
import { useOwners } from "./use-owners"

type Props = Omit<ComponentProps<typeof Picker>, "from"> & { eventId: string; from: readonly Candidate[] }

/** Picks anybody who can own a task, or a new name. `from`: the people whom the page knows, who include those chosen so far. */
export function OwnerPicker({ eventId, from, value, given = [], onChange, ...props }: Props): ReactElement {
  const { owners, load } = useOwners(eventId)
  const [picked, setPicked] = useState<Candidate[] | null>(null)
  return (
    <div className="contents" onFocusCapture={load}>
      <Picker
        {...props}
        from={owners ?? from}
        newName={owners ? "" : undefined}
        value={(value ?? picked ?? given).map((choice) => from.find(({ id }) => id === choice) ?? choice)}
        onChange={(chosen) => {
          const next = chosen.map((choice) => ({ ...choice, id: choice.id || unlistedId("new", choice.name) }))
          setPicked(next)
          onChange?.(next)
        }}
      />
    </div>
  )
}

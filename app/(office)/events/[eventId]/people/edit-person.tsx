"use client"

import { PersonForm } from "@/components/core/people-form/person-form"
import type { GroupRow, RosterRow } from "@/lib/core/people/schema"
import { createParticipantAction, deleteParticipantsAction, updateParticipantAction } from "./actions"

type Props = { eventId: string; person: RosterRow | null; groups: GroupRow[]; inUse: readonly string[] }

/**
 * The person's form with this event's actions. Everybody who may edit people sees all fields (lib/core/events/policy.ts).
 */
export function EditPerson({ eventId, person, groups, inUse }: Props) {
  return (
    <PersonForm
      eventId={eventId}
      person={person}
      groups={groups}
      inUse={inUse}
      save={(id, input, editing) =>
        id === null
          ? createParticipantAction({ eventId, ...input }, editing)
          : updateParticipantAction({ eventId, id, patch: input }, editing)
      }
      remove={deleteParticipantsAction}
    />
  )
}

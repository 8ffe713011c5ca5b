"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { PersonForm } from "@/components/core/people-form/person-form"
import { useToast } from "@/components/ui/toasts"
import type { GroupRow, ParticipantInput, RosterRow } from "@/lib/core/people/schema"
import { handOverPerson } from "../change/entered-person"
import { createParticipantAction, deleteParticipantsAction, updateParticipantAction } from "./actions"

type Props = {
  eventId: string
  person: RosterRow | null
  groups: GroupRow[]
  inUse: readonly string[]
  offersPreview?: boolean
}

/**
 * The person's form with this event's actions. Everybody who may edit people sees all fields (lib/core/events/policy.ts).
 */
export function EditPerson({ eventId, person, groups, inUse, offersPreview }: Props) {
  const t = useTranslations("people")
  const router = useRouter()
  const toast = useToast()
  const preview = (input: ParticipantInput): void => {
    const address = handOverPerson(eventId, input)
    if (address) router.push(address)
    else toast(t("form.tooLongToPreview"), "refused")
  }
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
      onPreview={offersPreview ? preview : undefined}
      remove={deleteParticipantsAction}
    />
  )
}

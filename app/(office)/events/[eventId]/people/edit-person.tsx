"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { KeptFields } from "@/components/core/people-form/kept-fields"
import { PersonForm } from "@/components/core/people-form/person-form"
import { useToast } from "@/components/ui/toasts"
import type { KeptField } from "@/lib/core/people/rules/kept-fields"
import type { GroupRow, ParticipantInput, RosterRow } from "@/lib/core/people/schema"
import { handOverPerson } from "../change/entered-person"
import { createParticipantAction, deleteParticipantsAction, updateParticipantAction } from "./actions"

type Props = {
  eventId: string
  person: RosterRow | null
  groups: GroupRow[]
  inUse: readonly string[]
  keptFields?: readonly KeptField[]
  offersPreview?: boolean
}

/**
 * The person's form with this event's actions. Everybody who may edit people sees all fields (lib/core/events/policy.ts).
 */
export function EditPerson({ eventId, person, groups, inUse, keptFields = [], offersPreview }: Props) {
  const t = useTranslations("people")
  const router = useRouter()
  const toast = useToast()
  const [edited, setEdited] = useState<ReadonlyMap<string, string>>(new Map())
  const keptColumns = Array.from(edited, ([heading, text]) => ({ heading, text }))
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
          : updateParticipantAction({ eventId, id, patch: input, keptColumns }, editing)
      }
      onPreview={offersPreview ? preview : undefined}
      remove={deleteParticipantsAction}
    >
      <KeptFields fields={keptFields} edited={edited} onChange={setEdited} />
    </PersonForm>
  )
}

"use client"

import { useState } from "react"
import { KeptFields } from "@/components/core/people-form/kept-fields"
import { PersonForm } from "@/components/core/people-form/person-form"
import type { KeptField } from "@/lib/core/people/rules/kept-fields"
import type { GroupRow, ParticipantInput, RosterRow } from "@/lib/core/people/schema"
import { useReport } from "../change/_components/use-report"
import { createParticipantAction, deleteParticipantsAction, updateParticipantAction } from "./actions"

type Props = {
  eventId: string
  person: RosterRow | null
  groups: GroupRow[]
  inUse: readonly string[]
  keptFields?: readonly KeptField[]
  offersPreview?: boolean
  listedNames?: readonly string[] | undefined
}

/**
 * The person's form with this event's actions. Everybody who may edit people sees all fields (lib/core/events/policy.ts).
 */
export function EditPerson({ eventId, person, groups, inUse, keptFields = [], offersPreview, listedNames }: Props) {
  const report = useReport()
  const [edited, setEdited] = useState<ReadonlyMap<string, string>>(new Map())
  const keptColumns = Array.from(edited, ([heading, text]) => ({ heading, text }))
  const saveForReview = ({ name, sex, category, groupId, post, rank, ...details }: ParticipantInput): void => {
    const { phone, email } = details
    const happened = {
      what: "joins",
      name,
      sex: sex ?? "",
      category,
      groupId,
      post,
      rank,
      phone,
      email,
      details,
    } as const
    if (!report.busy) void report.run({ eventId, happened })
  }
  return (
    <PersonForm
      eventId={eventId}
      person={person}
      groups={groups}
      inUse={inUse}
      listedNames={listedNames}
      save={(id, input, editing) =>
        id === null
          ? createParticipantAction({ eventId, ...input }, editing)
          : updateParticipantAction({ eventId, id, patch: input, keptColumns }, editing)
      }
      onPreview={offersPreview ? saveForReview : undefined}
      remove={deleteParticipantsAction}
    >
      <KeptFields fields={keptFields} edited={edited} onChange={setEdited} />
    </PersonForm>
  )
}

"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { Button } from "@/components/ui/button"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { MoreFields } from "@/components/ui/more-fields"
import { useAction } from "@/components/ui/use-action"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { NAMEABLE_PEOPLE } from "./people-field"
import { TimeFields } from "./time-fields"
import type { Act } from "./types"

export type AppointmentAct = Act<{
  personId: string
  title: string
  note: string
  venueId: string | null
  day: string
  from: string
  endDay: string
  to: string
  tentative: boolean
  confidential: boolean
  absent: boolean
  approvedBy: string
}>

/** The form for an appointment of a person, tentative or certain, or for their absence. */
export function AppointmentForm({
  venues,
  person: given,
  day,
  create,
}: {
  venues: readonly { id: string; name: string }[]
  person: { id: string; name: string } | null
  day: string
  create: AppointmentAct
}) {
  const t = useTranslations("bookings")
  const empty = { title: "", note: "", venueId: "", day, from: "08:30", endDay: "", to: "11:30", approvedBy: "" }
  const [person, setPerson] = useState<Candidate | null>(given)
  const [fields, setFields] = useState(empty)
  const [tentative, setTentative] = useState(false)
  const [confidential, setConfidential] = useState(false)
  const [absent, setAbsent] = useState(false)
  const reset = (): void => {
    setFields(empty)
    setAbsent(false)
  }
  const { run, busy } = useAction(create, { done: t("appointments.done"), onDone: reset })
  const change = (some: Partial<typeof fields>) => setFields((before) => ({ ...before, ...some }))
  const ready =
    person !== null && fields.title.trim() !== "" && fields.day !== "" && fields.from !== "" && fields.to !== ""
  return (
    <form
      method="post"
      className="flex flex-col gap-3 p-4"
      onSubmit={(event) => {
        event.preventDefault()
        if (!ready || !person) return
        void run({ ...fields, personId: person.id, venueId: fields.venueId || null, tentative, confidential, absent })
      }}
    >
      <div className="grid gap-3 sm:grid-cols-2">
        <Picker
          label={t("fields.person")}
          from={NAMEABLE_PEOPLE}
          required
          value={[person]}
          onChange={([chosen]) => setPerson(chosen ?? null)}
        />
        <TextField
          label={t("appointments.what")}
          placeholder={t("appointments.whatHint")}
          value={fields.title}
          maxLength={100}
          onChange={(event) => change({ title: event.target.value })}
        />
      </div>
      <TimeFields severalDays value={fields} onChange={change} />
      <MoreFields label={t("appointments.more")}>
        <div className="grid gap-3 sm:grid-cols-2">
          <SelectField
            label={t("fields.venue")}
            value={fields.venueId}
            onChange={(event) => change({ venueId: event.target.value })}
          >
            <option value="">{t("fields.noVenue")}</option>
            {venues.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </SelectField>
          <TextField
            label={t("fields.noteInner")}
            value={fields.note}
            maxLength={500}
            onChange={(event) => change({ note: event.target.value })}
          />
        </div>
        <CheckField
          label={t("appointments.absent")}
          checked={absent}
          onChange={(event) => setAbsent(event.target.checked)}
        />
        {absent ? (
          <TextField
            label={t("appointments.approvedBy")}
            hint={t("appointments.approvedByHint")}
            value={fields.approvedBy}
            maxLength={40}
            onChange={(event) => change({ approvedBy: event.target.value })}
          />
        ) : null}
        <div className="flex flex-wrap gap-x-5">
          <CheckField
            label={t("fields.tentative")}
            checked={tentative && !absent}
            disabled={absent}
            onChange={(event) => setTentative(event.target.checked)}
          />
          <CheckField
            label={t("appointments.confidential")}
            checked={confidential}
            onChange={(event) => setConfidential(event.target.checked)}
          />
        </div>
      </MoreFields>
      <div>
        <Button type="submit" tone="primary" busy={busy} disabled={!ready}>
          {t("appointments.save")}
        </Button>
      </div>
    </form>
  )
}

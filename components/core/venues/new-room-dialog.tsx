"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { defaultHallNames } from "@/lib/core/venues/rules/default-names"
import { MAX_CAPACITY } from "@/lib/core/venues/schema"
import type { Outcome } from "@/lib/kernel/outcome"

export type AddRoomAction = (input: {
  name: string
  venue: string
  layout: string
  capacity: number
}) => Promise<Outcome<{ id: string }>>

type Props = {
  action: AddRoomAction
  /** The name of the proposed venue. An import may have made one without a name. */
  venue: string | undefined
  layout: string | undefined
  onDone: (roomId: string) => void
}

/** A button that adds a room without leaving the page. */
export function NewRoomDialog({ action, venue, layout, onDone }: Props): ReactNode {
  const t = useTranslations("smallMeetings.rooms")
  return (
    <FormDialog
      label={t("add")}
      size="sm"
      action={action}
      fixed={{}}
      submit={t("addSubmit")}
      onDone={({ id }) => onDone(id)}
    >
      <TextField name="name" label={t("name")} required maxLength={60} />
      <TextField
        name="venue"
        label={t("venue")}
        required={venue !== ""}
        maxLength={60}
        defaultValue={venue ?? t("ownVenue")}
      />
      <SelectField name="layout" label={t("layout")} defaultValue={layout}>
        {defaultHallNames().layouts.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </SelectField>
      <TextField name="capacity" type="number" label={t("capacity")} required min={1} max={MAX_CAPACITY} />
    </FormDialog>
  )
}

"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import type { ButtonTone } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { DayField, TimeField } from "@/components/ui/when-field"
import { addDinnerAction } from "../start/actions"

type Props = {
  eventId: string
  days: { first: string; last: string }
  rooms: readonly { id: string; title: string }[]
  tone?: ButtonTone
}

/** Adds a dinner for everybody and opens its floor plan. */
export function AddDinner({ eventId, days, rooms, tone }: Props): ReactElement {
  const t = useTranslations("floorPlan.dinner")
  const router = useRouter()
  const [roomId, setRoomId] = useState("")
  return (
    <FormDialog
      label={t("add")}
      lead={t("lead")}
      tone={tone}
      submit={t("submit")}
      action={addDinnerAction}
      fixed={{ eventId }}
      onDone={({ meetingId }) => router.push(`/events/${eventId}/seating/${meetingId}/tables`)}
    >
      <TextField label={t("title")} name="title" required maxLength={200} defaultValue={t("usualTitle")} />
      <div className="flex flex-wrap gap-3">
        <DayField label={t("day")} name="day" required defaultValue={days.first} min={days.first} max={days.last} />
        <TimeField label={t("start")} name="from" required defaultValue="19:00" />
        <TimeField label={t("end")} name="to" required defaultValue="22:00" />
      </div>
      {rooms.length > 0 ? (
        <SelectField label={t("room")} name="roomId" value={roomId} onChange={({ target }) => setRoomId(target.value)}>
          <option value="">{t("newRoom")}</option>
          {rooms.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </SelectField>
      ) : null}
      {roomId === "" ? <TextField label={t("roomName")} name="roomName" required maxLength={60} /> : null}
    </FormDialog>
  )
}

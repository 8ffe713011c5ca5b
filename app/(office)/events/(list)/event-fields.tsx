"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { EventTypeField } from "@/components/core/events/event-type-field"
import { ZoneField } from "@/components/core/office/zone-field"
import { TextField } from "@/components/ui/field"
import { DayField } from "@/components/ui/when-field"
import { usualEventType } from "@/lib/core/events/rules/assembly"
import { EVENT_TYPES, type EventDetails, type NewEventInput } from "@/lib/core/events/schema"
import { officeProfile, officeZone } from "@/lib/kernel/office-profile"

/** The title, days and zone of an event, for creating and changing it. */
export function EventFields({ event, isNew }: { event?: EventDetails; isNew?: boolean }) {
  const t = useTranslations("events")
  const [zone, setZone] = useState(event?.zone ?? officeZone())
  return (
    <div className="grid gap-4 sm:grid-cols-2">
      <TextField
        className="sm:col-span-2"
        name="title"
        label={t("field.title")}
        hint={t("field.titleHint", { assembly: usualEventType() })}
        defaultValue={event?.title}
        required
        maxLength={120}
      />
      <TextField
        className="sm:col-span-2"
        name="shortTitle"
        label={t("field.shortTitle")}
        hint={t("field.shortTitleHint")}
        defaultValue={event?.shortTitle}
        maxLength={40}
      />
      <DayField name="startsOn" endField="endsOn" label={t("field.startsOn")} defaultValue={event?.startsOn} required />
      <DayField name="endsOn" label={t("field.endsOn")} defaultValue={event?.endsOn} required />
      <ZoneField country={officeProfile().country} hint={t("field.zoneHint")} value={zone} onChange={setZone} />
      {isNew ? <EventTypeField /> : null}
    </div>
  )
}

export function readEventFields(given: FormData): NewEventInput {
  const text = (name: string) => String(given.get(name) ?? "")
  return {
    title: text("title"),
    shortTitle: text("shortTitle"),
    startsOn: text("startsOn"),
    endsOn: text("endsOn"),
    zone: text("zone"),
    eventType: EVENT_TYPES.find((type) => type === text("eventType")),
  }
}

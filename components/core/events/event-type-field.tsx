"use client"

import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { SelectField } from "@/components/ui/field"
import { usualEventType } from "@/lib/core/events/rules/assembly"
import { EVENT_TYPES, type EventType } from "@/lib/core/events/schema"
import { isCongressOffice } from "@/lib/kernel/office-profile"

/** The type of an event. Only a congress's office has a choice, or an office that was one when it created the event. */
export function EventTypeField({ value = usualEventType() }: { value?: EventType }): ReactElement | null {
  const t = useTranslations("events")
  if (!isCongressOffice() && value === usualEventType()) return null
  return (
    <SelectField name="eventType" label={t("field.type")} hint={t("field.typeHint")} defaultValue={value}>
      {EVENT_TYPES.map((type) => (
        <option key={type} value={type}>
          {t(`types.${type}`)}
        </option>
      ))}
    </SelectField>
  )
}

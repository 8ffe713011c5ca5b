"use client"

import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { MoreFields } from "@/components/ui/more-fields"
import type { RoomDto, VenueDto } from "@/lib/core/venues/schema"
import { messageWith } from "@/lib/kernel/sentence"
import { type BookingForm, expectedOf, misfits } from "./form-state"

/** Room, layout, number of people and equipment, with warnings about what the room lacks. */
export function PlaceFields({
  form,
  venues,
  onChange,
  more,
}: {
  form: BookingForm
  venues: readonly VenueDto[]
  onChange: (change: Partial<BookingForm>) => void
  /** Further optional fields of the form. */
  more: ReactNode
}) {
  const t = useTranslations("bookings")
  const locale = useLocale()
  const rooms = venues.flatMap((venue) => venue.rooms)
  const room: RoomDto | undefined = rooms.find((candidate) => candidate.id === form.roomId)
  const equipment = [...new Set([...(room?.equipment ?? []), ...form.equipment])]
  return (
    <div className="grid gap-3 sm:grid-cols-3">
      <SelectField
        label={t("fields.room")}
        value={form.roomId}
        onChange={(event) => onChange({ roomId: event.target.value })}
      >
        <option value="">{t("fields.chooseRoom")}</option>
        {venues.map((venue) => (
          <optgroup key={venue.id} label={venue.name}>
            {venue.rooms
              .filter((choice) => choice.bookable !== false || choice.id === form.roomId)
              .map((choice) => (
                <option key={choice.id} value={choice.id}>
                  {t("fields.roomOption", { room: choice.name, seats: choice.capacity })}
                </option>
              ))}
          </optgroup>
        ))}
      </SelectField>
      <MoreFields defaultOpen={form.people.length > 0 || form.confidential}>
        <div className="grid gap-3 sm:grid-cols-3">
          <SelectField
            label={t("fields.layout")}
            value={form.layout}
            onChange={(event) => onChange({ layout: event.target.value })}
          >
            <option value="">
              {room ? t("fields.usualLayout", { layout: room.layouts[0]?.layout ?? "" }) : t("fields.anyLayout")}
            </option>
            {room?.layouts.map(({ layout, capacity }) => (
              <option key={layout} value={layout}>
                {t("fields.layoutOption", { layout, capacity })}
              </option>
            ))}
            {form.layout !== "" && !room?.layouts.some((layout) => layout.layout === form.layout) ? (
              <option value={form.layout}>{form.layout}</option>
            ) : null}
          </SelectField>
          <TextField
            label={t("fields.expected")}
            inputMode="numeric"
            maxLength={6}
            placeholder={form.people.length > 0 ? String(form.people.length) : ""}
            value={form.expected}
            onChange={(event) => onChange({ expected: event.target.value })}
            error={expectedOf(form) === null ? t("fields.expectedWrong") : undefined}
          />
          {equipment.length > 0 ? (
            <fieldset className="m-0 flex min-w-0 flex-wrap gap-x-4 gap-y-0 border-0 p-0 sm:col-span-3">
              <legend className="mb-1 p-0 text-[14px] text-ink-2">{t("fields.equipment")}</legend>
              {equipment.map((thing) => (
                <CheckField
                  key={thing}
                  label={thing}
                  checked={form.equipment.includes(thing)}
                  onChange={(event) =>
                    onChange({
                      equipment: event.target.checked
                        ? [...form.equipment, thing]
                        : form.equipment.filter((other) => other !== thing),
                    })
                  }
                />
              ))}
            </fieldset>
          ) : null}
        </div>
        {more}
      </MoreFields>
      {misfits(form, room, locale).map(({ code, values }) => (
        <p key={code} className="m-0 text-[14px] text-amber sm:col-span-3">
          <span aria-hidden="true">▲ </span>
          {messageWith(t, `misfit.${code}`, values)}
        </p>
      ))}
    </div>
  )
}

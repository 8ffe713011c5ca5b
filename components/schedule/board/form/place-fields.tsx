"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Picker } from "@/components/core/directory/picker"
import { JoinFields } from "@/components/core/meetings/join-fields"
import { FindInForm } from "@/components/schedule/room-finder/find-in-form"
import { NEW_MEETING } from "@/components/schedule/room-finder/new-meeting"
import { SelectField } from "@/components/ui/field"
import { DayField } from "@/components/ui/when-field"
import { ZonedTimeField } from "@/components/ui/zoned-time-field"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { impliedEndDay, resolveLocalSpan } from "@/lib/kernel/clock-change"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import { RoomChoice } from "../room-choice"
import type { Scene } from "../scene"
import type { MeetingDraft } from "./use-meeting-form"

/** Time, room and link of a meeting, with the finder for the first two. */
export function PlaceFields({
  scene,
  meeting,
  form,
}: {
  scene: Scene
  meeting: MeetingPlan | null
  form: MeetingDraft
}) {
  const t = useTranslations("schedule")
  const { fields, put, bad, arranging, people, without } = form
  const putWhen = (key: "day" | "from" | "to" | "endDay") => (value: string) => put(key)({ target: { value } })
  const span = resolveLocalSpan({ ...fields, endDay: fields.endDay || impliedEndDay(fields) }, scene.plan.zone)
  const spot = span.ok && span.value.from < span.value.to ? { ...span.value, roomId: fields.roomId || null } : null
  return (
    <>
      <DayField
        className="sm:col-span-2"
        endField="endDay"
        label={t("form.day")}
        hint={t("form.dayHint")}
        value={fields.day}
        onChange={putWhen("day")}
        error={bad("day")}
      />
      <ZonedTimeField
        day={fields.day}
        zone={scene.plan.zone}
        isDaytime
        endField="to"
        label={t("form.from")}
        value={fields.from}
        onChange={putWhen("from")}
        error={bad("from")}
      />
      <ZonedTimeField
        day={fields.endDay || fields.day}
        zone={scene.plan.zone}
        isDaytime
        name="to"
        start={fields.endDay > fields.day ? undefined : fields.from}
        label={t("form.to")}
        value={fields.to}
        onChange={putWhen("to")}
        error={bad("to")}
      />

      <RoomChoice
        className="sm:col-span-2"
        scene={scene}
        held={spot && { meeting: meeting ?? NEW_MEETING, grip: "move", by: "keys", spot }}
        value={fields.roomId}
        hasLink={canJoinOnline(fields)}
        onChange={(roomId) => form.set({ roomId })}
      />

      <div className="sm:col-span-6">
        <FindInForm
          draft={{ ...fields, equipment: arranging.equipment, allowedDays: arranging.allowedDays, people, without }}
          meeting={meeting}
          prepared={scene.words.prepared}
          days={scene.days}
          onFound={form.set}
        />
      </div>
      <JoinFields className="sm:col-span-6" value={fields} onChange={form.set} isRefused={Boolean(bad("joinUrl"))} />
    </>
  )
}

/** The last day, the layout and further rooms, which few meetings need. */
export function MorePlaceFields({ scene: { venues }, form }: { scene: Scene; form: MeetingDraft }): ReactNode {
  const t = useTranslations("schedule")
  const { fields, put, bad } = form
  const rooms = venues.flatMap((venue) => venue.rooms.map(({ id, name }) => ({ id, name, unit: venue.name })))
  const layouts = venues.flatMap((venue) => venue.rooms).find((room) => room.id === fields.roomId)?.layouts ?? []
  return (
    <>
      <DayField
        className="sm:col-span-3"
        name="endDay"
        label={t("form.endDay")}
        hint={t("form.endDayHint")}
        value={fields.endDay}
        onChange={(value) => put("endDay")({ target: { value } })}
        error={bad("endDay")}
      />
      <SelectField className="sm:col-span-3" label={t("form.layout")} value={fields.layout} onChange={put("layout")}>
        <option value="">{t("form.usualLayout")}</option>
        {layouts.map((layout) => (
          <option key={layout.layout} value={layout.layout}>
            {t("form.roomOption", { name: layout.layout, seats: layout.capacity })}
          </option>
        ))}
      </SelectField>
      {fields.roomId !== "" && rooms.length > 1 ? (
        <Picker
          className="sm:col-span-6"
          many
          label={t("form.otherRooms")}
          hint={t("form.otherRoomsHint")}
          empty={t("form.otherRoomsEmpty")}
          from={rooms.filter(({ id }) => id !== fields.roomId)}
          value={fields.otherRoomIds.filter((id) => id !== fields.roomId)}
          onChange={(chosen) => form.set({ otherRoomIds: chosen.map(({ id }) => id) })}
        />
      ) : null}
    </>
  )
}

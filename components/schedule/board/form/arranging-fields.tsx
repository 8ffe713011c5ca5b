"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import type { MeetingPlan, WaitsFor } from "@/lib/core/meetings/schema"
import type { Scene } from "../scene"
import { type Arranging, arrangingOf } from "./arranging"

const toggled = (all: readonly string[], value: string): string[] =>
  all.includes(value) ? all.filter((other) => other !== value) : [...all, value]
const whole = (text: string): number => Math.max(0, Math.floor(Number(text) || 0))

/** 编排要求: length while unscheduled, equipment, allowed days, meetings to follow, and whether it is fixed. */
export function ArrangingFields({
  scene,
  meeting,
  value,
  onChange,
}: {
  scene: Scene
  meeting: MeetingPlan | null
  value: Arranging
  onChange: (next: Arranging) => void
}) {
  const t = useTranslations("board.form")
  const put = (part: Partial<Arranging>) => onChange({ ...value, ...part })
  const known = scene.venues.flatMap((venue) => venue.rooms.flatMap((room) => room.equipment))
  return (
    <details
      className="rounded-md border border-line-2 px-3 py-2 sm:col-span-6"
      open={meeting !== null && JSON.stringify(value) !== JSON.stringify(arrangingOf(null, []))}
    >
      <summary className="cursor-pointer text-[15px]">{t("arranging")}</summary>
      <div className="mt-2 grid gap-3 sm:grid-cols-6">
        <TextField
          className="sm:col-span-2"
          type="number"
          min={5}
          max={1440}
          step={5}
          label={t("minutes")}
          hint={t("minutesHint")}
          value={value.minutes ?? ""}
          onChange={(event) => put({ minutes: event.target.value === "" ? null : whole(event.target.value) })}
        />
        <CheckField
          className="self-center sm:col-span-4"
          label={t("pinned")}
          checked={value.pinned}
          onChange={(event) => put({ pinned: event.target.checked })}
        />
        <Ticks
          legend={t("equipment")}
          choices={[...new Set([...known, ...value.equipment])].map((name) => ({ key: name, label: name }))}
          chosen={value.equipment}
          onChange={(equipment) => put({ equipment })}
        />
        <Ticks
          legend={t("allowedDays")}
          choices={scene.days.map(({ iso, label }) => ({ key: iso, label }))}
          chosen={value.allowedDays}
          onChange={(allowedDays) => put({ allowedDays })}
        />
        <WaitFields
          meetings={scene.plan.meetings.filter((other) => other.id !== meeting?.id && !other.cancelled)}
          waits={value.waitsFor}
          onChange={(waitsFor) => put({ waitsFor })}
        />
      </div>
    </details>
  )
}

/** Check boxes for several choices; empty when there are none. */
function Ticks({
  legend,
  choices,
  chosen,
  onChange,
}: {
  legend: string
  choices: readonly { key: string; label: string }[]
  chosen: readonly string[]
  onChange: (next: string[]) => void
}) {
  if (choices.length === 0) return null
  return (
    <fieldset className="m-0 border-0 p-0 sm:col-span-6">
      <legend className="mb-1 text-[14px] text-ink-2">{legend}</legend>
      <div className="flex flex-wrap gap-x-4 gap-y-1">
        {choices.map(({ key, label }) => (
          <CheckField
            key={key}
            label={label}
            checked={chosen.includes(key)}
            onChange={() => onChange(toggled(chosen, key))}
          />
        ))}
      </div>
    </fieldset>
  )
}

/** The meetings to follow, and how long after them. */
function WaitFields({
  meetings,
  waits,
  onChange,
}: {
  /** The meetings that can be selected. */
  meetings: readonly MeetingPlan[]
  waits: readonly WaitsFor[]
  onChange: (next: WaitsFor[]) => void
}) {
  const t = useTranslations("board.form")
  const free = meetings.filter((meeting) => !waits.some((wait) => wait.meetingId === meeting.id))
  const set = (at: number, part: Partial<WaitsFor>) =>
    onChange(waits.map((wait, index) => (index === at ? { ...wait, ...part } : wait)))
  return (
    <fieldset className="m-0 border-0 p-0 sm:col-span-6">
      <legend className="mb-1 text-[14px] text-ink-2">{t("waitsFor")}</legend>
      {waits.map((wait, at) => {
        const title = meetings.find((meeting) => meeting.id === wait.meetingId)?.title ?? ""
        return (
          <div key={wait.meetingId} className="mb-2 flex flex-wrap items-end gap-2">
            <span className="min-w-0 flex-1 self-center">{title}</span>
            <TextField
              className="w-24"
              type="number"
              min={0}
              max={60}
              label={t("waitDays")}
              aria-label={t("waitDaysOf", { title })}
              value={wait.days}
              onChange={(event) => set(at, { days: whole(event.target.value) })}
            />
            <TextField
              className="w-24"
              type="number"
              min={0}
              max={1440}
              step={5}
              label={t("waitMinutes")}
              aria-label={t("waitMinutesOf", { title })}
              value={wait.minutes}
              onChange={(event) => set(at, { minutes: whole(event.target.value) })}
            />
            <Button
              size="sm"
              aria-label={t("waitRemove", { title })}
              onClick={() => onChange(waits.filter((_, index) => index !== at))}
            >
              ×
            </Button>
          </div>
        )
      })}
      <SelectField
        label={t("waitAdd")}
        hideLabel
        value=""
        onChange={(event) =>
          event.target.value !== "" && onChange([...waits, { meetingId: event.target.value, minutes: 0, days: 0 }])
        }
      >
        <option value="">{t("waitAdd")}</option>
        {free.map((meeting) => (
          <option key={meeting.id} value={meeting.id}>
            {[meeting.code, meeting.title].filter(Boolean).join(" ")}
          </option>
        ))}
      </SelectField>
    </fieldset>
  )
}

"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { PreviewInputs } from "@/components/ui/preview-scope"
import { ZonedTimeField } from "@/components/ui/zoned-time-field"
import type { WhatHappened } from "@/lib/workflows/late-change/schema"
import { Options } from "./typed-fields"
import type { Choice, PlaceChoices, Saving } from "./types"

type Props = Saving & {
  what: Extract<WhatHappened["what"], "seat" | "time" | "hall" | "days">
  /** As it stands in the address. */
  address: Readonly<Record<string, string>>
  places: PlaceChoices
  scopes: readonly Choice[]
  onShow: (happened: Record<string, string>) => void
}

/** Which seat, meeting or room. Before meetings are moved, the page shows which. */
export function PlaceFields({ what, address, places, scopes, footer, onShow, onSave }: Props) {
  const t = useTranslations("lateChange")
  const [first = { value: "" }] = what === "seat" ? places.halls : what === "time" ? places.meetings : places.rooms
  const findLine = (meetingId: string | undefined): PlaceChoices["meetings"][number] | undefined =>
    places.meetings.find((choice) => [choice, ...choice.groups].some(({ value }) => value === meetingId))
  const startOf = (meetingId: string): { day: string; from: string } => {
    const { day = "", from = "" } = findLine(meetingId) ?? {}
    return { day, from }
  }
  const defaults: Record<string, string> = {
    ...(what === "seat" ? { hallId: first.value, seat: "" } : {}),
    ...(what === "time" ? { meetingId: first.value, ...startOf(address.meetingId ?? first.value), roomId: "" } : {}),
    ...(what === "hall" ? { roomId: first.value, scope: "event" } : {}),
    ...(what === "days" ? { day: places.lastDays[0]?.value ?? "", from: "" } : {}),
  }
  const [own, setOwn] = useState({ ...defaults, ...address })
  const valuesIn = (values: Props["address"]): string[] =>
    Object.entries(defaults).map(([field, value]) => values[field] ?? value)
  const line = findLine(own.meetingId)
  // The line of a slot stays selected whichever of its groups is chosen.
  const meetings = places.meetings.map((choice) =>
    choice === line ? { ...choice, value: own.meetingId ?? "" } : choice,
  )
  const pick = (field: string, label: string, choices: readonly Choice[], none?: string) => (
    <SelectField
      label={label}
      value={own[field] ?? ""}
      onChange={({ target: { value } }) =>
        setOwn({ ...own, [field]: value, ...(field === "meetingId" && findLine(value) !== line && startOf(value)) })
      }
    >
      {none === undefined ? null : <option value="">{none}</option>}
      <Options choices={choices} />
    </SelectField>
  )
  const known = { seat: own.seat, time: own.from, hall: own.roomId, days: own.day }[what]
  return (
    <form
      className="grid items-end gap-3 sm:grid-cols-2 lg:grid-cols-5"
      onSubmit={(event) => {
        event.preventDefault()
        if (what === "seat") onSave(own)
        else onShow(own)
      }}
    >
      <PreviewInputs current={valuesIn(own)} previewed={valuesIn(address)} />
      {what === "seat" ? (
        <>
          {pick("hallId", t("place.hall"), places.halls)}
          <TextField
            label={t("place.seat")}
            placeholder={t("place.seatExample")}
            value={own.seat ?? ""}
            maxLength={60}
            autoFocus
            required
            onChange={(event) => setOwn({ ...own, seat: event.target.value })}
          />
        </>
      ) : null}
      {what === "time" ? (
        <>
          {pick("meetingId", t("place.meeting"), meetings)}
          {line?.groups.length ? pick("meetingId", t("place.group"), line.groups) : null}
          {pick("day", t("place.day"), places.days)}
          <ZonedTimeField
            day={own.day ?? ""}
            zone={places.zone}
            label={t("place.from")}
            value={own.from ?? ""}
            required
            onChange={(value) => setOwn({ ...own, from: value })}
          />
          {pick("roomId", t("place.room"), places.allRooms, t("place.sameRoom"))}
        </>
      ) : null}
      {what === "days" ? (
        <>
          {pick("day", t("days.lastDay"), places.lastDays)}
          <ZonedTimeField
            day={own.day ?? ""}
            zone={places.zone}
            label={t("days.from")}
            value={own.from ?? ""}
            onChange={(value) => setOwn({ ...own, from: value })}
          />
        </>
      ) : null}
      {what === "hall" ? (
        <>
          {pick("roomId", t("place.lost"), places.rooms)}
          {pick("scope", t("scope"), scopes)}
        </>
      ) : null}
      {what === "seat" ? (
        <div className="col-span-full">{footer(Boolean(known))}</div>
      ) : (
        <div>
          <Button type="submit" disabled={!known}>
            {t("place.show")}
          </Button>
        </div>
      )}
    </form>
  )
}

"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { rosterOfPeople, type ScopeFields, scopesOfForm } from "@/lib/core/meetings/rules/form-scopes"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { formTime } from "@/lib/kernel/clock-change"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import { NEW_MEETING } from "./new-meeting"
import { type FinderDay, slotOfQuery } from "./query"
import { RoomFinder } from "./room-finder"

/** The current values of a meeting's form. */
export type Draft = ScopeFields & {
  title: string
  kind: string
  parentId: string
  day: string
  from: string
  to: string
  layout: string
  equipment: readonly string[]
  allowedDays: readonly string[]
}
export type Found = { roomId: string; day: string; from: string; to: string; endDay: string }

/** The meeting as entered in the form, with people read from the text. A new one has no id. */
function meetingOf(draft: Draft, meeting: MeetingPlan | null, prepared: Prepared): MeetingPlan {
  const { day: _day, from: _from, to: _to, people: _people, without: _without, parentId, ...fields } = draft
  const scopes = scopesOfForm(draft, meeting, rosterOfPeople(prepared.plan.participants))
  return { ...(meeting ?? NEW_MEETING), ...fields, parentId: parentId || null, scopes }
}

/** 找会场 in the form of a meeting, using its current values, saved or not. */
export function FindInForm({
  draft,
  meeting,
  prepared,
  days,
  onFound,
}: {
  draft: Draft
  meeting: MeetingPlan | null
  prepared: Prepared
  days: readonly FinderDay[]
  onFound: (found: Found) => void
}) {
  const t = useTranslations("finder")
  const [sought, setSought] = useState<MeetingPlan | null>(null)
  const { zone } = prepared.plan
  const nine = (days[0]?.from ?? 0) + 9 * 60
  const slot = slotOfQuery({ ...draft, people: "" }, zone) ?? { from: nine, to: nine + 60 }
  return (
    <>
      <Button size="sm" onClick={() => setSought(meetingOf(draft, meeting, prepared))}>
        {t("dialog.inForm")}
      </Button>
      {sought ? (
        <RoomFinder
          prepared={prepared}
          meeting={sought}
          slot={slot}
          days={days}
          initialTab="rooms"
          onTake={(roomId, from, to) => {
            const day = dayOf(fromMinutes(from), zone)
            const end = dayOf(fromMinutes(to), zone)
            const clock = (minutes: number) => formTime(fromMinutes(minutes), zone)
            onFound({ roomId: roomId ?? "", day, from: clock(from), to: clock(to), endDay: end === day ? "" : end })
            setSought(null)
          }}
          onClose={() => setSought(null)}
        />
      ) : null}
    </>
  )
}

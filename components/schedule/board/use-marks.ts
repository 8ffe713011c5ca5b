"use client"

import { useTranslations } from "next-intl"
import { useMemo } from "react"
import { lacksSpeaker, sessionPeople } from "@/lib/core/meetings/rules/session-people"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { meetingsIn } from "@/lib/schedule/conflicts/rules/meetings-in"
import { isOpenIn } from "@/lib/schedule/conflicts/rules/open"
import { peopleAt } from "@/lib/schedule/conflicts/rules/prepare"
import type { Finding } from "@/lib/schedule/conflicts/schema"
import type { Scene } from "./scene"

export type Marks = {
  /** Open conflicts of the meeting. */
  findings: readonly Finding[]
  /** Null for a session that is open to all. */
  people: number | null
  /** Says that a speaker or chair does not come, or that the last speaker has gone. Otherwise "". */
  vacancy: string
  /** Somebody else has just changed it. */
  fresh: boolean
}

const NONE: readonly Finding[] = []

/** Looks up what the views of a day mark on a meeting. */
export function useMarks({ findings, words, fresh, plan }: Scene): (meetingId: string) => Marks {
  const t = useTranslations("board")
  return useMemo(() => {
    const troubled = new Map<string, Finding[]>()
    for (const finding of findings)
      for (const id of meetingsIn(finding)) troubled.set(id, [...(troubled.get(id) ?? []), finding])
    const open = new Set(plan.meetings.filter((meeting) => isOpenIn(plan, meeting)).map(({ id }) => id))
    const { prepared } = words
    const countComing = (id: string): number => {
      const meeting = prepared.meetings.get(id)
      return meeting ? peopleAt(meeting, prepared.roster, prepared.presence, prepared.peopleOf(id)).people.length : 0
    }
    const describeVacancy = (id: string): string => {
      const meeting = prepared.meetings.get(id)
      if (!meeting || meeting.cancelled || meeting.closed) return ""
      if (lacksSpeaker(meeting)) return t("noSpeaker")
      const { people, numberOf } = prepared.roster
      const names = sessionPeople(meeting, (who) => people[numberOf.get(who) ?? -1]?.name)
        .filter((person) =>
          absentOf([person.id ?? ""], prepared.presence, heldOf(meeting)).some((away) => !away.substituteId),
        )
        .map(({ name }) => name)
      return names.length > 0 ? t("notComing", { names: names.join(t("touches.comma")) }) : ""
    }
    return (id) => ({
      vacancy: describeVacancy(id),
      findings: troubled.get(id) ?? NONE,
      people: open.has(id) ? null : countComing(id),
      fresh: fresh.has(id),
    })
  }, [findings, words, fresh, plan, t])
}

"use client"

import { useMemo } from "react"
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
  /** Somebody else has just changed it. */
  fresh: boolean
}

const NONE: readonly Finding[] = []

/** Looks up what the views of a day mark on a meeting. */
export function useMarks({ findings, words, fresh, plan }: Scene): (meetingId: string) => Marks {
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
    return (id) => ({
      findings: troubled.get(id) ?? NONE,
      people: open.has(id) ? null : countComing(id),
      fresh: fresh.has(id),
    })
  }, [findings, words, fresh, plan])
}

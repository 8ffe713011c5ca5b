"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useMemo, useState } from "react"
import { CheckField } from "@/components/ui/field"
import { movedMeetings } from "@/lib/core/meetings/rules/moved"
import { parallelGroups } from "@/lib/core/meetings/rules/parallel-groups"
import { placeOfMeeting } from "@/lib/core/meetings/rules/steps"
import { foldSlotConflicts } from "@/lib/schedule/conflicts/rules/slot-conflicts"
import type { Finding } from "@/lib/schedule/conflicts/schema"
import type { Hand } from "./hand/hand"
import type { Scene } from "./scene"

/** Whether a move takes the whole slot along, the checkbox for that, and the conflicts of all that moves. */
export function useSlotMove(
  { plan, judgement, words }: Scene,
  hand: Hand | null,
  startsAlone = false,
): { slot: boolean; slotField: ReactNode; findings: readonly Finding[] } {
  const t = useTranslations("schedule")
  const [together, setTogether] = useState(!startsAlone)
  const changesTime = hand !== null && (hand.spot.from !== hand.meeting.from || hand.spot.to !== hand.meeting.to)
  const offered = changesTime ? parallelGroups(plan.meetings).get(hand.meeting.id) : undefined
  const slot = together && offered !== undefined
  const findings = useMemo(() => {
    if (!hand) return []
    const moved = movedMeetings(plan.meetings, { ...hand.spot, meetingId: hand.meeting.id, family: false, slot })
    const ids = new Set<string | null>(moved.map(({ id }) => id))
    const found = moved.flatMap((meeting) => judgement.findings({ ...hand, meeting, spot: placeOfMeeting(meeting) }))
    // Each group is judged against the old time of the others, which matters only if it takes the room of one.
    return foldSlotConflicts(
      found.filter(({ kind, a, b }) => kind === "room_taken" || !(ids.has(a) && ids.has(b))),
      words.prepared,
    )
  }, [hand, plan, slot, judgement, words])
  const slotField = offered ? (
    <CheckField
      className="col-span-full"
      label={t("move.slot", { title: offered.title, count: offered.members.length })}
      checked={together}
      onChange={(event) => setTogether(event.target.checked)}
    />
  ) : null
  return { slot, slotField, findings }
}

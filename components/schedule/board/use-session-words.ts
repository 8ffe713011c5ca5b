"use client"

import { useTranslations } from "next-intl"
import { useMemo } from "react"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { type Billing, type SessionPerson, sessionPeople } from "@/lib/core/meetings/rules/session-people"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import type { Scene } from "./scene"

export type SessionWords = {
  peopleOf: (meeting: MeetingPlan) => SessionPerson[]
  /** "Ann Lee, Bob Ray; moderated by Cy Young" */
  billing: (meeting: MeetingPlan) => string
  /** "25 of 25, 2 waiting" for a session whose places are limited, otherwise "". */
  places: (meeting: MeetingPlan) => string
  rooms: (meeting: MeetingPlan) => string
}

/** What cards, the list of a day and the panel say about a session. */
export function useSessionWords({ words, places, roomName }: Scene): SessionWords {
  const t = useTranslations("board")
  const billed = useTranslations("meetings.billed")
  const { roster } = words.prepared
  return useMemo(() => {
    const peopleOf = (meeting: MeetingPlan): SessionPerson[] =>
      sessionPeople(meeting, (id) => roster.people[roster.numberOf.get(id) ?? -1]?.name)
    return {
      peopleOf,
      billing: (meeting) => {
        const people = peopleOf(meeting)
        const namesOf = (role: Billing): string =>
          people
            .filter(({ billing }) => billing === role)
            .map(({ name }) => name)
            .join(t("touches.comma"))
        const moderators = namesOf("MODERATOR")
        const chairs = namesOf("CHAIR")
        return [
          namesOf("SPEAKER"),
          moderators && billed("moderatedBy", { names: moderators }),
          chairs && billed("chairedBy", { names: chairs }),
        ]
          .filter(Boolean)
          .join(t("fit.semicolon"))
      },
      places: ({ id }) => (places[id] ? t("places", places[id]) : ""),
      rooms: (meeting) =>
        [...roomIdsOf(meeting).map(roomName), ...(canJoinOnline(meeting) ? [t("online")] : [])].join(
          t("touches.comma"),
        ) || roomName(null),
    }
  }, [t, billed, roster, places, roomName])
}

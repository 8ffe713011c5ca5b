import type { Asked } from "@/lib/core/presence/queries/asked"
import { scopeCovers } from "@/lib/core/presence/rules/scope"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import type { OwnWords } from "./own-words"
import { StandingBadge } from "./receipt-forms"

/** The request that decides whether somebody comes to a meeting: an approved one, else one that waits. */
export function leaveAt(leave: readonly Asked[], { meetingId, startsAt, away }: ItineraryEntry): Asked | undefined {
  const covering = leave.filter(({ scope }) => scopeCovers(scope, { meetingId, startsAt: new Date(startsAt) }))
  return covering.findLast(({ decision }) => decision === (away ? "APPROVED" : "PENDING"))
}

/** Whoever was checked in is there, whatever they had answered. */
export const CameBadge = ({ words }: { words: OwnWords }) => (
  <StandingBadge words={words} standing="attends">
    {words.t("came")}
  </StandingBadge>
)

import type { Cure } from "@/lib/core/findings/schema"
import { parallelGroups } from "@/lib/core/meetings/rules/parallel-groups"
import type { Finding } from "../schema"
import { type Alternative, firstAlternative } from "./alternatives"
import type { Prepared } from "./prepare"
import { alternativeSentence } from "./words"

/**
 * The page on which the change is confirmed: the schedule with the move filled in. Null for a meeting without a time.
 */
function movePath(offer: Alternative, prepared: Prepared): string | null {
  const meeting = prepared.meetings.get(offer.meetingId)
  if (!meeting || meeting.from === null || meeting.to === null) return null
  const place =
    offer.kind === "time"
      ? { room: meeting.roomId ?? "", from: offer.from, to: offer.to }
      : { room: offer.roomId, from: meeting.from + offer.wait, to: meeting.to + offer.wait }
  const { room, from, to } = place
  const alone = from !== meeting.from && !("slot" in offer) && parallelGroups(prepared.plan.meetings).has(meeting.id)
  return `schedule?${new URLSearchParams({ move: meeting.id, room, from: String(from), to: String(to) })}${alone ? "&alone=1" : ""}`
}

/** The best cure of a conflict. Empty when neither another room nor another time helps. */
export function curesOf(finding: Finding, prepared: Prepared): Cure[] {
  const offer = firstAlternative(finding, prepared)
  const path = offer && movePath(offer, prepared)
  if (!offer || !path) return []
  return [
    {
      action: offer.kind === "room" ? "changeRoom" : "changeTime",
      sentence: alternativeSentence(offer, prepared),
      path,
    },
  ]
}

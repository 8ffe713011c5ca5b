import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { RealWeights } from "../../schema"
import type { ArrangeWishes, PublishedPlace } from "../../schema/wishes"

/** Every move has a base cost, plus one per this many people, three times as much if the old place was published. */
const PEOPLE_PER_POINT = 10
const TOLD_FACTOR = 3

/**
 * The cost of moving a meeting: higher with more people to inform, and much higher if its current place is the
 * published one.
 */
export function moveWeight(meeting: MeetingPlan, people: number, published: PublishedPlace | undefined): number {
  const announced =
    published !== undefined &&
    published.from === meeting.from &&
    published.to === meeting.to &&
    published.roomId === meeting.roomId
  return (1 + Math.ceil(people / PEOPLE_PER_POINT)) * (announced ? TOLD_FACTOR : 1)
}

const KEEP: Record<ArrangeWishes["keep"], number> = { much: 4000, normal: 400, little: 20 }

/** The cost per five minutes of delay. A day earlier is worth less than the cheapest move. */
const EARLY = 4
const EARLY_IF_ASKED = 60

/**
 * Converts the wishes to soft weights. Insufficient travel time blocks publishing, so it outweighs every wish. Empty
 * chairs and early hours only decide between otherwise equal plans. Parallel debates and back-to-back meetings cost
 * nothing.
 */
export const weightsOf = (wishes: Pick<ArrangeWishes, "keep" | "compact">, grainMinutes: number): RealWeights => ({
  travel: 5000,
  roomStability: 300,
  breaks: 3,
  disturbance: KEEP[wishes.keep],
  early: ((wishes.compact ? EARLY_IF_ASKED : EARLY) * grainMinutes) / 5,
  fit: 1,
  backToBack: 0,
  sideBySide: 0,
})

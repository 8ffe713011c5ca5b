import { dayOf } from "@/lib/kernel/zoned"

/** The stages of an event. */
const EVENT_STAGES = ["preparing", "published", "running", "over", "archived"] as const
export type EventStage = (typeof EVENT_STAGES)[number]

/**
 * The stage of an event by its days in its own zone. Before the first day it depends on whether a version has been
 * published.
 */
export function stageOf(
  event: { startsOn: string; endsOn: string; zone: string; archived: boolean },
  isPublished: boolean,
  now: Date,
): EventStage {
  if (event.archived) return "archived"
  const today = dayOf(now, event.zone)
  if (today > event.endsOn) return "over"
  if (today >= event.startsOn) return "running"
  return isPublished ? "published" : "preparing"
}

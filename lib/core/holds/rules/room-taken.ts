import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, stampOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import type { HoldRefusal } from "../schema"

/** Shown instead of a title the reader may not see. */
export const WITHHELD = "保密事项"

type Holder = { title: string; confidential: boolean; from: number; to: number }

/**
 * The refusal "taken by …, from … until …". `wantedFrom` is when the room was wanted: on the same day clock times are
 * enough, otherwise the day is added. Null when several days were asked for at once. Hides confidential titles.
 */
export function roomTaken(
  by: Holder,
  wantedFrom: number | null,
  room: string,
  zone: Zone,
): Extract<HoldRefusal, { code: "room_taken" }> {
  const from = fromMinutes(by.from)
  const until = fromMinutes(by.to)
  const day = wantedFrom === null ? "" : dayOf(fromMinutes(wantedFrom), zone)
  const sameDay = dayOf(from, zone) === day && dayOf(until, zone) === day
  const words = sameDay ? timeOf : stampOf
  return {
    code: "room_taken",
    room,
    by: by.confidential ? WITHHELD : by.title,
    from: words(from, zone),
    until: words(until, zone),
  }
}

import { clockText } from "@/lib/kernel/day-minutes"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Sentence } from "@/lib/kernel/sentence"
import { dayOf } from "@/lib/kernel/zoned"
import type { Prepared } from "../prepare"
import { namesOf } from "../words"
import type { AgainstReason, ForReason, TimeReason } from "./reasons"

const venueName = (venueId: string, prepared: Prepared): string =>
  prepared.plan.rooms.find((room) => room.venueId === venueId)?.venueName ?? ""

/** The sentence for an advantage of a room (a key of messages `finder`). */
export function advantageSentence(reason: ForReason, prepared: Prepared): Sentence {
  const key = `for.${reason.code}`
  switch (reason.code) {
    case "equipment":
      return { key, values: { things: { list: reason.has } } }
    case "near": {
      const { roomId, venueId, minutes, sameFloor, sameVenue } = reason
      const place = prepared.rooms.get(roomId ?? "")?.name ?? venueName(venueId, prepared)
      const venue = venueName(venueId, prepared)
      return { key, values: { place, venue, minutes, how: sameFloor ? "floor" : sameVenue ? "venue" : "other" } }
    }
    case "here":
      return { key, values: {} }
    default: {
      const { code: _, ...values } = reason
      return { key, values }
    }
  }
}

/** The sentence for a drawback of a room. */
export function drawbackSentence(reason: AgainstReason, prepared: Prepared): Sentence {
  const key = `against.${reason.code}`
  const { zone } = prepared.plan
  switch (reason.code) {
    case "room_taken": {
      const { by, from, until, marginOnly } = reason
      const how = marginOnly
        ? "margin"
        : dayOf(fromMinutes(from), zone) === dayOf(fromMinutes(until), zone)
          ? "day"
          : "long"
      const values = { by, known: by ? "yes" : "no", from: { time: from }, until: { time: until }, how }
      return { key, values: { ...values, day: dayOf(fromMinutes(until), zone).slice(5) } }
    }
    case "room_closed":
      return { key, values: { opens: clockText(reason.opensAt), closes: clockText(reason.closesAt) } }
    case "lacks":
      return { key, values: { things: { list: reason.missing } } }
    case "too_far": {
      const { people, title, venueId, needed, gap } = reason
      return { key, values: { people, title, venue: venueName(venueId, prepared), needed, gap } }
    }
    case "not_bookable":
    case "needs_approval":
      return { key, values: {} }
    case "day_off":
      return { key, values: { name: reason.name, named: reason.name ? "yes" : "no" } }
    case "free_later":
      return { key, values: { wait: reason.wait, by: reason.by, known: reason.by ? "yes" : "no" } }
    default: {
      const { code: _, ...values } = reason
      return { key, values }
    }
  }
}

/** The sentence for a drawback of a time. Names the first of the busy people. */
export function timeSentence(reason: TimeReason, prepared: Prepared): Sentence {
  const key = `time.${reason.code}`
  switch (reason.code) {
    case "required_busy": {
      const ids = reason.roster.map((number) => prepared.roster.people[number]?.id ?? "")
      const { people, title, asOf } = reason
      const cause = asOf === undefined ? title : { source: title, asOf }
      return { key, values: { people, title: cause, known: title ? "yes" : "no", names: namesOf(ids, prepared) } }
    }
    case "for_all":
      return { key, values: { title: reason.title, own: reason.own ? "yes" : "no" } }
    case "order":
      return { key, values: { title: reason.title, before: reason.before ? "yes" : "no" } }
    case "day_off":
      return { key, values: { name: reason.name, named: reason.name ? "yes" : "no" } }
    case "outside_hours":
    case "off_hours":
    case "off_programme":
    case "other_day":
    case "no_room":
    case "needs_approval":
      return { key, values: {} }
    default: {
      const { code: _, ...values } = reason
      return { key, values }
    }
  }
}

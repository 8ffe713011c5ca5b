import { parallelGroups } from "@/lib/core/meetings/rules/parallel-groups"
import { isAssumedLayout } from "@/lib/core/venues/rules/assumed-layout"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { clockText } from "@/lib/kernel/day-minutes"
import type { Sentence, SentenceValue } from "@/lib/kernel/sentence"
import type { Finding } from "../schema"
import type { Alternative } from "./alternatives"
import type { Prepared } from "./prepare"

const NAMED = 3
/** Shorter shifts are given in minutes, longer ones as a new time. */
const SHORT_SHIFT = 120

/** The first names, e.g. 崔毅、罗海霞、万志辉. The sentence contains the total. */
export const namesOf = (ids: readonly string[], prepared: Prepared): SentenceValue => ({
  list: ids.slice(0, NAMED).map((id) => prepared.roster.people[prepared.roster.numberOf.get(id) ?? -1]?.name ?? ""),
})

const meetingTitle = (id: string, isWholeSlot: boolean | undefined, { plan, meetings }: Prepared): string | undefined =>
  ((isWholeSlot && parallelGroups(plan.meetings).get(id)) || meetings.get(id))?.title

/** The title of a meeting, or a placeholder for a confidential outside hold. */
function titleOf(id: string | null, finding: Finding, prepared: Prepared): SentenceValue {
  if (id === null) return ""
  const title = meetingTitle(id, finding.wholeSlots?.includes(id), prepared) ?? finding.outsideTitle ?? ""
  const asOf = prepared.meetings.has(id) ? undefined : prepared.plan.outside.find((hold) => hold.causeId === id)?.asOf
  if (asOf !== undefined) return { source: title, asOf }
  const isWithheld = title === "" && finding.outsideTitle !== null
  return isWithheld ? { word: finding.kind === "room_taken" ? "withheld.room" : "withheld.person" } : title
}

const roomName = (id: string, prepared: Prepared): string => {
  const room = prepared.rooms.get(id)
  return room ? roomTitle(room) : ""
}
const venueName = (id: string, prepared: Prepared): string =>
  prepared.plan.rooms.find((room) => room.venueId === id)?.venueName ?? ""

/** The sentence of a finding (messages `conflicts`): who, what, when, how many minutes. */
export function findingSentence(finding: Finding, prepared: Prepared): Sentence {
  const values: Record<string, SentenceValue> = {
    a: titleOf(finding.a, finding, prepared),
    b: titleOf(finding.b, finding, prepared),
    when: { from: finding.from, to: finding.to },
    day: { day: finding.from },
    minutes: finding.minutes,
    count: finding.people.length,
    names: namesOf(finding.people, prepared),
  }
  if ("roomId" in finding && finding.roomId !== null) values.room = roomName(finding.roomId, prepared)
  if ("crowd" in finding && finding.crowd)
    return { key: `findings.${finding.kind}_crowd`, values: { ...values, crowd: finding.crowd } }
  switch (finding.kind) {
    case "room_taken":
      return { key: finding.marginOnly ? "findings.room_taken_margin" : "findings.room_taken", values }
    case "travel_too_short":
      values.leave = { time: finding.from }
      values.arrive = { time: finding.to }
      values.fromVenue = venueName(finding.fromVenueId, prepared)
      values.toVenue = venueName(finding.toVenueId, prepared)
      values.gap = finding.gap
      values.needed = finding.needed
      break
    case "room_too_small":
      values.capacity = finding.capacity
      values.expected = finding.expected
      values.layout = finding.layout
      break
    case "room_closed":
      values.opens = clockText(finding.opensAt)
      values.closes = clockText(finding.closesAt)
      break
    case "people_unknown":
      values.words = { list: finding.words }
      values.known = finding.words.length
      break
    case "equipment_missing":
      values.missing = { list: finding.missing }
      break
    case "order_broken":
      values.rule = finding.rule
      values.earliest = { dayAndTime: finding.to }
      values.gap = finding.neededDays > 0 ? "days" : finding.neededMinutes > 0 ? "minutes" : "none"
      values.needed = finding.neededDays > 0 ? finding.neededDays : finding.neededMinutes
      break
    case "break_too_short":
      values.meal = finding.meal
      values.needed = finding.needed
      values.left = finding.left
      values.sides = finding.b === null ? "one" : "both"
      break
    case "day_off":
      values.reason = finding.reason
      values.name = finding.name === "" ? "none" : finding.name
      break
    case "room_unconfirmed":
      values.status = finding.status
      break
    default:
      break
  }
  return { key: `findings.${finding.kind}`, values }
}

/** The sentence of an alternative: what to change, with its advantages. */
export function alternativeSentence(alternative: Alternative, prepared: Prepared): Sentence {
  const meeting = meetingTitle(alternative.meetingId, alternative.kind === "time" && alternative.slot, prepared) ?? ""
  if (alternative.kind === "time") {
    const when = { from: alternative.from, to: alternative.to }
    const shift = Math.abs(alternative.shift)
    if (shift > SHORT_SHIFT) return { key: "alternatives.at", values: { meeting, when } }
    return {
      key: alternative.shift > 0 ? "alternatives.later" : "alternatives.earlier",
      values: { meeting, when, shift },
    }
  }
  const { capacity, expected, floor, shortBy, wait } = alternative
  const venue = alternative.sameVenue ? "venue" : "other"
  const near = alternative.sameFloor ? "floor" : floor === "" ? venue : `${venue}Floor`
  const values = {
    meeting,
    room: roomName(alternative.roomId, prepared),
    capacity,
    expected,
    floor,
    near,
    shortBy,
    wait,
  }
  const layouts = prepared.rooms.get(alternative.roomId)?.layouts ?? []
  if (layouts.some((each) => each.capacity === capacity && isAssumedLayout(each.layout)))
    return { key: "alternatives.room_assumed", values }
  return {
    key: shortBy > 0 ? "alternatives.room_short" : wait > 0 ? "alternatives.room_later" : "alternatives.room",
    values,
  }
}

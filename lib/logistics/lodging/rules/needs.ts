import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import type { Participant } from "@/lib/core/people/schema"
import { awayFrom, exclusionAt, type Presence, whoComes } from "@/lib/core/presence/rules/at-meeting"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import type { Need, Nights, SingleRule, Wishes } from "../schema"
import { arrivalIn } from "./arrival"
import { dayNumber } from "./nights"

type Days = Pick<EventHead, "startsOn" | "endsOn" | "zone">
type Wanted = Nights & Pick<Need, "source">

export const earlier = (a: string, b: string): string => (a < b ? a : b)
export const later = (a: string, b: string): string => (a > b ? a : b)

/** A title has to be the whole of a duty or of one of several posts, so that 团长 is not found in 副团长. */
export function hasSingleByRule(person: Participant, { upToRank, titles }: SingleRule): boolean {
  if (person.rank !== null && person.rank <= upToRank) return true
  if (titles.length === 0) return false
  const own = [person.duty, person.presidiumDuty, ...person.post.split(/[、，,；;/\s]|兼/u)]
  return own.some((title) => titles.includes(title))
}

/** Without a day of arrival the nights begin with the event, or on its eve if there are enough of them. */
function nightsOfReceipt(nights: number, arrival: string, { startsOn, endsOn }: Days): Wanted {
  const known = arrivalIn(arrival, startsOn)
  if (!known) {
    const arrivesOn = nights > dayNumber(endsOn) - dayNumber(startsOn) ? dayAfter(startsOn, -1) : startsOn
    return { arrivesOn, leavesOn: dayAfter(arrivesOn, nights), source: "assumed" }
  }
  // A unit may or may not have counted the night before an arrival at 02:00. It is added, unless that passes the event's end.
  const leavesOn = earlier(dayAfter(known.day, nights), later(endsOn, dayAfter(known.firstNight, nights)))
  return { arrivesOn: known.firstNight, leavesOn, source: "receipt" }
}

/** The nights from the eve of the first of these days to the morning after the last. The event's own ends cut nothing off. */
function around(wanted: Wanted, days: readonly string[], { startsOn, endsOn }: Days): Wanted | null {
  const first = days[0]
  const last = days.at(-1)
  if (!first || !last) return null
  const arrivesOn = first === startsOn ? wanted.arrivesOn : later(wanted.arrivesOn, dayAfter(first, -1))
  const leavesOn = last === endsOn ? wanted.leavesOn : earlier(wanted.leavesOn, dayAfter(last, 1))
  return arrivesOn < leavesOn ? { ...wanted, arrivesOn, leavesOn } : null
}

/**
 * Who needs a bed on which nights. What the office entered for a person goes before their receipt, and that before what holds for
 * their delegation or category. Approved leave from the first or last days shortens a stay. A substitute takes over the nights around
 * the whole days on which they stand in.
 */
export function needsOf(event: Days, people: readonly Participant[], presence: Presence, wishes: Wishes): Need[] {
  const entered = new Map(wishes.entered.map((need) => [need.participationId, need]))
  const receipts = new Map(wishes.receipts.map((receipt) => [receipt.participationId, receipt]))
  const groups = new Map(wishes.groups.map((need) => [need.groupId ?? need.category, need]))
  if (entered.size + receipts.size + groups.size === 0) return []
  const byId = new Map(people.map((person) => [person.id, person]))
  const days = eventDays(event)
  const isHereOn = (id: string, { from }: { from: number }): boolean =>
    isHere(presence, id, [fromMinutes(from), fromMinutes(from + DAY / 2)])
  // Most receipts of a delegation say the same, and reading an arrival is the slowest step.
  const read = new Map<string, Wanted>()
  const wantedIn = (nights: number, arrival: string): Wanted => {
    const key = `${nights} ${arrival}`
    const wanted = read.get(key) ?? nightsOfReceipt(nights, arrival, event)
    read.set(key, wanted)
    return wanted
  }
  const wantedBy = (person: Participant): Wanted | null => {
    if (isPlaceholder(person)) return null
    const own = entered.get(person.id)
    if (own)
      return own.arrivesOn && own.leavesOn
        ? { arrivesOn: own.arrivesOn, leavesOn: own.leavesOn, source: "entered" }
        : null
    const principal = byId.get(person.standsForId ?? "")
    if (principal) {
      const theirs = principal.standsForId ? null : wantedBy(principal)
      const standsIn = days
        .filter(
          (day) =>
            !isHereOn(principal.id, day) &&
            whoComes([principal.id], presence, fromMinutes(day.from)).includes(person.id),
        )
        .map(({ iso }) => iso)
      return theirs && around({ ...theirs, source: "substitute" }, standsIn, event)
    }
    const receipt = receipts.get(person.id)
    if (receipt && receipt.nights !== null) return receipt.nights > 0 ? wantedIn(receipt.nights, receipt.arrival) : null
    const group = (person.groupId ? groups.get(person.groupId) : undefined) ?? groups.get(person.category)
    return group ? { arrivesOn: group.arrivesOn, leavesOn: group.leavesOn, source: "group" } : null
  }
  // Whoever leaves in the course of a day, and does not come back, needs no bed that night.
  // Whoever joins the list or returns in the course of a day needed none the night before, unless the office has entered it.
  const whilePresent = (id: string, wanted: Wanted): Wanted | null => {
    const present = days.filter((day) => isHereOn(id, day))
    const [first, last] = [present[0], present.at(-1)]
    if (!first || !last) return null
    const isGone = last.iso !== event.endsOn && !isHere(presence, id, fromMinutes(last.from + DAY - 1))
    const leavesOn = isGone ? earlier(wanted.leavesOn, last.iso) : wanted.leavesOn
    const midnight = fromMinutes(first.from)
    const isLate = exclusionAt(presence, id, midnight) || awayFrom(presence, id, midnight)?.until
    const arrivesOn = isLate ? later(wanted.arrivesOn, first.iso) : wanted.arrivesOn
    const hasJoined = days.some(
      ({ from }) => from <= first.from && exclusionAt(presence, id, fromMinutes(from)) === "unlisted",
    )
    return hasJoined && wanted.source === "entered"
      ? around({ ...wanted, leavesOn }, [event.startsOn, last.iso], event)
      : around({ ...wanted, arrivesOn, leavesOn }, [first.iso, last.iso], event)
  }
  const needs: Need[] = []
  for (const person of people) {
    const wanted = wantedBy(person)
    const nights = wanted && presence.has(person.id) ? whilePresent(person.id, wanted) : wanted
    if (!nights) continue
    const own = entered.get(person.id)
    needs.push({
      ...nights,
      participationId: person.id,
      single: own?.single ?? hasSingleByRule(person, wishes.rule),
      stepFree: person.wheelchair || (own?.stepFree ?? receipts.get(person.id)?.wheelchair ?? false),
    })
  }
  return needs
}

/** From the eve of the event to its last day. */
export const usualNights = ({ startsOn, endsOn }: Omit<Days, "zone">): Nights => ({
  arrivesOn: dayAfter(startsOn, -1),
  leavesOn: endsOn,
})

export const DAYS_AROUND = 30

/** Nights further from the event are a slip of the pen, such as last year's date. */
export const isNearEvent = ({ arrivesOn, leavesOn }: Nights, { startsOn, endsOn }: Omit<Days, "zone">): boolean =>
  arrivesOn >= dayAfter(startsOn, -DAYS_AROUND) && leavesOn <= dayAfter(endsOn, DAYS_AROUND)

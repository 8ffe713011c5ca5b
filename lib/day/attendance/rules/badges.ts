import type { Say } from "next-intl"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import { sessionPeople } from "@/lib/core/meetings/rules/session-people"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, dayRange, officialDate } from "@/lib/kernel/zoned"

type Wearer = Pick<Participant, "name" | "category" | "groupName" | "unit">

/** People as their badges show them. Where an event has speakers, whoever speaks at a session or moderates one is among them. */
export function asWearers<Person extends Wearer & { readonly id: string }>(
  people: readonly Person[],
  meetings: readonly MeetingPlan[],
  event: EventHead,
): readonly Person[] {
  if (!hasGuestList(event)) return people
  const speakers = new Set(
    meetings
      .filter(({ cancelled }) => !cancelled)
      .flatMap((meeting) => sessionPeople(meeting, (id) => id))
      .filter(({ billing }) => billing !== "CHAIR")
      .map(({ id }) => id),
  )
  return people.map((person) =>
    speakers.has(person.id) && person.category !== "STAFF" ? { ...person, category: "SPEAKER" } : person,
  )
}

/** The words on somebody's badge; the category is its title. */
export const badgeFace = ({ name, category, groupName, unit }: Wearer) => ({ category, name, line: groupName || unit })

/** By delegation or group, and within one as listed. People without one come last. */
export const byGroup = <Person extends Pick<Participant, "groupId" | "groupPosition">>(
  people: readonly Person[],
): Person[] =>
  people.toSorted(
    (a, b) => Number(a.groupId === null) - Number(b.groupId === null) || a.groupPosition - b.groupPosition,
  )

/** Of the event's days, those that somebody's badge shows. */
export function daysOnBadge(days: readonly string[], absentDays: readonly string[] = []): readonly string[] {
  const own = days.filter((day) => !absentDays.includes(day))
  return own.length > 0 ? own : days
}

/** The event's dates, or the days of somebody who comes on only some of them. */
export function badgeDays(
  event: EventHead,
  absentDays: readonly string[],
  t: Say<"attendance">,
  locale: Locale,
): string {
  const days = eventDays(event).map(({ iso }) => iso)
  const own = daysOnBadge(days, absentDays)
  if (own.length < days.length)
    return t("badgeDays", {
      days: listed(
        own.map((day) => dayLabel(new Date(day), "UTC", locale)),
        locale,
      ),
    })
  const from = new Date(event.startsOn)
  const to = new Date(event.endsOn)
  return days.length === 1 ? officialDate(from, "UTC", locale) : dayRange(from, to, "UTC", locale).join(" – ")
}

/** Changes with the words on the badge. Its days are compared apart. */
export const badgeMark = (person: Wearer): string => fingerprint(JSON.stringify(badgeFace(person)))

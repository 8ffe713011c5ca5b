import { eventTraits } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { sessionPeople } from "@/lib/core/meetings/rules/session-people"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import { fingerprint } from "@/lib/kernel/fingerprint"

type Wearer = Pick<Participant, "name" | "category" | "groupName" | "unit">

/** People as their badges show them. Where an event has speakers, whoever speaks at a session or moderates one is among them. */
export function asWearers<Person extends Wearer & { readonly id: string }>(
  people: readonly Person[],
  meetings: readonly MeetingPlan[],
  event: EventHead,
): readonly Person[] {
  if (!eventTraits(event).hasOpenSessions || isSmallMeeting(event)) return people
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

/** Changes when the badge has to be printed again. */
export const badgeMark = (person: Wearer): string => fingerprint(JSON.stringify(badgeFace(person)))

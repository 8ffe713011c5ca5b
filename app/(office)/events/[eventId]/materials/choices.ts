import { assemblyOf, isOfCongress } from "@/lib/core/events/rules/assembly"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import type { MaterialPageData } from "@/lib/day/materials/queries/materials"

export type PersonChoice = { readonly id: string; readonly name: string; readonly group: string }
export type MaterialChoices = {
  /** Only a congress has a presidium and heads of delegations. */
  readonly ofCongress: boolean
  readonly eventId: string
  readonly nextNumber: number
  readonly meetings: readonly { readonly id: string; readonly name: string; readonly agenda: readonly string[] }[]
  readonly people: readonly PersonChoice[]
  readonly staffIds: readonly string[]
}

/** What the forms of papers offer. `noGroup`: the heading of those without a delegation. */
export function choicesOf(
  { event, meetings, participants, materials }: MaterialPageData,
  noGroup: string,
): MaterialChoices {
  const names = displayNames(participants, assemblyOf(event))
  const isOffered = (id: string): boolean => materials.some(({ meetingId }) => meetingId === id)
  return {
    eventId: event.id,
    ofCongress: isOfCongress(event),
    nextNumber: Math.max(0, ...materials.map(({ number }) => number)) + 1,
    meetings: meetings
      .filter(({ id, cancelled }) => !cancelled || isOffered(id))
      .map(({ id, code, title, agenda }) => ({
        id,
        name: `${code} ${title}`.trim(),
        agenda: agenda.map((item) => item.title),
      })),
    people: stillListed(participants).map(({ id, name, groupName }) => ({
      id,
      name: names.get(id) ?? name,
      group: groupName || noGroup,
    })),
    staffIds: stillListed(participants)
      .filter(({ category }) => category === "STAFF")
      .map(({ id }) => id),
  }
}

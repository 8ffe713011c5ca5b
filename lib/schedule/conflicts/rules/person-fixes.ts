import { peopleOfItem } from "@/lib/core/meetings/rules/resolve"
import { isBilled } from "@/lib/core/meetings/rules/take-off"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import { whoComes } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { overlaps } from "@/lib/kernel/interval"
import type { Finding } from "../schema"
import type { SignUpChoice } from "../schema/person-fix"
import { meetingsIn } from "./meetings-in"
import type { Prepared, Slot } from "./prepare"

/** A way to free one person from one session: take them off it, let somebody else speak or chair, or end their sign-up. */
export type PersonFix = { person: Participant; meeting: MeetingPlan } & (
  | { kind: "takeOff" | "replace" }
  | { kind: "signUp"; optionId: string }
)

/** The fixes that leave the person out of the session altogether. There is none for a member of a group that attends. */
function fixesAt(meeting: MeetingPlan, number: number, { roster }: Prepared): PersonFix[] {
  const person = roster.people[number]
  const items = meeting.scopes.filter((item) => peopleOfItem(item, meeting.scopes, roster).includes(number))
  const [first] = items
  if (!person || !first || meeting.closed) return []
  const { optionId } = first
  if (optionId)
    return items.every((item) => item.optionId === optionId) ? [{ kind: "signUp", person, meeting, optionId }] : []
  if (items.some(({ kind }) => kind !== "PERSON")) return []
  const takeOff: PersonFix = { kind: "takeOff", person, meeting }
  if (!items.some(isBilled)) return [takeOff]
  const replace: PersonFix = { kind: "replace", person, meeting }
  const hasOthers = meeting.scopes.some((item) => item.role === "SPEAK" && item.participationId !== person.id)
  return hasOthers ? [takeOff, replace] : [replace, takeOff]
}

/** What a fix costs its session: a listener, one of several speakers, or its only one. */
const costOf = ([first, ...others]: readonly PersonFix[]): number =>
  others.length === 0 ? 0 : first?.kind === "takeOff" ? 1 : 2

/** The fixes of one person's clash, the lightest first. Empty for any other finding. */
export function personFixes(finding: Finding, prepared: Prepared): PersonFix[] {
  const [id = "", ...others] = finding.people
  const number = prepared.roster.numberOf.get(id)
  if (finding.kind !== "person_twice" || others.length > 0 || number === undefined) return []
  return [...meetingsIn(finding)]
    .flatMap((meetingId) => prepared.meetings.get(meetingId) ?? [])
    .map((meeting) => fixesAt(meeting, number, prepared))
    .sort((a, b) => costOf(a) - costOf(b))
    .flat()
}

/** Whether somebody is at the event during a session and needed nowhere else. What they are `leaving` does not count. */
function isFreeFor(session: Slot, id: string, leaving: string, prepared: Prepared): boolean {
  const { starts, items } = prepared.timelines()
  const number = prepared.roster.numberOf.get(id) ?? -1
  const isBusy = items.subarray(starts[number], starts[number + 1]).some((index) => {
    const other = prepared.slots[index] as Slot
    return other.id !== session.id && other.id !== leaving && overlaps(other, session)
  })
  return !isBusy && whoComes([id], prepared.presence, heldOf(session)).includes(id)
}

/** Those who are free to take the person's place. People who speak or chair elsewhere come first. */
export function successorsFor({ person, meeting }: PersonFix, prepared: Prepared): Participant[] {
  const { plan, slots } = prepared
  const session = slots.find(({ id }) => id === meeting.id)
  const billedAt = ({ scopes }: MeetingPlan) => scopes.filter(isBilled).map(({ participationId }) => participationId)
  const own = new Set([person.id, ...billedAt(meeting)])
  const billed = new Set(plan.meetings.flatMap(billedAt))
  return plan.participants
    .filter(({ id }) => session && !own.has(id) && isFreeFor(session, id, meeting.id, prepared))
    .sort((a, b) => Number(billed.has(b.id)) - Number(billed.has(a.id)))
}

/** The choices that have a place left, and at whose sessions the person can be after leaving this one. */
export const openChoices = (
  { person, meeting }: PersonFix,
  choices: readonly SignUpChoice[],
  prepared: Prepared,
): SignUpChoice[] =>
  choices.filter(({ id, places }) => {
    const sessions = prepared.slots.filter((slot) => slot.meeting?.scopes.some(({ optionId }) => optionId === id))
    return (
      !person.optionIds?.includes(id) &&
      (prepared.roster.byOption.get(id)?.length ?? 0) < (places ?? Number.POSITIVE_INFINITY) &&
      sessions.length > 0 &&
      sessions.every((session) => session.id !== meeting.id && isFreeFor(session, person.id, meeting.id, prepared))
    )
  })

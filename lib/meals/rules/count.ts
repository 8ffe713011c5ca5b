import { fromMinutes } from "@/lib/kernel/interval"
import { resolveScope } from "@/lib/meetings/rules/resolve"
import type { MeetingPlan } from "@/lib/meetings/schema"
import type { Participant } from "@/lib/people/schema"
import { type Presence, whoComes } from "@/lib/presence/rules/at-meeting"
import {
  type CountedSitting,
  type DinerFacts,
  type Diners,
  diners,
  type MealCounts,
  type Portion,
  type Sitting,
} from "../schema"

export type MealContext = DinerFacts & {
  readonly participants: readonly Participant[]
  readonly meetings: readonly MeetingPlan[]
  readonly presence: Presence
}

export const portionOf = (diet = ""): Portion =>
  diet === "" ? "ordinary" : diet === "halal" || diet === "vegetarian" ? diet : "other"

export function countsOf({ ordinary, halal, vegetarian, other, packed, unlisted, unlistedPacked }: Diners): MealCounts {
  return {
    ordinary: ordinary.length + unlisted,
    halal: halal.length,
    vegetarian: vegetarian.length,
    other: other.length,
    packed: packed.length + unlistedPacked,
    unlisted,
    total: ordinary.length + halal.length + vegetarian.length + other.length + unlisted,
  }
}

/** Those whom a sitting is for, whether they come or not. */
function invitedTo(sitting: Sitting, meeting: MeetingPlan | undefined, context: MealContext): string[] {
  const { audience, categories, choices } = sitting
  const ofMeeting = new Set(audience === "meeting" && meeting ? resolveScope(meeting.scopes, context.participants) : [])
  const inAudience = ({ id, standsForId }: Participant): boolean =>
    audience === "meeting" ? ofMeeting.has(id) : audience !== "named" && !standsForId
  const inCategory = ({ category }: Participant): boolean => categories.length === 0 || categories.includes(category)
  return context.participants
    .filter((person) => choices.has(person.id) || (inAudience(person) && inCategory(person)))
    .map(({ id }) => id)
}

function dinersAt(sitting: Sitting, meeting: MeetingPlan | undefined, context: MealContext): Diners {
  const occasion = { meetingId: sitting.meetingId ?? "", startsAt: fromMinutes(sitting.from) }
  const allPacked = sitting.style === "packed"
  const eating = diners.parse({})
  eating.unlisted = sitting.extra + sitting.extraPacked
  eating.unlistedPacked = sitting.extraPacked
  for (const id of whoComes(invitedTo(sitting, meeting, context), context.presence, occasion)) {
    const choice = sitting.choices.get(id)
    if (choice === "skips") continue
    const along = context.along.get(id) ?? 0
    eating[portionOf(context.diets.get(id))].push(id)
    eating.unlisted += along
    if (allPacked || choice === "packed") {
      eating.packed.push(id)
      eating.unlistedPacked += along
    }
  }
  return allPacked ? { ...eating, unlistedPacked: eating.unlisted } : eating
}

/** The sittings at the times of their meetings, earliest first, each with those who eat at it. */
export function countSittings(sittings: readonly Sitting[], context: MealContext): CountedSitting[] {
  return sittings
    .map((stored): CountedSitting => {
      const meeting = context.meetings.find(({ id }) => id === stored.meetingId)
      const sitting = { ...stored, from: meeting?.from ?? stored.from, to: meeting?.to ?? stored.to }
      const cancelled = meeting?.cancelled ?? false
      const eating = cancelled ? diners.parse({}) : dinersAt(sitting, meeting, context)
      return { ...sitting, cancelled, diners: eating, planned: countsOf(eating) }
    })
    .sort((a, b) => a.from - b.from || (a.place < b.place ? -1 : a.place > b.place ? 1 : 0))
}

import type { EventPart, NowPart } from "@/lib/core/findings/rules/details"
import { isOnlineOnly, takesMeals } from "@/lib/core/meetings/rules/remote"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import { type Presence, presenceBy, whoComes } from "@/lib/core/presence/rules/at-meeting"
import type { RoomDto } from "@/lib/core/venues/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import type { BusPart } from "@/lib/logistics/buses/facts"
import type { LodgingPart, PeoplePart } from "@/lib/logistics/lodging/facts"
import { countedNeeds, tonightOf } from "@/lib/logistics/lodging/rules/situation"
import { type CountedSitting, type DinerFacts, type Diners, diners, type Sitting } from "../schema"
import { countsOf, portionOf } from "./orders"
import { busDriversAt, lodgedAt, notArrivedAt, onTheRoadAt } from "./whereabouts"

export type MealContext = DinerFacts &
  EventPart &
  NowPart &
  PeoplePart &
  LodgingPart &
  BusPart & { readonly meetings: readonly MeetingPlan[]; readonly rooms: readonly RoomDto[] }

/** Those whom a sitting is for, whether they come or not. */
function invitedTo(sitting: Sitting, meeting: MeetingPlan | undefined, context: MealContext): Participant[] {
  const { audience, categories, choices } = sitting
  const ofMeeting = new Set(audience === "meeting" && meeting ? resolveScope(meeting.scopes, context.participants) : [])
  const lodged = audience === "lodged" ? lodgedAt(sitting, context.lodging, context.event.zone) : new Set()
  const inAudience = ({ id, standsForId }: Participant): boolean =>
    audience === "everybody" ? !standsForId : ofMeeting.has(id) || lodged.has(id)
  const inCategory = ({ category }: Participant): boolean => categories.length === 0 || categories.includes(category)
  return context.participants.filter(
    (person) =>
      choices.has(person.id) ||
      (inAudience(person) && inCategory(person) && takesMeals(person) && !(meeting && isOnlineOnly(meeting))),
  )
}

/** `whoComes`, which is asked only about those who are away at some time and their substitutes: a few among thousands. */
function comingTo(sitting: Pick<Sitting, "meetingId" | "from">, ids: readonly string[], answers: Presence): string[] {
  const startsAt = fromMinutes(sitting.from)
  const occasion = sitting.meetingId ? { meetingId: sitting.meetingId, startsAt } : startsAt
  const presence = presenceBy(answers, startsAt)
  const inDoubt = new Set(
    [...presence.values()].flat().flatMap(({ participationId, substituteId }) => [participationId, substituteId]),
  )
  return [
    ...ids.filter((id) => !inDoubt.has(id)),
    ...whoComes(
      ids.filter((id) => inDoubt.has(id)),
      presence,
      occasion,
    ),
  ]
}

function dinersAt(sitting: Sitting, meeting: MeetingPlan | undefined, context: MealContext): Diners {
  const { buses, event } = context
  const allPacked = sitting.style === "packed"
  const venue = context.rooms.find(({ id }) => id === meeting?.roomId)?.venueName ?? ""
  const onTheRoad = onTheRoadAt({ ...sitting, place: `${sitting.place} ${venue}` }, buses)
  const notArrived = notArrivedAt(sitting, buses)
  const feedsStaff =
    sitting.audience === "everybody" && (sitting.categories.length === 0 || sitting.categories.includes("STAFF"))
  const drivers = busDriversAt(sitting, feedsStaff ? buses.shuttles : [], onTheRoad.busIds, event.zone)
  const eating = diners.parse({})
  eating.unlisted = sitting.extra + sitting.extraPacked + drivers.all
  eating.unlistedPacked = sitting.extraPacked + drivers.packed
  const invited = invitedTo(sitting, meeting, context).map(({ id }) => id)
  for (const id of comingTo(sitting, invited, context.presence)) {
    const choice = sitting.choices.get(id)
    if (choice === "skips" || (!choice && notArrived.has(id))) continue
    const along = context.along.get(id) ?? 0
    eating[portionOf(context.diets.get(id))].push(id)
    eating.unlisted += along
    if (allPacked || choice === "packed" || (!choice && onTheRoad.people.has(id))) {
      eating.packed.push(id)
      eating.unlistedPacked += along
    }
  }
  return allPacked ? { ...eating, unlistedPacked: eating.unlisted } : eating
}

/** The sittings at the times of their meetings, earliest first, each with those who eat at it. */
export function countSittings(sittings: readonly Sitting[], given: MealContext): CountedSitting[] {
  const { lodging, now, event } = given
  const needs = countedNeeds(lodging, tonightOf(fromMinutes(now), event.zone))
  const context = { ...given, lodging: { ...lodging, needs } }
  return sittings
    .map((stored): CountedSitting => {
      const meeting = context.meetings.find(({ id }) => id === stored.meetingId)
      const sitting = { ...stored, from: meeting?.from ?? stored.from, to: meeting?.to ?? stored.to }
      const cancelled = meeting?.cancelled ?? false
      const eating = cancelled ? diners.parse({}) : dinersAt(sitting, meeting, context)
      return { ...sitting, cancelled, diners: eating, planned: countsOf(eating) }
    })
    .sort((a, b) => a.from - b.from)
}

import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Sentence } from "@/lib/kernel/sentence"
import type { Difference } from "@/lib/session/itineraries/rules/arrangements"
import {
  clockText,
  type GroupNews,
  type GroupSentences,
  holdersOf,
  isOnSameDay,
  wordSharedTopics,
} from "@/lib/session/itineraries/rules/group-news"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

export const isRide = ({ sentence }: Arrangement): boolean => sentence.key === "mail.ride"
const isOutward = ({ key }: Arrangement): boolean => key.endsWith(" out")
export const busOf = ({ sentence }: Arrangement): string => String(sentence.values.bus)
export const stopOf = (ride: Arrangement): string => String(ride.sentence.values[isOutward(ride) ? "start" : "end"])
const venueOf = (ride: Arrangement): string => String(ride.sentence.values[isOutward(ride) ? "end" : "start"])
const departureOf = ({ at, sentence }: Arrangement): number => {
  const { time } = sentence.values
  return typeof time === "object" && "dayAndTime" in time ? time.dayAndTime : at
}

/** One time for all, or else one for each stop, or else one for each bus. */
function departuresIn(rides: readonly Arrangement[], plan: PlanSnapshot): string[] {
  const decidesTime = (labelOf: typeof busOf): boolean =>
    [...groupedBy(rides, labelOf).values()].every((own) => own.every(({ at }) => at === own[0]?.at))
  const label = [(): string => "", stopOf].find(decidesTime) ?? busOf
  return [
    ...new Set(
      rides.toSorted((a, b) => a.at - b.at).map((ride) => `${label(ride)} ${clockText(ride.at, plan)}`.trim()),
    ),
  ]
}

/** The values of one sentence about these rides of a meeting. */
export function timetableOf(rides: readonly Arrangement[], first: Arrangement, plan: PlanSnapshot): Sentence["values"] {
  const outward = rides.filter(isOutward)
  const back = rides.filter((ride) => !isOutward(ride))
  const earliest = outward[0] ?? back[0] ?? first
  const latest = back[0] ?? earliest
  return {
    day: { shortDay: earliest.at },
    out: outward.length > 0 ? { list: departuresIn(outward, plan) } : "none",
    back: back.length > 0 ? { list: departuresIn(back, plan) } : "none",
    backDay: isOnSameDay(earliest, latest, plan) ? "none" : { shortDay: latest.at },
  }
}

const hasOnlyNewStop = ({ was, ...ride }: Difference): boolean =>
  was !== undefined &&
  !was.isUncertain &&
  isRide(ride) &&
  stopOf(was) !== stopOf(ride) &&
  busOf(was) === busOf(ride) &&
  venueOf(was) === venueOf(ride) &&
  was.at === departureOf(ride)

/** One sentence for the buses of each meeting, and one for each bus with a new stop. Whoever gets another bus is told by name. */
export function ridesForGroup(news: GroupNews): GroupSentences {
  const { plan, present, differences } = news
  const rides = [...holdersOf(present).keys()].filter(isRide)
  const running = new Set(rides.map(({ key }) => key))
  const meetings = new Map(plan.meetings.map((meeting) => [meeting.id, meeting]))
  const isShared = (ride: Difference, id: string): boolean => {
    if (ride.news === "lost") return !running.has(ride.key)
    const isAlike = (other: Arrangement): boolean => busOf(other) === busOf(ride) && stopOf(other) === stopOf(ride)
    const tellsStop = (other: Difference): boolean => hasOnlyNewStop(other) && isAlike(other)
    if (ride.was)
      return isAlike(ride.was) || (busOf(ride.was) === busOf(ride) && (differences.get(id) ?? []).some(tellsStop))
    const known = (present.get(id) ?? []).filter(
      (other) => isRide(other) && !differences.get(id)?.some(({ key, was }) => key === other.key && !was),
    )
    return known.length > 0 && known.every(isAlike)
  }
  const topicOf = (ride: Difference, id: string): string | null =>
    hasOnlyNewStop(ride)
      ? `${busOf(ride)} ${stopOf(ride)}`
      : isRide(ride) && isShared(ride, id)
        ? `${ride.meetingId} ${ride.news}`
        : null
  return wordSharedTopics(news, topicOf, (first, shared): Sentence | undefined => {
    if (hasOnlyNewStop(first)) return { key: "mail.groupStop", values: { bus: busOf(first), stop: stopOf(first) } }
    const meeting = meetings.get(first.meetingId ?? "")
    if (!meeting) return undefined
    const keys = new Set(shared.map(({ key }) => key))
    const own =
      first.news === "lost"
        ? [...new Map(shared.map((ride) => [ride.key + busOf(ride), ride])).values()]
        : rides.filter(({ key }) => keys.has(key))
    const hasNamesake = rides.some(
      (other) =>
        other.meetingId !== meeting.id &&
        (["title", "startsAt"] as const).some(
          (field) => meetings.get(other.meetingId ?? "")?.[field] === meeting[field],
        ) &&
        isOnSameDay(other, own[0] ?? first, plan),
    )
    const values = {
      ...timetableOf(own, first, plan),
      meeting: meeting.title,
      buses: hasNamesake ? { list: [...new Set(own.map(busOf))] } : "none",
      venue: shared.some(({ was }) => was && venueOf(was) !== venueOf(first)) ? venueOf(first) : "none",
      retimed: String(
        shared.some((ride) => ride.was && clockText(ride.was.at, plan) !== clockText(departureOf(ride), plan)),
      ),
      stops: new Set(own.map(stopOf)).size,
      brief: "false",
    }
    return { key: first.news === "lost" ? "mail.groupCancelled" : "mail.groupRides", values }
  })
}

/** One sentence for somebody who now makes all their rides on another bus. A ride at a new time also keeps its own. */
export function summarizeRides(differences: Difference[], present: readonly Arrangement[]): Difference[] {
  const rides = present.filter(isRide)
  const first = rides.find(isOutward)
  if (!first || rides.some((ride) => busOf(ride) !== busOf(first) || stopOf(ride) !== stopOf(first))) return differences
  const summary = { key: "mail.otherBus", values: first.sentence.values }
  return differences.map((ride) => {
    const { was } = ride
    if (!was || !isRide(ride) || busOf(was) === busOf(ride) || venueOf(was) !== venueOf(ride)) return ride
    if (was.at === departureOf(ride)) return { ...ride, comparison: summary }
    const values = { ...was.sentence.values, time: { dayAndTime: departureOf(ride) } }
    const heardInGroup = { ...was, at: departureOf(ride), until: ride.until, sentence: { ...was.sentence, values } }
    return { ...ride, besideGroup: summary, heardInGroup }
  })
}

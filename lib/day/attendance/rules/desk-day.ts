import type { Translator } from "next-intl"
import type { Attendee, Question } from "@/lib/core/guest-list/schema"
import { joinedRoom } from "@/lib/core/meetings/rules/rooms"
import type { AddedCell } from "@/lib/core/people/schema/columns"
import { absentOf, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import { dayOf } from "@/lib/kernel/zoned"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { attendersOf, heldMeetings, seatsAtMeeting } from "./roll"

/** The draft's seats of those who have arrived, by meeting id and participation id. A cell's value is the seat's id. */
export type DraftedSeats = ReadonlyMap<string, ReadonlyMap<string, AddedCell>>

type Known = {
  readonly plan?: PlanSnapshot
  readonly drafted: DraftedSeats
  readonly questions: readonly Question[]
  readonly presence: Presence
}

/** `isOtherDay`: it is not among their days, and has no session for them. `isExcused`: they have leave from each of their sessions. */
type OwnDay = { readonly isOtherDay: boolean; readonly isExcused: boolean; readonly sessions: readonly string[] }

/** What somebody attends on a day: by the published plan, and by their choices if they were added after it. */
export function planOfDay(
  { plan, drafted, questions, presence }: Known,
  day: string,
  t: Translator<"guestList">,
): (person: Attendee) => OwnDay {
  const meetings = (plan ? heldMeetings(plan) : [])
    .filter(({ startsAt }) => plan && dayOf(new Date(startsAt), plan.event.zone) === day)
    .map((meeting) => ({
      ...meeting,
      ids: new Set(attendersOf(meeting)),
      seats: plan && seatsAtMeeting(plan, meeting.id)?.seats,
    }))
  const rooms = new Map(plan?.meetings.map((meeting) => [meeting.id, joinedRoom(meeting, plan.rooms)?.name]))
  const withRoom = ({ id, title }: { id: string; title: string }): string =>
    [title, rooms.get(id)].filter(Boolean).join(" · ")
  const cancelledIds = new Set(plan?.meetings.filter(({ cancelled }) => cancelled).map(({ id }) => id))
  const options = new Map(
    questions
      .flatMap((question) => question.options)
      .map(({ id, sessions }) => [id, sessions.filter((session) => session.day === day)]),
  )
  return ({ id, answers, absentDays }) => {
    const chosen = answers.flatMap(({ value, isWaiting }) => (isWaiting ? [] : (options.get(value) ?? [])))
    const isChosen = (meetingId: string): boolean => chosen.some((session) => session.id === meetingId)
    const own = meetings.filter(
      (meeting) => meeting.ids.has(id) || isChosen(meeting.id) || drafted.get(meeting.id)?.has(id),
    )
    const attended = own.filter(
      ({ id: meetingId, startsAt }) =>
        absentOf([id], presence, { meetingId, startsAt: new Date(startsAt) }).length === 0,
    )
    const published = attended.flatMap((meeting) => {
      const { id: meetingId, seats } = meeting
      const title = withRoom(meeting)
      const seat = seats?.get(id)
      const arrived = drafted.get(meetingId)
      const given = arrived?.get(id)
      // The chair that the desk has given counts at once, for somebody whose published seat is missing or occupied.
      const isLost = (): boolean => !seat || [...(arrived?.values() ?? [])].some(({ values }) => values[0] === seat.id)
      if (given && given.values[0] !== seat?.id && isLost()) return `${title}: ${given.text}`
      if (seat) return `${title}: ${t("seat", { ...seatValues(seatName(seat)), label: seat.label })}`
      return isChosen(meetingId) ? title : []
    })
    const isOff = (session: { id: string }): boolean => cancelledIds.has(session.id)
    const others = chosen.filter((session) => !isOff(session) && own.every((meeting) => meeting.id !== session.id))
    const cancelled = chosen.filter(isOff).map(({ title }) => t("places.cancelledChoice", { title }))
    return {
      isOtherDay: absentDays.includes(day) && own.length + others.length === 0,
      isExcused: own.length > 0 && attended.length === 0,
      sessions: [...published, ...others.map(withRoom), ...cancelled],
    }
  }
}

/** The days on which the desk does not expect somebody, and which their badge leaves out. */
export function findOtherDays(
  known: Known,
  days: readonly string[],
  t: Translator<"guestList">,
): (person: Attendee) => string[] {
  const plans = days.map((day) => ({ day, planOf: planOfDay(known, day, t) }))
  return (person) => plans.filter(({ planOf }) => planOf(person).isOtherDay).map(({ day }) => day)
}

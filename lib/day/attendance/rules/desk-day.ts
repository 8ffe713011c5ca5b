import type { Translator } from "next-intl"
import type { Attendee, Question } from "@/lib/core/guest-list/schema"
import { absentOf, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import { dayOf } from "@/lib/kernel/zoned"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { attendersOf, heldMeetings, seatsAtMeeting } from "./roll"

type Known = { readonly plan?: PlanSnapshot; readonly questions: readonly Question[]; readonly presence: Presence }

/** `isCalled`: a session of the day is for them. `isExcused`: they have leave from each such session. */
type OwnDay = { readonly isCalled: boolean; readonly isExcused: boolean; readonly sessions: readonly string[] }

/** What somebody attends on a day: by the published plan, and by their choices if they were added after it. */
export function planOfDay(
  { plan, questions, presence }: Known,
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
  const options = new Map(
    questions
      .flatMap((question) => question.options)
      .map(({ id, sessions }) => [id, sessions.filter((session) => session.day === day)]),
  )
  return ({ id, answers }) => {
    const chosen = answers.flatMap(({ value, isWaiting }) => (isWaiting ? [] : (options.get(value) ?? [])))
    const isChosen = (meetingId: string): boolean => chosen.some((session) => session.id === meetingId)
    const own = meetings.filter((meeting) => meeting.ids.has(id) || isChosen(meeting.id))
    const attended = own.filter(
      ({ id: meetingId, startsAt }) =>
        absentOf([id], presence, { meetingId, startsAt: new Date(startsAt) }).length === 0,
    )
    const published = attended.flatMap(({ id: meetingId, title, seats }) => {
      const seat = seats?.get(id)
      if (seat) return `${title}: ${t("seat", { ...seatValues(seatName(seat)), label: seat.label })}`
      return isChosen(meetingId) ? title : []
    })
    const others = chosen.filter((session) => own.every((meeting) => meeting.id !== session.id))
    return {
      isCalled: own.length + others.length > 0,
      isExcused: own.length > 0 && attended.length === 0,
      sessions: [...published, ...others.map(({ title }) => title)],
    }
  }
}

import {
  type DetailHit,
  detailChecks,
  type EventPart,
  hitForAll,
  type NowPart,
} from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { DAY } from "@/lib/kernel/day-minutes"
import type { CarsPart, MeetingCar } from "./facts"
import { dayIn } from "./rules/rides"

type Part = PlanPart & EventPart & NowPart & CarsPart

/** One case for each meeting with such requests to come. Its subject is the day of the board. */
const byMeeting = ({ plan, cars, event, now }: Part, isFaulty: (car: MeetingCar) => boolean): DetailHit[] =>
  plan.meetings.flatMap((meeting) => {
    const faulty = cars.filter((car) => car.meetingId === meeting.id && car.at > now && isFaulty(car))
    const [first] = faulty
    if (!first) return []
    const subject = dayIn(event, first.at)
    return hitForAll(
      faulty.map(({ who }) => who),
      { meeting, outlastsClose: true },
    ).map((hit) => ({ ...hit, subject }))
  })

export const carsChecks = detailChecks<Part>("cars", ["plan", "event", "now", "cars"], {
  car_lacking: {
    mendedAt: "cars",
    severity: "blocksGate",
    find: (part) => byMeeting(part, ({ served, isBehind, at }) => !served && !isBehind && at < part.now + 2 * DAY),
  },
  car_behind_meeting: {
    mendedAt: "cars",
    severity: "blocksGate",
    find: (part) => byMeeting(part, ({ isBehind }) => isBehind),
  },
})

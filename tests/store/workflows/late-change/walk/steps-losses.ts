// An event or a visit changes its days, or a room, a seat, a car or a driver is lost.

import { dispatchAction } from "@/app/(office)/cars/actions"
import { updateEventAction } from "@/app/(office)/events/[eventId]/settings/actions"
import { createClosureAction, removeClosureAction } from "@/app/(office)/rooms/actions"
import { updateVisitAction } from "@/app/(office)/visits/actions"
import { planOfDay } from "@/lib/cars/cars/queries/plan"
import { withOutage } from "@/lib/cars/cars/rules/breakdown"
import { planSeen } from "@/lib/cars/cars/rules/rides"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { findingsOf } from "./named"
import { VISIT } from "./office"
import { inHistory } from "./publishing"
import { DAYS } from "./session"
import { atDesk, type Done, type Scene, type Step, step } from "./step"
import { CHANGES, drag, meetingAmong, timesOf } from "./steps-meetings"
import { press } from "./ways"

const DAY = 86_400_000

/** The vehicle or the driver of one trip is out for its time. */
async function outage(scene: Scene, day: string, subject: "vehicleId" | "driverId"): Promise<Done> {
  const plan = await planOfDay(db(), day, clock.now())
  const trip = scene.pick(plan.trips.toSorted((a, b) => a.from - b.from || a.ticket.localeCompare(b.ticket)))
  const draft = withOutage(plan, { subjectId: trip[subject], from: trip.from, to: trip.to, reason: "临时停用" })
  const act = () => press(scene.organiser, dispatchAction, { day, seen: planSeen(plan), ...draft })
  return { undo: await inHistory(scene, act) }
}

export const LOSS_STEPS: readonly Step[] = [
  step("eventDays", "form", "a day longer, with a meeting on it", async (scene) => {
    const { organiser, eventId } = scene
    const details = await db().event.findUniqueOrThrow({ where: { id: eventId } })
    const endOn = (endsOn: string) => press(organiser, updateEventAction, { eventId, details: { ...details, endsOn } })
    await endOn("2027-01-15")
    const last = meetingAmong(scene, "Z2")
    const moveBack = await inHistory(scene, () => drag(scene, { ...last, from: last.from + DAY, to: last.to + DAY }))
    // Everybody on the list is told the event's days.
    const about = (await db().participation.findMany({ where: { eventId } })).map(({ personId }) => personId)
    return { about, inDraft: true, undo: () => moveBack().then(() => endOn(DAYS.endsOn)) }
  }),
  step("visitDays", "form", "a day later", async ({ organiser, visitId: eventId }) => {
    const save = async (days: object): Promise<unknown> => {
      const { revision, handlerName } = await db().visit.findUniqueOrThrow({ where: { eventId } })
      return press(organiser, updateVisitAction, { eventId, revision, handlerName, ...VISIT, ...days })
    }
    await save({ startsOn: "2027-01-21", endsOn: "2027-01-22" })
    return { undo: () => save({}) }
  }),
  step("roomLost", "desk", "that of a debate", (scene) => {
    const { id, roomId } = meetingAmong(scene, "D0", "D2")
    return atDesk(scene, { what: "hall", roomId, scope: `meeting:${id}` })
  }),
  step("roomLost", "form", "a closure", async (scene) => {
    const meeting = meetingAmong(scene, "D0", "D2")
    const closure = { roomId: meeting.roomId, title: "漏水", ...timesOf(meeting), confirmed: true }
    const { id: holdId } = await press(scene.organiser, createClosureAction, closure)
    // The closure moves nothing itself. A clerk does, when a finding has named the meeting.
    const isNamed = (await findingsOf(scene, scene.eventId)).some(
      ({ code, meetingIds }) => code === "room_taken" && meetingIds.includes(meeting.id),
    )
    const moveBack = await inHistory(scene, async () => isNamed && drag(scene, await CHANGES.relocated(scene, meeting)))
    return { inDraft: true, undo: () => press(scene.organiser, removeClosureAction, { holdId }).then(moveBack) }
  }),
  step("seatLost", "desk", "one in the hall", async (scene) => {
    const { id } = meetingAmong(scene, "Q1")
    const taken = scene.reading.holdings.filter(
      ({ sort, meetingId, detail }) => sort === "seat" && meetingId === id && detail.startsWith("0/"),
    )
    const [, row, seat] = scene
      .pick(taken.map(({ detail }) => detail).sort())
      .split("/")
      .map(Number)
    return atDesk(scene, {
      what: "seat",
      hallId: (await db().hall.findFirstOrThrow()).id,
      seat: `${row + 1}排${seat + 1}座`,
    })
  }),
  step("carLost", "board", "on the second day", (scene) => outage(scene, "2027-01-13", "vehicleId")),
  step("driverLost", "board", "on the third day", (scene) => outage(scene, "2027-01-14", "driverId")),
]

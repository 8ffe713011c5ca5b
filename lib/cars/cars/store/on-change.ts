import type { z } from "zod"
import type { Absence, AnswerLine, Change, OnChange, Responder, Writing } from "@/lib/core/contracts/change"
import { passingRoles } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import type { Prisma } from "@/lib/generated/prisma/client"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { fleetOf } from "../queries/fleet"
import { daySpan, planOf } from "../queries/plan"
import { type ServedRequest, servedRequests } from "../queries/requests"
import { tripsOf } from "../queries/trips"
import { judgeDraft } from "../rules/judge"
import { fallsInLeave } from "../rules/leave"
import { changesVenue, type MeetingSlot, timesFollowing } from "../rules/meeting"
import { planAfter, takeOff } from "../rules/moves"
import { refitted } from "../rules/refit"
import { isLive, legsBegun, legsOf, mayLeaveRide, tripOf, tripsAfter, whoOf } from "../rules/rides"
import { type CarRequest, LIVE_STATES } from "../schema/request"
import { followSlot } from "./follow"
import { lockCars } from "./lock"
import { keptRequests, vehiclesBack } from "./on-change-trips"
import { leftBehind, tellOfUntied } from "./on-change-untied"
import { withoutRider } from "./own"
import { changeRequest, planAround, requestById } from "./requests"
import { changingTrips, withTripsTold } from "./tell"
import { writeDraft } from "./write"

// A car changes at once, and so its riders and drivers hear at once. The published change does not repeat it.

const say = wordsOf("cars")

type Step = {
  readonly request: CarRequest
  readonly line: AnswerLine
  /** Null: the request stays as it is. */
  readonly run: ((writing: Writing) => Promise<Outcome<{ toCall: string[] }>>) | null
}

function driven(request: CarRequest): Step {
  const words = say((t) => t("change.driven", { who: whoOf(request) }))
  return { request, line: { key: request.id, tone: "warning", words }, run: null }
}

async function slotAfter({ moved }: Change, meetingId: string | null, tx: Tx): Promise<MeetingSlot | null> {
  const meeting = moved.find(({ id }) => id === meetingId)
  if (!meeting || meeting.cancelled || meeting.from === null || meeting.to === null) return null
  const room = await tx.room.findUnique({ where: { id: meeting.roomId ?? "" }, select: { venueId: true } })
  return { from: meeting.from, to: meeting.to, venueId: room?.venueId ?? "" }
}

/** A request follows its meeting, and keeps its car if that fits. The others of `all` that go to it move too, and are not in its way. */
async function following(change: Change, request: ServedRequest, all: readonly CarRequest[], tx: Tx): Promise<Step[]> {
  const slot = await slotAfter(change, request.meetingId, tx)
  const times = slot ? timesFollowing(request, slot) : request
  const place =
    slot && changesVenue(request, slot) ? await tx.place.findUnique({ where: { venueId: slot.venueId } }) : undefined
  const after = { ...request, ...times, toId: place?.id ?? request.toId }
  const ends = !slot || after.toId === request.fromId
  const isSame = !ends && place === undefined && after.at === request.at && after.backAt === request.backAt
  if (isSame) return []
  const plan = await planAround(tx, [request, after], change.now)
  const rides = legsOf(request).map((leg) => ({ requestId: request.id, leg }))
  const trips = rides.flatMap((ride) => tripOf(plan.trips, ride) ?? [])
  const who = whoOf(request)
  const key = request.id
  if (trips.some(({ state }) => state !== "PLANNED") || legsBegun(request).length > 0) return [driven(request)]
  const fellows = all
    .filter(({ id, meetingId }) => id !== request.id && meetingId === request.meetingId)
    .flatMap((other) => legsOf(other).map((leg) => ({ requestId: other.id, leg })))
  const alone = planAfter(plan, takeOff(plan, fellows))
  const draft = ends ? null : refitted(alone, after)
  const loses =
    draft && trips.length > 0 && (place === null || rides.some((ride) => !tripOf(tripsAfter(alone, draft), ride)))
  const outcome = ends ? "ends" : loses ? "loses" : trips.length > 0 ? "keeps" : "moves"
  const words = say((t, locale) =>
    t(`change.${outcome}`, { who, when: dayAndTime(fromMinutes(after.at), change.event.zone, locale) }),
  )
  return [
    {
      request,
      line: { key, words, ...(loses ? { tone: "warning" as const } : {}) },
      run: ({ tx: writing, actor, now }) => followSlot(writing, actor, { request, slot }, now),
    },
  ]
}

/** Who does not come to a meeting needs no car to it. Their substitute gets the seat. */
function leaving(change: Change, request: ServedRequest): Step[] {
  const { absence } = change
  const meeting = change.before.meetings.find(({ id }) => id === request.meetingId)
  if (absence && !meeting) return otherRide(change, absence, request)
  if (!absence || !meeting || !absence.covers(meeting)) return []
  return [legsBegun(request).length > 0 ? driven(request) : withoutAbsent(change, absence, request)]
}

/**
 * A ride for something else during the absence is asked about. It goes unless the user keeps it, when the leave names its day.
 * Leave from a whole event may be for the very errand, so then it stays unless the user ticks it. A ride that stays says so.
 */
function otherRide(change: Change, absence: Absence, request: ServedRequest): Step[] {
  const { event, now, chosen } = change
  if (absence.goes || !fallsInLeave(absence.scope, event, request.at)) return []
  if (legsBegun(request).length > 0) return [driven(request)]
  const stays = (why: "arranged" | "wholeEvent" | "chosen"): Step => {
    const words = say((t, locale) => {
      const when = dayAndTime(fromMinutes(request.at), event.zone, locale)
      return t("change.stays", { who: absence.person.name, when, why })
    })
    return { request, line: { key: `stays ${request.id}`, tone: "warning", words }, run: null }
  }
  if (!mayLeaveRide(request, toMinutes(now))) return [stays("arranged")]
  const namesDay = absence.scope.from !== null
  const ticked = (chosen(request.id) ?? (namesDay ? "yes" : "")) !== ""
  const step = withoutAbsent(change, { ...absence, substitute: null }, request)
  const line = { ...step.line, ticked }
  if (ticked) return [{ ...step, line }]
  return [{ request, line, run: null }, stays(namesDay ? "chosen" : "wholeEvent")]
}

function withoutAbsent(change: Change, { person, substitute }: Absence, request: CarRequest): Step {
  const words = say((t, locale) => {
    const values = { who: person.name, when: dayAndTime(fromMinutes(request.at), change.event.zone, locale) }
    return substitute ? t("change.passes", { ...values, other: substitute.name }) : t("change.leaves", values)
  })
  const run: Step["run"] = async ({ tx, actor, now }) => {
    const other = substitute && (await tx.participation.findUnique({ where: { id: substitute.id } }))
    const left = await withoutRider(
      tx,
      actor,
      request,
      { personId: person.personId, substituteId: other?.personId },
      now,
    )
    return left.ok || left.refusal.code !== "car_request_driven" ? left : accept({ toCall: [] })
  }
  return { request, line: { key: request.id, words }, run }
}

/** Changes each request, and returns them as they were. */
async function runSteps(
  applying: Writing,
  change: Change,
  changing: readonly { id: string; run: NonNullable<Step["run"]> }[],
): Promise<Outcome<{ kept: z.input<typeof keptRequests> }>> {
  const before = await servedRequests(applying.tx, { id: { in: changing.map(({ id }) => id) } })
  for (const { run } of changing) {
    const done = await run(applying)
    if (!done.ok) return done
  }
  const kept: z.input<typeof keptRequests> = []
  for (const request of before.filter(isLive)) {
    const old = {
      ...pick(request, ["at", "backAt", "toId", "originKey", "riderIds", "payer"]),
      requestId: request.id,
      vehicles: request.rides.map(({ leg, vehicleId }) => ({ leg, vehicleId })),
    }
    if (!change.absence) await vehiclesBack(applying, old)
    kept.push(old)
  }
  return accept({ kept })
}

/** Gives requests their old times, riders and vehicles. Returns the ids of those that are as they were. */
async function restoreRequests(undoing: Writing, all: z.output<typeof keptRequests>): Promise<Outcome<Set<string>>> {
  const whole = new Set<string>()
  for (const { vehicles: _, toCall: __, ...old } of all)
    if ((await changeRequest(undoing.tx, undoing.actor, old, undoing.now)).ok) whole.add(old.requestId)
  for (const old of all)
    if (whole.has(old.requestId) && !(await vehiclesBack(undoing, old))) whole.delete(old.requestId)
  return accept(whole)
}

const listedWith =
  (person: Prisma.PersonWhereInput): NonNullable<Responder["holders"]> =>
  async ({ event }, tx) =>
    (await tx.participation.findMany({ where: { eventId: event.id, person }, select: { id: true } })).map(
      ({ id }) => id,
    )

const rides: Responder = {
  title: () => say((t) => t("title")),
  page: "cars",
  holders: listedWith({ rides: { some: {} } }),
  async answer(change, tx) {
    const { absence, moved, now } = change
    if (!absence && moved.length === 0) return { lines: [] }
    const concerned = absence
      ? { at: { gt: now }, riders: { some: { personId: absence.person.personId } } }
      : { meetingId: { in: moved.map(({ id }) => id) } }
    const steps: Step[] = []
    const untied = await leftBehind(change, tx)
    const requests = await servedRequests(tx, { state: { in: LIVE_STATES }, ...concerned })
    for (const request of requests)
      steps.push(...(absence ? leaving(change, request) : await following(change, request, requests, tx)))
    return {
      lines: [...steps, ...untied].map(({ line }) => line),
      async apply(applying) {
        await tellOfUntied(applying, untied)
        const changing = steps.flatMap(({ request, run }) => (run ? { id: request.id, run } : []))
        if (changing.length === 0) return accept([])
        const done = await withTripsTold(applying, () => runSteps(applying, change, changing))
        if (!done.ok) return done
        const { kept, toCall } = done.value
        return accept(kept.map((old, at) => ({ ...old, toCall: at === 0 ? toCall : [] })))
      },
    }
  },
  toCall: (kept) => keptRequests.parse(kept ?? []).flatMap(({ toCall }) => toCall),
  async undo(undoing, kept) {
    const lines: AnswerLine[] = []
    const all = keptRequests.parse(kept ?? [])
    const restored = await changingTrips(undoing.tx, undoing.actor, () => restoreRequests(undoing, all), undoing.now)
    for (const old of all) {
      const isWhole = restored.ok && restored.value.has(old.requestId)
      const request = await requestById(undoing.tx, old.requestId)
      if (!request) continue
      const words = say((t) => t(isWhole ? "change.restored" : "change.restoredWithoutCar", { who: whoOf(request) }))
      lines.push({ key: old.requestId, words, ...(isWhole ? {} : { tone: "warning" as const }) })
    }
    const names = [...new Set(rides.toCall?.(kept))]
    const calls = say((t, locale) => t("toCall", { names: listed(names, locale) }))
    return accept({ lines: names.length > 0 ? [...lines, { key: "toCall", tone: "warning", words: calls }] : lines })
  },
}

/** A driver who is on leave from the event hands the trips of that time to another driver on its list. */
const driving = passingRoles({
  title: () => say((t) => t("title")),
  page: "cars",
  toldBy: () => "cars",
  holders: listedWith({ driver: { isNot: null } }),
  async held({ person, covers, others }, { event, now }, tx) {
    const within = {
      gt: now,
      lt: fromMinutes(daySpan(event.endsOn, event.zone).to),
      gte: fromMinutes(daySpan(event.startsOn, event.zone).from),
    }
    const all = await tripsOf(tx, { state: "PLANNED", startsAt: within, driver: { personId: person.personId } })
    const trips = all.filter(({ from, to, stops }) =>
      [from, to - 1, ...stops.map(({ at }) => at)].some((minute) => covers(fromMinutes(minute))),
    )
    if (trips.length === 0) return []
    const plan = await planOf(tx, trips, now)
    return trips.map((trip) => ({
      key: trip.id,
      at: fromMinutes(trip.from),
      name: say(
        (t, locale) =>
          `${t("ticket", { ticket: trip.ticket })} ${dayAndTime(fromMinutes(trip.from), plan.zone, locale)}`,
      ),
      successors: others(fromMinutes(trip.from)).filter(({ personId }) =>
        plan.drivers.some(
          (driver) =>
            driver.personId === personId && !judgeDraft(plan, { put: [{ ...trip, driverId: driver.id }], cancel: [] }),
        ),
      ),
    }))
  },
  async pass({ tx, actor, now }, { key, from, to }) {
    await lockCars(tx)
    const { drivers } = await fleetOf(tx)
    const places = await tx.participation.findMany({ where: { id: { in: [from?.id ?? "", to?.id ?? ""] } } })
    const [old, next] = [from, to].map((holder) =>
      drivers.find(({ personId }) => places.some((place) => place.id === holder?.id && place.personId === personId)),
    )
    const [trip] = await tripsOf(tx, { id: key, state: "PLANNED", driverId: old?.id ?? "" })
    if (!trip || !next) return accept(false)
    const draft = { put: [{ ...trip, driverId: next.id }], cancel: [] }
    return accept((await writeDraft(tx, actor, await planOf(tx, [trip], now), draft)).ok)
  },
})

export const onChange = { rides, driving } satisfies OnChange

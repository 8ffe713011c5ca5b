import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { DAY } from "@/lib/kernel/day-minutes"
import type { Interval } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { mayApproveCars, mayChangeRequest, mayDispatch, maySeeTrips } from "../policy"
import { isOwnRequest } from "../rules/approval"
import { isBehind } from "../rules/meeting"
import { isLive, planSeen } from "../rules/rides"
import type { CarPlan } from "../schema/trip"
import { type RequestChoices, requestChoices } from "./choices"
import { slotsOf } from "./meetings"
import { daySpan, planOfDay } from "./plan"
import { carReaderOf } from "./reader"
import { carRuleOf } from "./rule"

/** One day of the dispatch board, as its reader may see it. */
export type Board = {
  readonly day: string
  readonly today: string
  readonly span: Interval
  readonly plan: CarPlan
  readonly seen: string
  readonly mayDispatch: boolean
  readonly mayApprove: boolean
  /** The ids of the requests that the reader may change, and of those whose meeting has moved. */
  readonly changeable: readonly string[]
  readonly behind: readonly string[]
  /** The ids of the requests that the reader may approve: not their own, unless the office allows that. */
  readonly approvable: readonly string[]
  readonly choices: RequestChoices
}

/** While a car is out, the ids of the places at which it could fail: all that have a drive, but for homes and unlisted ones. */
async function placesOnTheWay(now: Date): Promise<string[]> {
  const planned = { state: "PLANNED", startsAt: { lte: now }, endsAt: { gt: new Date(+now - DAY * 60_000) } }
  if (!(await db().trip.findFirst({ where: { OR: [{ state: "UNDER_WAY" }, planned] }, select: { id: true } })))
    return []
  const where = { home: false, unlisted: false, waysFrom: { some: {} } }
  return (await db().place.findMany({ where, select: { id: true } })).map(({ id }) => id)
}

/** The board of an ISO day, or with "" of today. Null for those who see no trips. */
export async function boardFor(actor: Actor, asked: string, now: Date, locale: Locale): Promise<Board | null> {
  if (!maySeeTrips(actor)) return null
  const { zone, selfApproval } = await officeSettingsOf()
  const today = dayOf(now, zone)
  const day = asked || today
  const dispatches = mayDispatch(actor, await carRuleOf())
  const plan = await planOfDay(db(), day, now, dispatches && day === today ? await placesOnTheWay(now) : [])
  const choices = await requestChoices(actor)
  const reader = await carReaderOf(actor, locale)
  const slots = await slotsOf(
    db(),
    plan.requests.map(({ meetingId }) => meetingId),
  )
  const deaths = await db().death.findMany({
    where: { personId: { in: plan.requests.flatMap(({ riderIds }) => riderIds) } },
  })
  const dead = new Set(deaths.map(({ personId }) => personId))
  const changeable = plan.requests
    .filter((request) => mayChangeRequest(actor, plan.rule, request))
    .filter((request) => isLive(request) || !request.riderIds.some((id) => dead.has(id)))
  const mayApprove = mayApproveCars(actor, plan.rule)
  const account = await db().user.findUnique({ where: { id: actorId(actor) }, select: { id: true, personId: true } })
  const approvable = plan.requests.filter((request) => mayApprove && (selfApproval || !isOwnRequest(request, account)))
  return {
    day,
    today,
    span: daySpan(day, zone),
    plan: {
      ...plan,
      places: plan.places.map((place) => ({ ...place, name: reader.placeName(place.id, place.name) })),
      requests: plan.requests.map(reader.shown),
    },
    seen: planSeen(plan),
    mayDispatch: dispatches,
    mayApprove,
    approvable: approvable.map(({ id }) => id),
    changeable: changeable.map(({ id }) => id),
    behind: changeable
      .filter((request) => isLive(request) && isBehind(request, slots.get(request.meetingId) ?? null))
      .map(({ id }) => id),
    choices,
  }
}

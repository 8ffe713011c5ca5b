import { withOutage, withStandIns } from "@/lib/cars/cars/rules/breakdown"
import { placeRide } from "@/lib/cars/cars/rules/moves"
import { rivalsOf } from "@/lib/cars/cars/rules/precedence"
import { problemAfter, proposalOf } from "@/lib/cars/cars/rules/replan"
import { unservedOn, whoOf } from "@/lib/cars/cars/rules/rides"
import type { CarPlan, ChangeKind, Draft } from "@/lib/cars/cars/schema/trip"
import { planDay } from "@/lib/cars/dispatch/rules/plan"
import { db } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { type CarOffice, carOf, carOffice } from "@/tests/support/cars/desk"

/** An office whose eight leaders have an order of rank. */
export async function rankedOffice(): Promise<CarOffice> {
  const office = await carOffice()
  await db().leaderRank.createMany({ data: office.leaderIds.map((personId, nth) => ({ personId, position: nth + 1 })) })
  return office
}

export const ALL_MORNING = { shape: "WAIT", backTime: "12:00", alone: true }
export const mails = async (): Promise<string> =>
  JSON.stringify(await db().outboxMessage.findMany({ select: { payload: true } }))

/** The desk of a day, with the steps of a dispatcher. */
export function morningOf(office: CarOffice, day: string) {
  const desk = office.deskOf(day)
  const { span } = desk
  /** A request of the nth leader, with all its ways in `car` if one is named. */
  async function ask(nth: number, car: string | null, fields: object = ALL_MORNING): Promise<string> {
    const { requestId } = accepted(await desk.ask({ riderIds: [office.leaderIds[nth]], ...fields }))
    while (car) {
      const plan = await desk.read()
      const ride = unservedOn(plan, day).find((other) => other.requestId === requestId)
      if (!ride) break
      accepted(await desk.carry(plan, accepted(placeRide(plan, ride, { vehicleId: carOf(plan, car) }))))
    }
    return requestId
  }
  function proposal(plan: CarPlan, kind: ChangeKind, first: Draft): Draft {
    const posed = problemAfter({ plan, day, span }, kind, first)
    return posed ? proposalOf({ plan, day, span }, kind, first, posed, planDay(posed.problem).trips) : first
  }
  const outage = (plan: CarPlan, subjectId: string): Draft =>
    withStandIns(plan, withOutage(plan, { subjectId, from: plan.now, to: span.to - 1, reason: "" }))
  const without = (plan: CarPlan): string[] => [...new Set(unservedOn(plan, day).map(({ request }) => whoOf(request)))]
  const grounds = (plan: CarPlan): string[] =>
    rivalsOf(plan, unservedOn(plan, day)[0]).map(({ request, ground }) => `${whoOf(request)} ${ground}`)
  return { ...desk, ask, proposal, outage, without, grounds }
}

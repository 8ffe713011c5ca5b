import { carCostsOfEvent } from "@/lib/cars/car-accounts/queries/event-costs"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { type EventHead, isVisit } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { readLog } from "@/lib/day/attendance/queries/log"
import { unclosedMeetings } from "@/lib/day/attendance/queries/unclosed"
import { replay } from "@/lib/day/attendance/rules/fold"
import type { Actor } from "@/lib/kernel/actor"
import { dayOf } from "@/lib/kernel/zoned"
import { lodgingOf } from "@/lib/logistics/lodging/queries/lodging"
import { mealsOf } from "@/lib/logistics/meals/queries/meals"
import { db, type Tx } from "@/lib/platform/db"
import { sourcesOf } from "../facts"
import { mayKeepCosts, mayReadCosts, maySetQuotas } from "../policy"
import type { KeptRegister } from "../rules/days"
import { plannedCosts, realCosts } from "../rules/figures"
import { billDifference } from "../rules/sums"
import { quotasOf } from "./quotas"
import { costItemsOf, faresDifferBy, statementOf } from "./statements"

async function registersOf({ id: eventId, zone }: EventHead, tx: Tx): Promise<KeptRegister[]> {
  const registers = await tx.register.findMany({ where: { eventId }, orderBy: { meetingId: "asc" } })
  const meetings = await tx.meeting.findMany({ where: { eventId }, select: { id: true, startsAt: true } })
  const kept: KeptRegister[] = []
  for (const { meetingId, startsAt, endedAt, memberIds } of registers) {
    if (!endedAt) continue
    const meeting = meetings.find(({ id }) => id === meetingId)
    const start = startsAt ?? meeting?.startsAt
    const { entries } = await readLog(meetingId, 0, tx)
    const came = [...replay(entries, endedAt.getTime())].filter(([, { arrived }]) => arrived).map(([id]) => id)
    if (!start || came.length === 0) continue
    kept.push({ day: dayOf(start, zone), meetingId, startsAt: start, came, due: memberIds })
  }
  return kept
}

/** The costs of a meeting as they stand and as they were signed. Null without an account. Callers check permissions. */
export async function costsOf(event: EventHead, tx: Tx = db()) {
  const account = await tx.costAccount.findUnique({ where: { eventId: event.id } })
  if (!account) return null
  const items = await costItemsOf(event.id, tx)
  const claims = await tx.subsidyClaim.findMany({ where: { participation: { eventId: event.id } } })
  const { participants, presence, ...lodging } = await lodgingOf(event, tx)
  const meetings = await meetingPlansOf(event.id, tx)
  const meals = await mealsOf(event, tx)
  const earlier = { event, participants, presence, meetings, lodging, meals, now: meals.context.now }
  const sources = sourcesOf({ account, items, claims }, earlier, await quotasOf(tx))
  const registers = await registersOf(event, tx)
  const signed = {
    budget: await statementOf(event.id, "budget", tx),
    settlement: await statementOf(event.id, "settlement", tx),
  }
  const present = {
    budget: plannedCosts(sources, signed.settlement !== null).budget,
    settlement: realCosts(sources, { registers, trips: await carCostsOfEvent(event.id, tx) }),
  }
  return {
    account,
    quota: sources.quota,
    items,
    claims,
    participants,
    signed,
    present,
    openRegisters: await unclosedMeetings([event.id], tx),
    /** Somebody was checked in, or days were entered from a register on paper. */
    hasRegister: registers.length > 0 || account.personDays !== null || claims.some(({ days }) => days !== null),
    billDiffersFen: signed.settlement ? billDifference(signed.settlement.lines, present.settlement.lines) : 0,
    faresDifferFen: await faresDifferBy(event.id, signed.settlement, tx),
  }
}
export type EventCosts = NonNullable<Awaited<ReturnType<typeof costsOf>>>

/** The page of costs. Null for those who may not read them, and for a visit, which has its own account. */
export async function costsFor(actor: Actor, eventId: string) {
  const access = await eventFor(actor, eventId)
  if (!access || isVisit(access.event) || !mayReadCosts(actor, access.membership)) return null
  const { event, membership } = access
  const [costs, quotas] = await Promise.all([costsOf(event), quotasOf()])
  return {
    event,
    costs,
    quotas,
    mayKeep: mayKeepCosts(actor, membership),
    maySign: mayRunEvent(actor, membership),
    maySetQuotas: maySetQuotas(actor),
  }
}
export type CostPageData = NonNullable<Awaited<ReturnType<typeof costsFor>>>

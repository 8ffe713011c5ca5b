import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { hasEventBegun } from "@/lib/core/events/rules/under-way"
import type { EventHead } from "@/lib/core/events/schema"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { inEventAs } from "@/lib/core/events/store/lock"
import { mayDecidePresence } from "@/lib/core/presence/policy"
import type { correctPeriodInput, periodInput } from "@/lib/core/presence/schema"
import { lockPresence } from "@/lib/core/presence/store/say"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { fieldOfInstant, instantOfField, stampOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { DATED_LEAVE, standingLeave } from "../queries/periods"
import { endLeave } from "./request"

type Correction = z.output<typeof correctPeriodInput>
type Period = { from: Date | null; until: Date | null }

/** 销假: the person is back, and the time until now stays leave. `follow` then runs in the same transaction. */
export const recordReturn = (
  actor: Actor,
  { eventId, id }: z.output<typeof periodInput>,
  now: Date,
  follow?: (tx: Tx, participationId: string) => Promise<unknown>,
): Promise<Outcome<unknown>> =>
  inEventAs<unknown>(actor, eventId, mayDecidePresence, async (tx) => {
    const row = await tx.presence.findFirst({ where: { id, participation: { eventId }, ...standingLeave(now) } })
    if (!row) return refuse({ code: "no_such_leave" })
    const ended = await endLeave(tx, actor, { eventId, participationId: row.participationId }, id, now)
    if (ended.ok) await follow?.(tx, row.participationId)
    return ended
  })

/** A correction only moves moments of the past: it neither ends a period nor opens it again. */
function readPeriod(input: Correction, stored: Period, event: EventHead, now: Date): Outcome<Period> {
  if (!hasEventBegun(event, now)) return refuse({ code: "period_not_past", input: "from" })
  const period = { ...stored }
  for (const end of stored.until ? (["from", "until"] as const) : (["from"] as const)) {
    const before = stored[end]
    // The form shows no seconds.
    if (before && input[end] === fieldOfInstant(before, event.zone)) continue
    const moment = instantOfField(input[end], event.zone)
    if (!moment || moment > now) return refuse({ code: "period_not_past", input: end })
    period[end] = moment
  }
  const isReversed = period.from && period.until && period.until < period.from
  return isReversed ? refuse({ code: "ends_before_start", input: "until" }) : accept(period)
}

const auditFields = ({ from, until }: Period, { zone }: EventHead): Record<string, string | null> => ({
  from: from && stampOf(from, zone),
  to: until && stampOf(until, zone),
})

/** Corrects when leave began, and when the person returned. It also reaches closed meetings. */
export const correctLeavePeriod = (actor: Actor, input: Correction, now: Date): Promise<Outcome<null>> =>
  inEventAs<null>(actor, input.eventId, mayDecidePresence, async (tx, event) => {
    const { eventId, id } = input
    const row = await tx.presence.findFirst({ where: { id, participation: { eventId }, ...DATED_LEAVE } })
    const place = row && (await lockPresence(tx, eventId, row.participationId))
    if (!row || !place) return refuse({ code: "no_such_leave" })
    const before = { from: row.beginsAt, until: row.returnedAt }
    const period = readPeriod(input, before, event, now)
    if (!period.ok) return period
    const { from, until } = period.value
    if (from && row.from && from < row.from) return refuse({ code: "before_leave_span", input: "from" })
    await tx.presence.update({ where: { id }, data: { beginsAt: from, returnedAt: until } })
    if (from && row.substituteId)
      await tx.participation.updateMany({
        where: { id: row.substituteId, standsForId: place.id, listedFrom: { gt: from } },
        data: { listedFrom: from },
      })
    await raiseDraft(tx, eventId)
    await writeAudit(tx, actor, {
      eventId,
      action: "presence.correct_leave",
      subject: { kind: "participation", id: place.id, title: place.person.name },
      before: auditFields(before, event),
      after: auditFields(period.value, event),
    })
    return accept(null)
  })

/** Corrects when somebody joined the list, and when they left it. */
export const correctListedPeriod = (actor: Actor, input: Correction, now: Date): Promise<Outcome<null>> =>
  inEventAs<null>(actor, input.eventId, mayDecidePresence, async (tx, event) => {
    const { eventId, id } = input
    const place = await tx.participation.findFirst({
      where: { id, eventId },
      include: { person: { select: { name: true } } },
    })
    if (!place) return refuse({ code: "no_such_person" })
    const before = { from: place.listedFrom, until: place.listedUntil }
    const period = readPeriod(input, before, event, now)
    if (!period.ok) return period
    const { from, until } = period.value
    // From the first day's midnight is from the beginning, with the night before.
    const listedFrom = input.from <= `${event.startsOn}T00:00` ? null : from
    await tx.participation.update({ where: { id }, data: { listedFrom, listedUntil: until } })
    await raiseDraft(tx, eventId)
    await writeAudit(tx, actor, {
      eventId,
      action: "presence.correct_listing",
      subject: { kind: "participation", id, title: place.person.name },
      before: auditFields(before, event),
      after: auditFields(period.value, event),
    })
    return accept(null)
  })

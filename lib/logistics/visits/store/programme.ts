import type { z } from "zod"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { accept, refuse } from "@/lib/kernel/outcome"
import { instantOf } from "@/lib/kernel/zoned"
import { writeSitting } from "@/lib/logistics/meals/store/write"
import type { Tx } from "@/lib/platform/db"
import { MOST_STOPS, SIDES, type VisitStop } from "../schema"
import type { removeStopInput, stopInput } from "../schema/inputs"
import { inVisit, type OpenVisit } from "./open"

const timesOf = ({ from, to }: Interval) => ({ startsAt: fromMinutes(from), endsAt: fromMinutes(to) })

const audited = (stop: Interval & Pick<VisitStop, "title" | "place">, people: number) => ({
  title: stop.title,
  address: stop.place,
  startsAt: fromMinutes(stop.from).toISOString(),
  endsAt: fromMinutes(stop.to).toISOString(),
  people,
})

const sittingIdOf = async (tx: Tx, stopId: string): Promise<string | null> =>
  (await tx.visitStop.findUniqueOrThrow({ where: { id: stopId } })).sittingId

/** Says which hosts and deputies take part in a row, and at a meal who eats beside the guests. */
export async function setAttendees(tx: Tx, stopId: string, ids: readonly string[]): Promise<void> {
  await tx.visitAttendee.deleteMany({ where: { stopId, participationId: { notIn: [...ids] } } })
  const data = ids.map((participationId) => ({ stopId, participationId }))
  await tx.visitAttendee.createMany({ data, skipDuplicates: true })
  const { sittingId } = await tx.visitStop.update({ where: { id: stopId }, data: { revision: { increment: 1 } } })
  if (!sittingId) return
  await tx.mealChoice.deleteMany({ where: { sittingId } })
  const eating = [...new Set(ids)].map((participationId) => ({ sittingId, participationId, choice: "eats" }))
  await tx.mealChoice.createMany({ data: eating })
}

export async function moveStop(open: OpenVisit, stop: VisitStop, times: Interval): Promise<void> {
  const data = { ...timesOf(times), revision: { increment: 1 } }
  const { sittingId } = await open.tx.visitStop.update({ where: { id: stop.id }, data })
  if (sittingId) await writeSitting(open, sittingId, { name: stop.title, ...times })
}

/**
 * Adds or changes a row of the programme. A meal is also a sitting. Refusals: changed_meanwhile, visit_day_outside,
 * visit_stop_backwards, visit_stop_exists, no_such_person, too_many_records.
 */
export const saveStop = (actor: UserActor, input: z.output<typeof stopInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async (open) => {
    const { tx, event, visit, audit } = open
    const { eventId, stopId, title, place, note, day, meal, attendeeIds } = input
    const before = visit.stops.find(({ id }) => id === stopId)
    if (stopId && (await isOutdated(tx, { id: eventId, part: stopId }, before?.revision, input.revision)))
      return refuse({ code: "changed_meanwhile" })
    if (before && Boolean(before.meal) !== Boolean(meal)) return refuse({ code: "changed_meanwhile" })
    if (!before && visit.stops.length >= MOST_STOPS) return refuse({ code: "too_many_records", most: MOST_STOPS })
    if (day < event.startsOn || day > event.endsOn)
      return refuse({ code: "visit_day_outside", from: event.startsOn, to: event.endsOn, input: "day" })
    const start = instantOf(day, input.from, event.zone)
    const end = instantOf(day, input.to, event.zone)
    if (!start || !end || end <= start) return refuse({ code: "visit_stop_backwards", input: "to" })
    const times = { from: toMinutes(start), to: toMinutes(end) }
    if (
      visit.stops.some(
        (stop) => stop !== before && stop.title === title && stop.place === place && stop.from === times.from,
      )
    )
      return refuse({ code: "visit_stop_exists", title })
    const possible = visit.kind === "inspection" ? [...visit.visitors, ...visit.hosts] : visit.hosts
    if (attendeeIds.some((id) => !possible.some((person) => person.id === id)))
      return refuse({ code: "no_such_person" })
    const sittingId = meal
      ? await writeSitting(open, before ? await sittingIdOf(tx, before.id) : null, {
          ...times,
          name: title,
          place,
          style: "tables",
          audience: "everybody",
          categories: [SIDES.guest],
          priceFen: meal.price,
          extra: meal.extra,
          served: meal.served,
        })
      : null
    const data = { ...timesOf(times), title, place, note, sittingId, working: meal?.paidBy === "office" }
    const { id } = before
      ? await tx.visitStop.update({ where: { id: before.id }, data })
      : await tx.visitStop.create({ data: { ...data, eventId } })
    await setAttendees(tx, id, attendeeIds)
    await audit(before ? "visit.stop_update" : "visit.stop_add", {
      before: before && audited(before, before.attendees.length),
      after: { ...audited({ ...times, title, place }, attendeeIds.length), _part: id },
    })
    return accept(null)
  })

export const removeStop = (actor: UserActor, { eventId, stopId }: z.output<typeof removeStopInput>, now: Date) =>
  inVisit(actor, eventId, now, async ({ tx, visit, audit }) => {
    const stop = visit.stops.find(({ id }) => id === stopId)
    if (!stop) return refuse({ code: "changed_meanwhile" })
    const { sittingId } = await tx.visitStop.delete({ where: { id: stopId } })
    if (sittingId) await tx.sitting.delete({ where: { id: sittingId } })
    return accept(await audit("visit.stop_remove", { before: audited(stop, stop.attendees.length) }))
  })

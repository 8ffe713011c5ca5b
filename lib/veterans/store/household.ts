import { cancelRequest, changeRequest } from "@/lib/cars/cars/store/requests"
import { tellAboutCars } from "@/lib/cars/cars/store/tell"
import { writeAudit } from "@/lib/core/audit/store"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { wordsFor } from "@/lib/platform/messages"
import { type Appointment, householdAppointments, ownRidesOf } from "../queries/household"
import { RIDE_ORIGIN, roundPageData } from "../queries/round"
import { whenWords } from "../rules/day-words"
import { unplanned } from "../rules/share-out"
import type { Veteran } from "../schema/veteran"
import { type OpenRoll, roundSubject } from "./open"
import { replan } from "./stops"
import { tellLeader } from "./tell"

/** Tells the team and the drivers whether an appointment goes ahead. It must still have its cars. */
async function tellChoice(open: OpenRoll, late: Veteran, appointment: Appointment): Promise<void> {
  const { tx, actor, today, now } = open
  const { id, name, title, day, minute, leaderId, goesAhead } = appointment
  const line = (locale: Locale): string =>
    wordsFor(locale, "veterans")(goesAhead ? "mail.goesAhead" : "mail.putOff", {
      late: late.name,
      name,
      when: whenWords(day, minute, locale),
    })
  if (leaderId) await tellLeader(open, { leaderId, title, day, about: id, line })
  const request = { OR: [{ id }, { originKind: RIDE_ORIGIN, originKey: id }] }
  const drivers = await tx.driver.findMany({
    where: { trips: { some: { state: "PLANNED", endsAt: { gt: now }, stops: { some: { request } } } } },
  })
  const personIds = drivers.map(({ personId }) => personId)
  const urgentBy = day <= dayAfter(today, 1) ? actor.name : undefined
  if (personIds.length > 0)
    await tellAboutCars(tx, { personIds, lines: (locale) => [line(locale)], urgentBy, whole: { about: id } }, now)
}

/** The stops leave their round's plan, so that it asks for another day for them. Their cars follow, as after every write. */
async function putOffStops({ tx, actor, now }: OpenRoll, putOff: readonly Appointment[]): Promise<void> {
  for (const [roundId, stops] of groupedBy(putOff, (appointment) => appointment.roundId)) {
    const pageData = roundId && (await roundPageData(tx, roundId, now))
    if (!pageData) continue
    const personIds = stops.flatMap((stop) => stop.personIds)
    const lines = pageData.lines.filter(({ stop }) => personIds.includes(stop.personId))
    await replan(tx, pageData, lines.map(unplanned))
    for (const { veteran, team, stop } of lines)
      await writeAudit(tx, actor, {
        action: "round.arrange",
        subject: roundSubject(pageData.facts.round),
        before: { group: team?.name ?? "", time: stop.day },
        after: { name: veteran.name, group: "", time: "" },
      })
  }
}

/** Takes the dead out of the rides that were asked of the dispatcher directly, and the household out of those that are put off. */
async function leaveRides(open: OpenRoll, late: Veteran, putOff: readonly Appointment[]): Promise<Outcome<null>> {
  const { tx, actor, now } = open
  const riders = [late.personId, ...putOff.flatMap(({ personIds }) => personIds)]
  for (const { id: requestId, riderIds: aboard, groupCount } of await ownRidesOf(tx, riders, now)) {
    const leaving = [late.personId, ...(putOff.find(({ id }) => id === requestId)?.personIds ?? [])]
    const riderIds = aboard.filter((personId) => !leaving.includes(personId))
    if (riderIds.length === aboard.length) continue
    const changed =
      riderIds.length + groupCount === 0
        ? await cancelRequest(tx, actor, { requestId }, now)
        : await changeRequest(tx, actor, { requestId, riderIds }, now)
    if (!changed.ok && changed.refusal.code !== "car_request_driven") return changed
  }
  return accept(null)
}

/** After a death, each appointment of the household goes ahead or is put off: as answered, or as proposed if it was not `asked`. */
export async function settleHousehold(
  open: OpenRoll,
  late: Veteran,
  { asked, goAhead }: { readonly asked: readonly string[]; readonly goAhead: readonly string[] },
): Promise<Outcome<null>> {
  const appointments = (await householdAppointments(open.tx, late, open.now)).map((own) =>
    asked.includes(own.id) ? { ...own, goesAhead: goAhead.includes(own.id) } : own,
  )
  for (const appointment of appointments) await tellChoice(open, late, appointment)
  const putOff = appointments.filter(({ goesAhead }) => !goesAhead)
  await putOffStops(open, putOff)
  return leaveRides(open, late, putOff)
}

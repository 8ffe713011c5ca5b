import { eventFor } from "@/lib/core/events/queries/access"
import { dutyCalendar, dutyFactsOf } from "@/lib/day/duty/queries"
import { proposeRoster } from "@/lib/day/duty/rules/propose"
import { adoptRoster, setDutyMembers } from "@/lib/day/duty/store/plan"
import { addUsualPlans } from "@/lib/day/incidents/store/plans"
import { toMinutes } from "@/lib/kernel/interval"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { must } from "../must"
import { type DemoOffice, listedIn } from "../office"

/** Shares out the duty of a session's days among its staff. */
export async function shareOutDuty({ organiser }: DemoOffice, eventId: string, now: Date): Promise<void> {
  const { event } = must("event", (await eventFor(organiser, eventId)) ?? undefined)
  const ids = (await listedIn(eventId, "STAFF")).map(({ id }) => id)
  must("duty", await setDutyMembers(organiser, { eventId, leader: ids.slice(0, 4), staff: ids.slice(7, 13) }, now))
  const wish = { from: event.startsOn, to: event.endsOn, leader: "08:00", staff: "08:00 20:00" }
  const { seen } = must(
    "roster",
    proposeRoster(await dutyFactsOf(event), wish, await dutyCalendar(event), toMinutes(now)),
  )
  must("roster", await adoptRoster(organiser, { ...wish, eventId, seen }, now))
}

/** Gives a session the usual contingency plans, in the care of its heads of logistics and security. */
export async function writePlans({ organiser }: DemoOffice, eventId: string, now: Date): Promise<void> {
  const [logistics, security] = (await listedIn(eventId, "STAFF")).slice(5)
  const { id: ownerId, phone } = must("head of security", security)
  const input = { eventId, ownerId, phone, backupId: must("head of logistics", logistics).id }
  must("plans", await addUsualPlans(organiser, input, { now, locale: DEFAULT_LOCALE }))
}

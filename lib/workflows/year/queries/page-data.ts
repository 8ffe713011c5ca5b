import { shownBodies } from "@/lib/core/directory/queries/bodies"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { provisionalYears } from "@/lib/core/office/rules/working-day"
import { supervisorsFor } from "@/lib/follow-up/follow-up/queries/items"
import type { UserActor } from "@/lib/kernel/actor"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { mayPlanYear, mayReadYear } from "../policy"
import { dayIn, monthOfDay, yearOfDay } from "../rules/periods"
import { monthsWithoutMeeting } from "../rules/warnings"
import { standingOfYear } from "./lines"
import { withWarnings } from "./warned"

/** What stands above the lines of a year. Callers check permissions. */
export const planOfYear = async (year: number) =>
  (await db().yearPlan.findUnique({ where: { year } })) ?? { year, intro: "", adoptedOn: "", revision: 0 }

/** The plan of a year with its warnings. `gaps`: months in which a standing committee has no meeting. Null when the actor may not read it. */
export async function yearPageData(actor: UserActor, year: number, now: Date) {
  if (!mayReadYear(actor)) return null
  const mayPlan = mayPlanYear(actor)
  const [plan, standing, bodies, supervisors, { zone, ownDays }] = await Promise.all([
    planOfYear(year),
    standingOfYear(actor, year, now),
    shownBodies(actor),
    mayPlan ? supervisorsFor(actor) : [],
    officeSettingsOf(),
  ])
  const today = dayOf(now, zone)
  const firstMonth = year === yearOfDay(today) ? monthOfDay(today) : 1
  const watched =
    standing.length > 0 && year >= yearOfDay(today) ? bodies.filter(({ kind }) => kind === "standing") : []
  return {
    plan,
    today,
    mayPlan,
    lines: await withWarnings(actor, standing, now),
    gaps: watched
      .map(({ id, name }) => ({ name, months: monthsWithoutMeeting(standing, id, firstMonth) }))
      .filter(({ months }) => months.length > 0),
    provisional: provisionalYears(dayIn(year), dayIn(year), ownDays),
    bodies: bodies.map(({ id, name }) => ({ id, name })),
    supervisors,
    userId: actor.id,
  }
}
export type YearPageData = NonNullable<Awaited<ReturnType<typeof yearPageData>>>

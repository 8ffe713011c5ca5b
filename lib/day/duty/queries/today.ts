import type { TodayPart } from "@/lib/core/contracts/today"
import { mayReadOfficeDuty } from "@/lib/core/events/policy"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { DUTY_ROLES, type DutyRole } from "../schema"

/** Who keeps the office's duty from now until `until` (minutes since the epoch), in turn. Roles without anybody are left out. */
export async function officeDutyUntil(
  actor: Actor,
  now: Date,
  until: number,
): Promise<{ role: DutyRole; names: string[] }[]> {
  if (!mayReadOfficeDuty(actor)) return []
  const shifts = await db().dutyShift.findMany({
    where: { eventId: OFFICE_ID, startsAt: { lt: fromMinutes(until) }, endsAt: { gt: now } },
    select: { role: true, holder: { select: { person: { select: { name: true } } } } },
    orderBy: { startsAt: "asc" },
  })
  return DUTY_ROLES.map((role) => ({
    role,
    names: [
      ...new Set(shifts.flatMap((shift) => (shift.role === role && shift.holder ? shift.holder.person.name : []))),
    ],
  })).filter(({ names }) => names.length > 0)
}

export const todayPart: TodayPart = {
  phrases: async (actor, now, until, locale) =>
    (await officeDutyUntil(actor, now, until)).map(({ role, names }) =>
      wordsFor(locale, "today")(`onDuty.${role}`, { names: listed(names, locale) }),
    ),
}

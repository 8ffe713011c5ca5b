import type { DetailHit, EventPart, NowPart } from "@/lib/core/findings/rules/details"
import { detailChecks } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { beginningWithin, scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import type { Interval } from "@/lib/kernel/interval"
import { hindranceOf } from "./rules/fit"
import { dutyGaps } from "./rules/gaps"
import { dutyNow } from "./rules/on-duty"
import type { DutyFacts, DutyRole, Shift } from "./schema"
import { DUTY_ROLES } from "./schema"

type Part = PlanPart & EventPart & NowPart & { readonly duty: DutyFacts }

const place = { mendedAt: "duty" } as const
const coming = ({ duty, now }: Part) => duty.shifts.filter(({ to }) => to > now)
const valuesOf = (role: DutyRole, { from, to }: Interval) => ({
  role,
  from: { dayAndTime: from },
  to: { dayAndTime: to },
})
const counted = ({ length: count }: readonly Shift[]): DetailHit[] => (count > 0 ? [{ values: { count } }] : [])

export const dutyChecks = detailChecks<Part>("duty", ["plan", "event", "now", "duty"], {
  duty_missing: {
    ...place,
    severity: "blocksGate",
    find: ({ duty, plan, now, event }) =>
      duty.shifts.length === 0 && beginningWithin(3, plan.meetings, now, event.zone).some(isPlenary) ? [{}] : [],
  },
  duty_gap: {
    ...place,
    severity: "blocksGate",
    find: ({ duty, plan, now }) =>
      dutyGaps(duty.shifts, scheduledOf(plan.meetings)).flatMap((gap) =>
        gap.to > now ? { values: valuesOf(gap.role, gap) } : [],
      ),
  },
  duty_rule_broken: {
    ...place,
    severity: "blocksGate",
    find: (part) =>
      coming(part).flatMap((shift) => {
        const why = shift.holderId && hindranceOf(part.duty, shift.holderId, shift)
        return why
          ? {
              values: {
                ...valuesOf(shift.role, shift),
                why,
                name: listedAs(part.plan.participants, shift.holderId)?.name ?? "",
              },
            }
          : []
      }),
  },
  shift_not_taken: {
    ...place,
    severity: "blocksGate",
    find: ({ duty, now, plan }) =>
      DUTY_ROLES.flatMap((role) => {
        const { late } = dutyNow(duty.shifts, role, now)
        return late?.holderId
          ? {
              ownerId: late.holderId,
              values: { ...valuesOf(role, late), name: listedAs(plan.participants, late.holderId)?.name ?? "" },
            }
          : []
      }),
  },
  duty_calendar_changed: {
    ...place,
    severity: "warning",
    find: (part) => counted(coming(part).filter(({ day, plannedAs }) => day !== plannedAs)),
  },
})

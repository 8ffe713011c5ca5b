import type { DetailHit, EventPart, NowPart } from "@/lib/core/findings/rules/details"
import { detailChecks, hitForAll } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { beginningWithin } from "@/lib/core/meetings/rules/upcoming"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { incidentCourse, isDrillOverdue } from "./rules"
import type { Contingency, IncidentFacts } from "./schema"

type Part = PlanPart & EventPart & NowPart & { readonly contingencies: IncidentFacts }

const place = { mendedAt: "incidents" } as const
const plansWhere = (wrong: (plan: Contingency, part: Part) => boolean) => (part: Part) =>
  hitForAll(part.contingencies.plans.filter((plan) => wrong(plan, part)).map(({ title }) => title))

export const incidentChecks = detailChecks<Part>("incidents", ["plan", "event", "now", "contingencies"], {
  contingency_missing: {
    ...place,
    severity: "warning",
    find: ({ contingencies, plan, now, event }) =>
      contingencies.plans.length === 0 &&
      !contingencies.officePlans &&
      beginningWithin(3, plan.meetings, now, event.zone).some(isPlenary)
        ? [{}]
        : [],
  },
  contingency_without_owner: {
    ...place,
    severity: "blocksGate",
    find: plansWhere(({ ownerId, phone }) => !ownerId || phone === ""),
  },
  contingency_without_backup: {
    ...place,
    severity: "blocksGate",
    find: plansWhere(({ ownerId, backupId }) => !backupId || backupId === ownerId),
  },
  drill_overdue: {
    ...place,
    severity: "warning",
    find: plansWhere((plan, { now, event }) =>
      isDrillOverdue(plan, dayOf(fromMinutes(now), event.zone), event.settings.limits.drillDays),
    ),
  },
  incident_reported_late: {
    ...place,
    severity: "blocksGate",
    find: ({ contingencies, now }) =>
      contingencies.incidents.flatMap((incident): DetailHit[] => {
        const { late, reported, reportBy } = incidentCourse(incident, now)
        return late
          ? [
              {
                also: incident.id,
                severity: reported && "warning",
                values: {
                  title: incident.title,
                  due: { dayAndTime: reportBy },
                  minutes: reported ? reported.at - reportBy : 0,
                },
              },
            ]
          : []
      }),
  },
  incident_without_lesson: {
    ...place,
    severity: "warning",
    find: ({ contingencies, now }) =>
      hitForAll(
        contingencies.incidents.flatMap((incident) => {
          const { ended, lesson } = incidentCourse(incident, now)
          return ended && !lesson ? incident.title : []
        }),
      ),
  },
})

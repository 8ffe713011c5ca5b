import { detailChecks, type EventPart, type NowPart } from "@/lib/findings/rules/details"
import { fromMinutes } from "@/lib/kernel/interval"
import type { PlanPart } from "@/lib/meetings/checks"
import { scheduledOf } from "@/lib/meetings/rules/upcoming"
import { isPlenary } from "@/lib/meetings/schema/kinds"
import type { SaidPart } from "@/lib/presence/checks"
import { absentOf } from "@/lib/presence/rules/at-meeting"
import { heldOf } from "@/lib/presence/rules/meeting-lists"
import { presenceOfPlain } from "@/lib/presence/rules/plain"
import { type DatedMandate, deputiesInOffice, outOfOffice } from "./rules/mandates"
import { quorumOf } from "./rules/quorum"

/** `open`: meetings at which people were checked in, and which are not closed. */
export type DayFacts = { readonly mandates: readonly DatedMandate[]; readonly open: readonly string[] }
/** Minutes after its planned end by which a meeting should have been closed. */
const CLOSED_WITHIN = 120

export const attendanceChecks = detailChecks<PlanPart & SaidPart & EventPart & NowPart & { readonly day: DayFacts }>(
  "attendance",
  ["plan", "event", "now", "day"],
  {
    quorum_at_risk: {
      severity: "blocksGate",
      source: "handbook 116; 地方组织法 14",
      area: "checkIn",
      mendedAt: "notices",
      find({ plan, event: { settings }, now, day }) {
        const deputies = plan.participants.flatMap(({ id, category }) => (category === "DEPUTY" ? id : []))
        const presence = presenceOfPlain(plan.said ?? [])
        return scheduledOf(plan.meetings)
          .filter((meeting) => isPlenary(meeting) && meeting.from > now)
          .flatMap((meeting) => {
            const out = outOfOffice(day.mandates, fromMinutes(meeting.from))
            const members = deputies.filter((id) => !out.has(id))
            const count = members.length - absentOf(members, presence, heldOf(meeting)).length
            const needed = quorumOf(
              deputiesInOffice(settings.deputiesInOffice, deputies.length, out),
              settings.attendance,
            )
            return count < needed ? { meeting, values: { count, needed } } : []
          })
      },
    },
    register_left_open: {
      severity: "warning",
      source: "handbook 118",
      area: "checkIn",
      mendedAt: "attendance",
      find: ({ plan, now, day }) =>
        scheduledOf(plan.meetings)
          .filter(({ id, to }) => day.open.includes(id) && to + CLOSED_WITHIN < now)
          .map((meeting) => ({ meeting })),
    },
  },
)

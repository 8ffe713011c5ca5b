import { type DetailHit, detailChecks, type EventPart, hitForAll, type NowPart } from "@/lib/findings/rules/details"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import type { PlanPart } from "@/lib/meetings/checks"
import { beginningWithin, scheduledOf } from "@/lib/meetings/rules/upcoming"
import { askedLate } from "@/lib/presence/rules/leave-rules"

/** Where an event's notices stand. Lists hold participation ids; instants are minutes since the epoch. */
export type NoticeFacts = { readonly firstSentAt: number | null } & Readonly<
  Record<
    "never" | "unanswered" | "unseen" | "outdated" | "leaveOpen" | "substituteOpen" | "refusalUntold",
    readonly string[]
  >
>
type Part = PlanPart & EventPart & NowPart & { readonly notices: NoticeFacts }

/** One case for all the people of a list, leaders first. It is red from the day before a meeting, and ends with the last one. */
const people =
  (list: Exclude<keyof NoticeFacts, "firstSentAt">, { earlier = true } = {}) =>
  ({ plan, event, now, notices }: Part): DetailHit[] => {
    if (notices[list].length === 0 || scheduledOf(plan.meetings).every(({ from }) => from <= now)) return []
    const near = beginningWithin(1, plan.meetings, now, event.zone).length > 0
    const ids = new Set(notices[list])
    const found = plan.participants.filter(({ id }) => ids.has(id)).sort((a, b) => (a.rank ?? 1e6) - (b.rank ?? 1e6))
    return near || earlier
      ? hitForAll(
          found.map(({ name }) => name),
          { severity: near ? undefined : "warning" },
        )
      : []
  }
const ofNotices = { area: "notice", mendedAt: "notices", severity: "blocksGate" } as const

export const noticeChecks = detailChecks<Part>("notices", ["plan", "event", "now", "notices"], {
  notice_late: {
    ...ofNotices,
    source: "handbook 21",
    find({ plan, event: { zone, settings }, now, notices: { firstSentAt } }) {
      const [first] = scheduledOf(plan.meetings)
      const days = settings.limits.noticeDays
      const day = (minutes: number) => dayOf(fromMinutes(minutes), zone)
      if (!first || days === 0 || !askedLate(day(firstSentAt ?? now), day(first.from), days)) return []
      return [
        {
          values: { days, by: { day: first.from - days * DAY }, sent: String(firstSentAt !== null) },
          severity: firstSentAt === null ? undefined : "warning",
        },
      ]
    },
  },
  receipts_open: { ...ofNotices, source: "handbook 22, 30", find: people("unanswered", { earlier: false }) },
  never_notified: { ...ofNotices, source: "handbook 23", find: people("never") },
  change_unseen: { ...ofNotices, source: "handbook 25", find: people("unseen") },
  receipt_outdated: { ...ofNotices, severity: "warning", source: "handbook 26", find: people("outdated") },
  substitute_undecided: { ...ofNotices, area: "people", source: "handbook 27", find: people("substituteOpen") },
  leave_undecided: { ...ofNotices, area: "people", source: "handbook 28", find: people("leaveOpen") },
  refusal_untold: { ...ofNotices, source: "handbook 29", find: people("refusalUntold") },
})

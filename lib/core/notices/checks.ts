import {
  type DetailHit,
  detailChecks,
  type EventPart,
  hitForAll,
  type NowPart,
} from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { beginningWithin, scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import { lastDayOfNotice } from "@/lib/core/office/rules/deadline"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { judgeLeave } from "@/lib/core/presence/rules/leave-rules"
import { scopeOf } from "@/lib/core/presence/rules/scope"
import { DAY } from "@/lib/kernel/day-minutes"
import { dateOrNull, fromMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"

/** A request for leave that is open or approved. Instants are ISO 8601. */
type AskedLeave = Readonly<
  Record<"participationId" | "saidAt" | "reason", string> & Record<"meetingId" | "from" | "to", string | null>
>
export type NoticeList =
  | "never"
  | "unanswered"
  | "unseen"
  | "outdated"
  | "leaveOpen"
  | "substituteOpen"
  | "refusalUntold"
/** Where an event's notices stand. Lists hold participation ids; `firstSentAt` is in minutes since the epoch. */
export type NoticeFacts = { readonly firstSentAt: number | null; readonly leaves: readonly AskedLeave[] } & Readonly<
  Record<NoticeList, readonly string[]>
>
type Part = PlanPart & EventPart & NowPart & { readonly notices: NoticeFacts }

/** One case for all the people of a list, leaders first. It is red from the day before a meeting, and ends with the last one. */
const people =
  (list: NoticeList, { earlier = true } = {}) =>
  ({ plan, event, now, notices }: Part): DetailHit[] => {
    if (notices[list].length === 0 || scheduledOf(plan.meetings).every(({ from }) => from <= now)) return []
    const near = beginningWithin(1, plan.meetings, now, event.zone).length > 0
    const ids = new Set(notices[list])
    const found = stillListed(plan.participants)
      .filter(({ id }) => ids.has(id))
      .sort((a, b) => (a.rank ?? 1e6) - (b.rank ?? 1e6))
    return near || earlier
      ? hitForAll(
          found.map(({ name }) => name),
          { severity: near ? undefined : "warning" },
        )
      : []
  }

/** Those whose leave was asked for late, and those who gave none of the listed reasons. Reasons stay out of findings. */
function irregularLeaves({ plan, event, notices }: Part): DetailHit[] {
  const starts = new Map(scheduledOf(plan.meetings).map(({ id, from }) => [id, fromMinutes(from)]))
  const judged = notices.leaves.map(({ participationId, meetingId, from, to, saidAt, reason }) => {
    const scope = scopeOf({ meetingId, from: dateOrNull(from), to: dateOrNull(to) })
    const request = { scope, meetingStart: starts.get(meetingId ?? "") ?? null, saidAt: new Date(saidAt), reason }
    return { participationId, ...judgeLeave(request, [], event) }
  })
  return (["late", "unlisted"] as const).flatMap((fault) => {
    const ids = new Set(judged.flatMap((leave) => (leave[fault] ? leave.participationId : [])))
    return hitForAll(
      [...ids].flatMap((id) => listedAs(plan.participants, id)?.name ?? []),
      { values: { fault, days: event.settings.attendance.leaveDays } },
    )
  })
}

const ofNotices = { area: "notice", mendedAt: "notices", severity: "blocksGate" } as const

export const noticeChecks = detailChecks<Part>("notices", ["plan", "event", "now", "notices"], {
  notice_late: {
    ...ofNotices,
    find({ plan, event: { zone, settings }, now, notices: { firstSentAt } }) {
      const [first] = scheduledOf(plan.meetings)
      const { noticeDays, noticeMonths } = settings.limits
      const day = (minutes: number) => dayOf(fromMinutes(minutes), zone)
      if (!first) return []
      const lastDay = lastDayOfNotice(day(first.from), noticeDays, noticeMonths)
      const days = (Date.parse(day(first.from)) - Date.parse(lastDay)) / 86_400_000
      if (days === 0 || day(firstSentAt ?? now) <= lastDay) return []
      return [
        {
          values: { days, by: { day: first.from - days * DAY }, sent: String(firstSentAt !== null) },
          severity: firstSentAt === null ? undefined : "warning",
        },
      ]
    },
  },
  receipts_open: { ...ofNotices, find: people("unanswered", { earlier: false }) },
  never_notified: { ...ofNotices, find: people("never") },
  change_unseen: { ...ofNotices, find: people("unseen") },
  receipt_outdated: { ...ofNotices, severity: "warning", find: people("outdated") },
  substitute_undecided: { ...ofNotices, area: "people", find: people("substituteOpen") },
  leave_undecided: { ...ofNotices, area: "people", find: people("leaveOpen") },
  leave_against_rules: {
    ...ofNotices,
    severity: "warning",
    area: "people",
    find: irregularLeaves,
  },
  refusal_untold: { ...ofNotices, find: people("refusalUntold") },
})

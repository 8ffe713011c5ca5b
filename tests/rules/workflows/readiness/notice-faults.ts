import { draftedLetter } from "@/lib/session/letters/rules/draft"
import type { LetterFacts } from "@/lib/session/letters/schema"
import { letterContent } from "@/lib/session/letters/schema"
import { unitReply } from "@/lib/session/unit-receipts/schema"
import { cleanEvent, NINE, type Open } from "./clean-event"

/** The clean event with a letter for each of six meetings, and a liaison and a reply for each delegation. */
export function cleanNotices() {
  const event = cleanEvent()
  const letters: Open<LetterFacts>[] = event.stages.map(({ meetingId }) => ({
    ...letterContent.parse(draftedLetter("meeting", meetingId, event)),
    id: meetingId,
    signed: false,
    files: 0,
    sentAt: null,
    dueAt: NINE,
  }))
  const members = event.plan.participants.slice(0, 12).map((one) => ({
    ...one,
    units: [one.groupName],
    standing: "attends" as const,
    presenceId: "said",
    disputed: false,
    reply: { ...unitReply.parse({ answer: "ATTEND" }), authorName: "陆翔", adopted: true, presenceId: "said" },
  }))
  const callsDue: string[] = []
  return {
    ...event,
    letters,
    units: { members, callsDue, withLiaison: members.slice(0, 4).map(({ groupName }) => groupName) },
  }
}

const change = <T extends object>(all: readonly T[], n: number, patch: Partial<T>) =>
  Object.assign(all[n % all.length] ?? {}, patch)

export const NOTICE_FAULTS: Record<string, (event: ReturnType<typeof cleanNotices>, n: number) => unknown> = {
  unit_without_liaison: ({ units }, n) => units.withLiaison.splice(n % 4, 1),
  unit_reply_short: ({ notices }, n) => notices.unanswered.push(`d${20 + n}`),
  answers_disagree: ({ units }, n) => change(units.members, n, { disputed: true }),
  reply_not_adopted: ({ units }, n) =>
    change(
      units.members.map(({ reply }) => reply),
      n,
      { adopted: false },
    ),
  calls_due: ({ units }) => units.callsDue.push("会议通知"),
  letter_behind_plan: ({ plan }, n) =>
    change(plan.meetings, n % 6, n < 6 ? { roomId: "小会议室" } : { from: NINE - 15 }),
  letter_differs: ({ letters }, n) =>
    change(letters, n, n < 6 ? { place: "小会议室。" } : { time: "1月13日（星期五）。" }),
  letter_late: ({ letters, now }, n) => change(letters, n, { dueAt: now - 1, sentAt: n < 6 ? null : now }),
  letter_annex_missing: ({ letters }, n) => change(letters, n, { requirements: "名单见附件2。" }),
}

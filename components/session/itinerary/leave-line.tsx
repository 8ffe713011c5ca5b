import { Fold, Send } from "@/components/ui/link-fields"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { Asked } from "@/lib/core/presence/queries/asked"
import { isOpen, receiptStateOf } from "@/lib/core/presence/rules/answer"
import { leaveWords, sinceWords } from "@/lib/core/presence/rules/leave-words"
import { partOf } from "@/lib/core/presence/rules/scope"
import type { OwnPart } from "@/lib/session/itineraries/queries/own"
import type { OwnWords } from "./own-words"
import { PostForm } from "./post-form"
import { StandingBadge } from "./receipt-forms"

type Props = { words: OwnWords; link: string; leave: Asked; what: string }

/** What a request is for, where it stands apart from its meeting or day. */
export function askedFor(
  { t, notices, locale }: OwnWords,
  { scope, beginsAt }: Asked,
  { event, entries }: OwnPart,
): string {
  const part = partOf(scope)
  const title = entries.find(({ meetingId }) => meetingId === scope.meetingId)?.title ?? ""
  return part
    ? leaveWords(part, title, notices, event.zone, locale)
    : (sinceWords(beginsAt, notices, event.zone, locale) ?? t(isSmallMeeting(event) ? "leave.meeting" : "leave.event"))
}

/** A request for leave beside what it is for: how it stands, why it was refused, and taking it back. */
export function LeaveLine({ words, link, leave, what }: Props) {
  const { t } = words
  const standing = receiptStateOf(leave)
  if (leave.waitingSince)
    return (
      <StandingBadge words={words} standing={standing}>
        {t("leave.onWaitingList")}
      </StandingBadge>
    )
  return (
    <div className="mt-[0.3em] flex flex-wrap items-center gap-x-3 gap-y-1 text-[0.9em]">
      {what === "" ? null : <span>{what}</span>}
      <StandingBadge words={words} standing={standing}>
        {leave.answer === "LEAVE" ? t(`leave.decision.${leave.decision}`) : undefined}
      </StandingBadge>
      {leave.decisionNote === "" ? null : <span>{t("decisionNote", { note: leave.decisionNote })}</span>}
      {isOpen(standing) ? null : (
        <PostForm link={link} name="withdraw-leave" fields={{ presenceId: leave.id }} className="no-print">
          {leave.decision === "APPROVED" && leave.beginsAt ? (
            <Fold title={t("leave.return")}>
              <p className="m-0 mb-2">{t("leave.returnLead")}</p>
              <Send>{t("leave.confirmReturn")}</Send>
            </Fold>
          ) : (
            <button type="submit" className="min-h-7 border-0 bg-transparent px-1 text-blue underline">
              {t(leave.decision === "APPROVED" ? "leave.comeAfterAll" : "leave.withdraw")}
            </button>
          )}
        </PostForm>
      )}
    </div>
  )
}

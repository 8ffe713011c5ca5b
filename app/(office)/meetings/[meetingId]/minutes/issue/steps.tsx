import { useTranslations } from "next-intl"
import { PaperGaps } from "@/components/session/documents/paper-gaps"
import { SubmitToSign } from "@/components/session/documents/submit-to-sign"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { TextAreaField, TextField } from "@/components/ui/field"
import { mayCheckVersion } from "@/lib/core/events/policy"
import type { CheckerChoice } from "@/lib/core/events/schema/checker"
import { maySendNotices } from "@/lib/core/notices/policy"
import { mayWriteMinutes } from "@/lib/follow-up/minutes/policy"
import type { MinutesPageData } from "@/lib/follow-up/minutes/queries/minutes"
import { LONGEST, minutesPath } from "@/lib/follow-up/minutes/schema/minutes"
import { decisionsToHandOver } from "@/lib/follow-up/minutes/store/decisions"
import { readersOf } from "@/lib/follow-up/minutes/store/issue"
import type { UserActor } from "@/lib/kernel/actor"
import type { PaperGap } from "@/lib/kernel/official/gaps"
import { CorrectButton } from "../_components/correct-button"
import { issueMinutesAction, signMinutesAction, stepMinutesAction } from "../actions"

type Props = {
  actor: UserActor
  pageData: MinutesPageData
  isComplete: boolean
  gaps: Record<"toSign" | "toSend", readonly PaperGap[]>
  signers: readonly CheckerChoice[]
}

function SignCorrection({ seen, gaps }: { seen: { meetingId: string; revision: number }; gaps: readonly PaperGap[] }) {
  const label = useTranslations("minutes")("correction.sign")
  return gaps.length === 0 ? (
    <ActionButton tone="primary" label={label} action={signMinutesAction} input={seen} />
  ) : (
    <FormDialog tone="primary" label={label} submit={label} action={signMinutesAction} fixed={seen}>
      <PaperGaps gaps={gaps} signing />
    </FormDialog>
  )
}

/** What this user can do next with the minutes, and the ways back. */
export function Steps({ actor, pageData, isComplete, gaps, signers }: Props) {
  const t = useTranslations("minutes")
  const letters = useTranslations("letters")
  const { row, stage, membership, meeting, event, written, isStale, issued, correction } = pageData
  if (!row) return null
  const meetingId = meeting.id
  const seen = { meetingId, revision: row.revision }
  const mayWrite = mayWriteMinutes(actor, membership)
  // A correction is signed once it has its reason.
  const isExplained = !issued || (correction !== undefined && stage !== "draft") || stage === "signed"
  const maySign = mayCheckVersion(actor, membership, row.authorIds) && stage !== "issued" && isExplained
  const decisions = decisionsToHandOver(written).length
  const asking = (step: "reopen" | "dropCorrection" | "remove") => (
    <FormDialog
      label={t(`steps.${step}`)}
      lead={t(`steps.${step}Lead`)}
      submit={t(`steps.${step}`)}
      action={stepMinutesAction}
      fixed={{ meetingId, step }}
    />
  )
  return (
    <div className="flex flex-wrap gap-2">
      {maySign && isComplete && issued && (stage !== "signed" || isStale) ? (
        <SignCorrection seen={seen} gaps={gaps.toSign} />
      ) : null}
      {maySign && isComplete && !issued && (stage !== "signed" || isStale) ? (
        <FormDialog
          tone="primary"
          label={letters("sign")}
          lead={letters("signLead")}
          submit={letters("sign")}
          action={signMinutesAction}
          fixed={seen}
        >
          <TextField name="serial" label={letters("serial")} type="number" min={1} max={99_999} />
          <PaperGaps gaps={gaps.toSign} signing />
        </FormDialog>
      ) : null}
      {mayWrite && !maySign && isComplete && stage === "draft" ? (
        <SubmitToSign signers={signers} action={stepMinutesAction} fixed={{ meetingId, step: "submit" }}>
          {issued ? (
            <TextField
              name="reason"
              label={t("correction.reason")}
              defaultValue={correction?.reason}
              maxLength={LONGEST.item}
              required
            />
          ) : null}
        </SubmitToSign>
      ) : null}
      {stage === "signed" && !isStale && isComplete && maySendNotices(actor, membership) ? (
        <FormDialog
          tone="primary"
          label={letters("send")}
          lead={t("steps.sendLead", { count: readersOf(pageData).length, decisions })}
          submit={letters("send")}
          action={issueMinutesAction}
          fixed={seen}
        >
          <PaperGaps gaps={gaps.toSend} signing />
        </FormDialog>
      ) : null}
      {maySign && stage !== "draft" ? (
        <FormDialog
          label={t("steps.return")}
          submit={t("steps.return")}
          action={stepMinutesAction}
          fixed={{ meetingId, step: "return" }}
        >
          <TextAreaField name="note" label={t("steps.note")} maxLength={500} required />
        </FormDialog>
      ) : null}
      {row.letter?.noticeId ? (
        <LinkButton href={`/events/${event.id}/notices?notice=${row.letter.noticeId}`}>
          {t("steps.receipts")}
        </LinkButton>
      ) : null}
      {mayWrite && (stage === "submitted" || stage === "signed") ? asking("reopen") : null}
      {mayWrite && stage === "issued" ? (
        <CorrectButton label={t("steps.correct")} meetingId={meetingId} path={minutesPath(meetingId)} />
      ) : null}
      {mayWrite && stage === "draft" ? asking(row.correctsId ? "dropCorrection" : "remove") : null}
    </div>
  )
}

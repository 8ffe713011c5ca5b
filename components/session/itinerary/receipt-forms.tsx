import type { ComponentProps, ReactNode } from "react"
import { Badge, type Tone } from "@/components/ui/badge"
import { Fold, Line, Send } from "@/components/ui/link-fields"
import type { InboxItem } from "@/lib/core/notices/queries/inbox"
import { isOpen, type Standing } from "@/lib/core/presence/rules/answer"
import { dayLabel, timeOf } from "@/lib/kernel/zoned"
import { LeaveForm } from "./leave-form"
import type { OwnWords } from "./own-words"
import { PostForm } from "./post-form"

const TONES: Record<Standing, Tone> = {
  unanswered: "amber",
  refused: "seal",
  attends: "pine",
  onLeave: "blue",
  substituted: "blue",
  asksLeave: "amber",
  asksSubstitute: "amber",
}

type BadgeProps = { words: OwnWords; standing: Standing; children?: string }

export function StandingBadge({ words: { t }, standing, children }: BadgeProps) {
  return (
    <Badge tone={TONES[standing]} mark className="text-[0.85em]!">
      {children ?? t(`standing.${standing}`)}
    </Badge>
  )
}

type Props = {
  words: OwnWords
  link: string
  version: number
  /** Whether they may send somebody else. */
  represented: boolean
  item: InboxItem
  zone: string
  /** Only for the plan: leave can be asked for a part of it. */
  parts?: Pick<ComponentProps<typeof LeaveForm>, "days" | "chosen" | "rules">
  /** Shown in the place of the answer's own standing. */
  standing?: ReactNode
}

/** The forms for answering: plain forms that work without scripts, collapsed after an answer. */
export function ReceiptForms(props: Props) {
  const { t, locale } = props.words
  const { item, zone, parts, standing } = props
  const by = item.answerBy && `${dayLabel(item.answerBy, zone, locale)} ${timeOf(item.answerBy, zone)}`
  const forms = <Answers {...props} />
  const badge = standing ? null : <StandingBadge words={props.words} standing={item.standing} />
  return (
    <div className="no-print border-line-2 border-t px-4 py-[0.8em]" id="receipt">
      {standing ? <div className="mb-2">{standing}</div> : null}
      {item.decisionNote === "" || standing ? null : (
        <p className="mt-0 mb-2 text-[0.9em]">{t("decisionNote", { note: item.decisionNote })}</p>
      )}
      {isOpen(item.standing) ? (
        <>
          <p className="mt-0 mb-2 flex flex-wrap items-center justify-between gap-x-3 font-medium">
            {by ? t("receipt.askBy", { time: by }) : t("receipt.ask")} {badge}
          </p>
          {forms}
        </>
      ) : (
        <details open={parts?.chosen !== undefined}>
          <summary className="min-h-7">
            {badge} <span className="text-[0.9em] text-blue">{t("receipt.change")}</span>
          </summary>
          <div className="mt-2">{forms}</div>
        </details>
      )}
    </div>
  )
}

function Answers(props: Props) {
  const { words, link, version, item, parts } = props
  const { t } = words
  return (
    <div className="flex flex-col gap-2">
      <AnswerForm {...props} given="ATTEND">
        <button
          type="submit"
          className="min-h-11 w-full rounded-md border border-pine bg-pine px-4 font-semibold text-white"
        >
          {t("receipt.attend")}
        </button>
      </AnswerForm>
      <Fold title={t("receipt.leave")} open={parts?.chosen !== undefined} id="leave">
        {parts ? (
          <LeaveForm {...{ words, link, version }} {...parts} zone={props.zone} />
        ) : (
          <AnswerForm {...props} given="LEAVE">
            <Line name="reason" label={t("receipt.reason")} value={item.reason} required max={500} />
            <Send>{t("receipt.send")}</Send>
          </AnswerForm>
        )}
      </Fold>
      {props.represented ? (
        <Fold title={t("receipt.substitute")}>
          <AnswerForm {...props} given="SUBSTITUTE">
            <Line
              name="substituteName"
              label={t("receipt.substituteName")}
              value={item.substituteName}
              required
              max={50}
            />
            <Line
              name="substitutePost"
              label={t("receipt.substitutePost")}
              value={item.substitutePost}
              required
              max={100}
            />
            <Line name="substitutePhone" label={t("receipt.substitutePhone")} value={item.substitutePhone} max={40} />
            <Line name="reason" label={t("receipt.substituteReason")} value={item.reason} max={500} />
            <Send>{t("receipt.send")}</Send>
          </AnswerForm>
        </Fold>
      ) : null}
      <p className="m-0 text-[0.85em] text-ink-2">
        {t(props.represented ? "receipt.needsApproval" : "receipt.leaveNeedsApproval")}
      </p>
    </div>
  )
}

function AnswerForm({ link, version, item, given, children }: Props & { given: string; children: ReactNode }) {
  const fields = { version, recipientId: item.recipientId, answer: given }
  return (
    <PostForm link={link} name="answer" fields={fields}>
      {children}
    </PostForm>
  )
}

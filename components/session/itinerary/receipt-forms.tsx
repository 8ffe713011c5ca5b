import { Badge, type Tone } from "@/components/ui/badge"
import type { InboxItem } from "@/lib/core/notices/queries/inbox"
import { isOpen, type Standing } from "@/lib/core/presence/rules/answer"
import { dayAndTime } from "@/lib/kernel/zoned"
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

/** `leave`: what the page for leave is asked to choose at first. `offersSeries`: one yes can cover all dates to come. */
type AnswerProps = { words: OwnWords; link: string; version: number; leave: string; offersSeries?: boolean }

/** The two answers to a notice. Coming is said with one press; leave has its own page. */
export function AnswerButtons({
  words: { t },
  link,
  version,
  recipientId,
  leave,
  offersAttend = true,
  offersSeries = false,
}: AnswerProps & { recipientId: string; offersAttend?: boolean }) {
  return (
    <div className="flex flex-wrap gap-2">
      {offersAttend ? (
        <PostForm link={link} name="answer" fields={{ version, recipientId, answer: "ATTEND" }}>
          <button type="submit" className="link-button link-main">
            {t("receipt.attend")}
          </button>
        </PostForm>
      ) : null}
      {offersAttend && offersSeries ? (
        <PostForm link={link} name="answer" fields={{ version, recipientId, answer: "ATTEND", series: "all" }}>
          <button type="submit" className="link-button">
            {t("receipt.attendAll")}
          </button>
        </PostForm>
      ) : null}
      <a href={`/p/${link}?leave=${encodeURIComponent(leave)}`} className="link-button">
        {t("receipt.leave")}
      </a>
    </div>
  )
}

/** How the answer to a notice stands, and giving or changing it. */
export function ReceiptForms({ item, zone, ...props }: AnswerProps & { item: InboxItem; zone: string }) {
  const { t, locale } = props.words
  const by = item.answerBy && dayAndTime(item.answerBy, zone, locale)
  const question = by ? t("receipt.askBy", { time: by }) : t("receipt.ask")
  // Attending would cancel the substitute in one press, whereas `LeaveLine` asks first. An answer to a notice alone has no such line.
  const offersAttend = item.standing !== "substituted" || item.asksAbout === "NOTICE"
  return (
    <div className="no-print rounded-lg border border-line bg-white px-4 py-[0.8em]">
      <p className="mt-0 mb-2 flex flex-wrap items-center justify-between gap-x-3">
        {isOpen(item.standing) ? question : t("receipt.change")}
        <StandingBadge words={props.words} standing={item.standing} />
      </p>
      {item.decisionNote === "" ? null : <p className="mt-0 mb-2">{t("decisionNote", { note: item.decisionNote })}</p>}
      <AnswerButtons {...props} recipientId={item.recipientId} offersAttend={offersAttend} />
    </div>
  )
}

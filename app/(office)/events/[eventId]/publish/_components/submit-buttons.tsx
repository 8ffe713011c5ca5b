"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { SendToCheckDialog } from "@/components/session/itinerary/send-to-check-dialog"
import { WordsDialog } from "@/components/session/itinerary/words-dialog"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import type { CheckerChoice } from "@/lib/core/events/schema/checker"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Reviewed } from "@/lib/workflows/review/schema"
import { proposeAction, publishDraftAction } from "../actions"

/** How the version goes out: at once, or through one of these checkers. `mayGoAhead`: it may also be checked afterwards. */
export type Route = {
  readonly isDirect: boolean
  readonly mayGoAhead: boolean
  readonly checkers: readonly CheckerChoice[]
}

type Props = Route & {
  draft: { eventId: string; draftRevision: number; number: number; answerBy: Date | null }
  /** Null while there is no current preview that can be published. */
  review: Reviewed | null
  /** The page of the late change for which the user has come. */
  next?: string
  people: number
  /** How many of them a channel reaches. Mail that is queued without a mail server reaches nobody. */
  reached: number
  /** The plan has changed since the preview. */
  onOutdated: () => void
}

export function SubmitButtons({
  draft,
  review,
  next,
  people,
  reached,
  isDirect,
  mayGoAhead,
  checkers,
  onOutdated,
}: Props): ReactElement {
  const t = useTranslations("publishing")
  const own = useTranslations("review")
  const ahead = useTranslations("lateChange.ahead")
  const [dialog, setDialog] = useState<"propose" | "ahead" | null>(null)
  const close = (): void => setDialog(null)
  const router = useRouter()
  const propose = useAction(proposeAction, {
    done: t("proposed"),
    onDone: () => {
      close()
      // An address that names a change would go on showing the draft, and not the submitted version.
      router.replace(next ?? `/events/${draft.eventId}/publish`)
    },
  })
  const publish = useAction(publishDraftAction, {
    // The version counts attendees only. The button has also counted the staff who hear of it.
    done: ({ number, affected }) => t("published", { number, affected: Math.max(affected, people), mails: reached }),
    onDone: () => (next ? router.replace(next) : close()),
  })
  const afterwards = (outcome: Outcome<unknown> | null): void => {
    if (outcome?.ok !== false) return
    close()
    onOutdated()
  }
  const publishNow = (reason?: string): void => {
    if (review) void publish.run({ ...draft, review, ahead: reason }).then(afterwards)
  }
  // A late change is in a hurry, so it goes to the event's checkers without a note.
  const submit = (): void => {
    if (!review || !next || !checkers.some(({ isMember }) => isMember)) setDialog("propose")
    else void propose.run({ eventId: draft.eventId, review, note: "" }).then(afterwards)
  }
  if (isDirect)
    return (
      <>
        {/* A colleague's edit can stop the publication. A toast alone is missed, and the organiser leaves. */}
        {publish.refusal ? <span className="self-center text-seal text-sm">● {own("notPublished")}</span> : null}
        <Button tone="primary" busy={publish.busy} disabled={!review} onClick={() => publishNow()}>
          {review ? own("publish", { count: people }) : t("direct.publish")}
        </Button>
      </>
    )
  return (
    <>
      {mayGoAhead ? (
        <Button disabled={!review} onClick={() => setDialog("ahead")}>
          {ahead("button")}
        </Button>
      ) : null}
      <Button tone="primary" disabled={!review} busy={propose.busy} onClick={submit}>
        {t("propose")}
      </Button>
      {review && dialog === "propose" ? (
        <SendToCheckDialog
          title={t("proposeTitle")}
          lead={t("proposeLead")}
          label={t("note")}
          confirm={t("propose")}
          busy={propose.busy}
          checkers={checkers}
          onClose={close}
          onConfirm={(sent) => void propose.run({ eventId: draft.eventId, review, ...sent }).then(afterwards)}
        />
      ) : null}
      {dialog === "ahead" ? (
        <WordsDialog
          title={ahead("title")}
          lead={ahead("lead")}
          label={ahead("reason")}
          confirm={ahead("confirm")}
          busy={publish.busy}
          least={2}
          onClose={close}
          onConfirm={publishNow}
        />
      ) : null}
    </>
  )
}

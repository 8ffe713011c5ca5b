"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, type ReactNode, useState } from "react"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import { ZonedDayAndTimeField } from "@/components/ui/zoned-time-field"
import { instantOfField } from "@/lib/kernel/zoned"
import type { PublishDraftInput } from "@/lib/session/itineraries/schema"
import { publishDraftAction } from "./actions"

type Props = { draft: Omit<PublishDraftInput, "answerBy">; zone: string; isBlocked: boolean; children: ReactNode }

/** The optional RSVP deadline, and the button that publishes. `children`: further buttons. */
export function PublishDraftForm({ draft, zone, isBlocked, children }: Props): ReactElement {
  const t = useTranslations("publishing")
  const [deadline, setDeadline] = useState("")
  const { run, busy } = useAction(publishDraftAction, {
    done: ({ number, affected, mails }) => t("published", { number, affected, mails }),
    onDone: () => setDeadline(""),
  })
  return (
    <>
      <div className="max-w-xs">
        <ZonedDayAndTimeField
          dateAlone="endOfDay"
          zone={zone}
          label={t("answerBy")}
          value={deadline}
          onChange={(value) => setDeadline(value)}
        />
      </div>
      <div className="flex flex-wrap gap-2">
        <Button
          tone="primary"
          busy={busy}
          disabled={isBlocked}
          onClick={() => run({ ...draft, answerBy: instantOfField(deadline, zone) })}
        >
          {t("direct.publish")}
        </Button>
        {children}
      </div>
    </>
  )
}

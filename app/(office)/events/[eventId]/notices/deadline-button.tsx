"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { useAction } from "@/components/ui/use-action"
import { ZonedDayAndTimeField } from "@/components/ui/zoned-time-field"
import { instantOfField } from "@/lib/kernel/zoned"
import { replyDeadlineAction } from "./actions"

/** `current`: the deadline as a date field holds it, or "". `count`: the people who have not replied. */
type Props = { eventId: string; noticeId: string | null; zone: string; current: string; count: number }

export function DeadlineButton({ eventId, noticeId, zone, current, count }: Props): ReactElement {
  const t = useTranslations("notices.deadline")
  const [typed, setTyped] = useState<string | null>(null)
  const close = (): void => setTyped(null)
  const { run, busy } = useAction(replyDeadlineAction, { done: (value) => t("saved", value), onDone: close })
  const save = (
    <Button
      tone="primary"
      busy={busy}
      onClick={() => run({ eventId, noticeId, answerBy: instantOfField(typed ?? "", zone) })}
    >
      {t("save")}
    </Button>
  )
  return (
    <>
      <Button size="sm" onClick={() => setTyped(current)}>
        {t("change")}
      </Button>
      {typed === null ? null : (
        <Dialog open onClose={close} title={t("change")} lead={t("lead", { count })} footer={save}>
          <ZonedDayAndTimeField
            dateAlone="endOfDay"
            zone={zone}
            label={t("label")}
            value={typed}
            onChange={(value) => setTyped(value)}
          />
        </Dialog>
      )}
    </>
  )
}

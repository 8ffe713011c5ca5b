"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { useAction } from "@/components/ui/use-action"
import { ZonedDayAndTimeField } from "@/components/ui/zoned-time-field"
import { instantOf } from "@/lib/kernel/zoned"
import type { PublishActions } from "./publish-types"

type Props = {
  versionId: string
  zone: string
  nextNumber: number
  affected: number
  actions: Pick<PublishActions, "publish">
  onClose: () => void
}

/** Converts the value of a datetime field ("2027-01-10T18:00") in the event's zone to a UTC instant. */
export const instantIn = (zone: string, typed: string): Date | null => {
  const [day = "", time = ""] = typed.split("T")
  return instantOf(day, time, zone)
}

/** Shows who will be notified before publishing, and asks for the deadline for answers. */
export function PublishDialog({ versionId, zone, nextNumber: number, affected, actions, onClose }: Props) {
  const t = useTranslations("publishing")
  const shell = useTranslations("shell")
  const [until, setUntil] = useState("")
  const publish = useAction(actions.publish, {
    done: (value) => t("published", { number: value.number, affected: value.affected, mails: value.mails }),
    onDone: onClose,
  })
  const footer = (
    <>
      <Button onClick={onClose}>{shell("cancel")}</Button>
      <Button
        tone="primary"
        busy={publish.busy}
        onClick={() => publish.run({ versionId, answerBy: instantIn(zone, until) })}
      >
        {t("publish", { number })}
      </Button>
    </>
  )
  return (
    <Dialog open onClose={onClose} title={t("publishTitle", { number })} footer={footer}>
      <p className="mt-0">
        {number === 1 ? t("publishFirst", { count: affected }) : t("publishChanged", { count: affected })}
      </p>
      <ZonedDayAndTimeField
        dateAlone="endOfDay"
        zone={zone}
        label={t("answerBy")}
        value={until}
        onChange={(value) => setUntil(value)}
      />
    </Dialog>
  )
}

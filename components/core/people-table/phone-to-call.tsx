"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button, buttonClass } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import type { Outcome } from "@/lib/kernel/outcome"

export type RevealAction = (input: { eventId: string; id: string }) => Promise<Outcome<{ phone: string }>>

/** Fetches somebody's phone number on request, which is recorded, and shows it as a link to call. */
export function PhoneToCall({
  reveal,
  name,
  masked,
  ...input
}: {
  reveal: RevealAction
  eventId: string
  id: string
  name: string
  /** The masked number, where a list shows it. It is then the button. */
  masked?: string
}) {
  const t = useTranslations("people.phone")
  const [phone, setPhone] = useState<string | null>(null)
  const { run, busy } = useAction(reveal, { onDone: (found) => setPhone(found.phone) })
  if (phone === null)
    return (
      <Button
        tone="quiet"
        size="sm"
        busy={busy}
        title={t("recorded")}
        aria-label={masked ? t("show", { name, phone: masked }) : `${t("fetch")} · ${name}`}
        onClick={() => run(input)}
      >
        {masked ?? t("fetch")}
      </Button>
    )
  return phone === "" ? (
    <span className="text-ink-2">{t("none")}</span>
  ) : (
    <a href={`tel:${phone}`} className={buttonClass("quiet", "sm")}>
      {phone}
    </a>
  )
}

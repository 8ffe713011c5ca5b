"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import type { z } from "zod"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import type { Outcome } from "@/lib/kernel/outcome"
import type { unwaiveInput, waiveInput } from "@/lib/schedule/conflicts/schema/waiver"
import { WaiveDialog } from "./waive-dialog"

export type WaiverActions = {
  readonly waive: (fields: z.input<typeof waiveInput>) => Promise<Outcome<unknown>>
  readonly unwaive: (fields: z.input<typeof unwaiveInput>) => Promise<Outcome<unknown>>
}

type Props = { eventId: string; findingKey: string; text: string; actions: WaiverActions }

/** 注明理由: waives a finding in the user's own name. `text`: the finding as a sentence. */
export function WaiveButton({ eventId, findingKey, text, actions }: Props) {
  const t = useTranslations("findings")
  const [open, setOpen] = useState(false)
  return (
    <>
      <Button size="sm" tone="quiet" onClick={() => setOpen(true)} aria-label={`${t("waiver.open")}: ${text}`}>
        {t("waiver.open")}
      </Button>
      {open ? (
        <WaiveDialog
          sentence={text}
          waive={(words) => actions.waive({ eventId, findingKey, ...words })}
          onClose={() => setOpen(false)}
        />
      ) : null}
    </>
  )
}

/** Revokes a waiver. */
export function UnwaiveButton({ eventId, findingKey, text, actions }: Props) {
  const t = useTranslations("findings")
  const { run, busy } = useAction(actions.unwaive, { done: t("waiver.revoked") })
  return (
    <Button
      size="sm"
      tone="quiet"
      busy={busy}
      onClick={() => run({ eventId, findingKey })}
      aria-label={`${t("waiver.revoke")}: ${text}`}
    >
      {t("waiver.revoke")}
    </Button>
  )
}

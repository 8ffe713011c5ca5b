"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { SelectField, TextAreaField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import { DayField } from "@/components/ui/when-field"
import type { Outcome } from "@/lib/kernel/outcome"
import type { WaiverWords } from "@/lib/schedule/conflicts/schema/waiver"

const ENDS = ["none", "day", "event"] as const
type End = (typeof ENDS)[number]

/** Waives a finding with a reason and an end. */
export function WaiveDialog({
  sentence,
  waive,
  onClose,
}: {
  /** The finding as a sentence. */
  sentence: string
  waive: (words: WaiverWords) => Promise<Outcome<unknown>>
  onClose: () => void
}) {
  const t = useTranslations("findings")
  const words = useRefusalWords()
  const [reason, setReason] = useState("")
  const [end, setEnd] = useState<End>("none")
  const [day, setDay] = useState("")
  const { run, busy, refusal } = useAction(waive, { done: t("waiver.done"), onDone: onClose, quiet: true })
  const until = end === "none" ? "" : end === "event" ? end : day
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("waiver.title")}
      lead={sentence}
      footer={
        <Button
          tone="primary"
          busy={busy}
          disabled={reason.trim().length < 2 || (end === "day" && day === "")}
          onClick={() => run({ reason, until })}
        >
          {t("waiver.save")}
        </Button>
      }
    >
      <div className="grid gap-3">
        {refusal ? <Callout tone="seal" title={words(refusal)} /> : null}
        <TextAreaField
          label={t("waiver.reason")}
          value={reason}
          maxLength={500}
          required
          onChange={(event) => setReason(event.target.value)}
        />
        <div className="grid gap-3 sm:grid-cols-2">
          <SelectField
            label={t("waiver.untilLabel")}
            value={end}
            onChange={(event) => setEnd(event.target.value as End)}
          >
            {ENDS.map((choice) => (
              <option key={choice} value={choice}>
                {t(`waiver.until.${choice}`)}
              </option>
            ))}
          </SelectField>
          {end === "day" ? (
            <DayField label={t("waiver.untilDay")} value={day} required onChange={(value) => setDay(value)} />
          ) : null}
        </div>
      </div>
    </Dialog>
  )
}

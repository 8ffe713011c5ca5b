"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { SelectField, TextAreaField } from "@/components/ui/field"
import type { CheckerChoice } from "@/lib/core/events/schema/checker"

type Props = {
  title: string
  lead: string
  /** Of the note. */
  label: string
  confirm: string
  checkers: readonly CheckerChoice[]
  busy: boolean
  onClose: () => void
  onConfirm: (sent: { note: string; checkerId: string }) => void
}

/** 送审: who checks, and a note for them. Only a member is chosen beforehand, because anybody else gains access by it. */
export function SendToCheckDialog({ title, lead, label, confirm, checkers, busy, onClose, onConfirm }: Props) {
  const t = useTranslations("events.checker")
  const shell = useTranslations("shell")
  const [note, setNote] = useState("")
  const [checkerId, setCheckerId] = useState(checkers.find(({ isMember }) => isMember)?.id ?? "")
  const [tried, setTried] = useState(false)
  const chosen = checkers.find(({ id }) => id === checkerId)
  const send = () => (chosen ? onConfirm({ note: note.trim(), checkerId }) : setTried(true))
  const footer = (
    <>
      <Button onClick={onClose}>{shell("cancel")}</Button>
      <Button tone="primary" busy={busy} disabled={checkers.length === 0} onClick={send}>
        {confirm}
      </Button>
    </>
  )
  return (
    <Dialog open onClose={onClose} title={title} lead={lead} footer={footer}>
      <div className="grid gap-3">
        <TextAreaField label={label} value={note} maxLength={500} onChange={(event) => setNote(event.target.value)} />
        <SelectField
          required
          label={t("label")}
          value={checkerId}
          onChange={(event) => setCheckerId(event.target.value)}
          hint={chosen && t(chosen.sees ? "sees" : "joins", { name: chosen.name })}
          error={checkers.length === 0 ? t("nobody") : tried && !chosen ? t("missing") : undefined}
        >
          <option value="">{t("choose")}</option>
          {checkers.map(({ id, name, role }) => (
            <option key={id} value={id}>
              {name} · {shell(`roles.${role}`)}
            </option>
          ))}
        </SelectField>
      </div>
    </Dialog>
  )
}

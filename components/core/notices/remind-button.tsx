"use client"

import { useLocale, useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { Button } from "@/components/ui/button"
import { CopyButton } from "@/components/ui/copy-button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField, TextField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import { groupReminderText, type ReminderPreview, reminderWords } from "@/lib/core/notices/rules/reminder"
import type { Locale } from "@/lib/kernel/locale"
import type { RemindAction } from "./types"

/** Among more names than these, the others are found by searching. */
const SHOWN = 60

type Props = {
  eventId: string
  noticeId: string | null
  preview: ReminderPreview
  maySend: boolean
  remind: RemindAction
}

/** Shows who owes a reply and what they will read. The reminder is sent to, or copied for, those who stay ticked. */
export function RemindButton({ eventId, noticeId, preview, maySend, remind }: Props): ReactElement {
  const t = useTranslations("notices")
  const locale = useLocale() as Locale
  const [open, setOpen] = useState(false)
  const [exceptIds, setExceptIds] = useState<readonly string[]>([])
  const [search, setSearch] = useState("")
  const found = preview.owing.filter(({ name }) => name.toLowerCase().includes(search.trim().toLowerCase()))
  const action = useAction(remind, { done: (value) => t("reminded", value), onDone: () => setOpen(false) })
  const except = new Set(exceptIds)
  const owing = preview.owing.filter(({ id }) => !except.has(id))
  const units = owing.filter(({ owedNames }) => owedNames > 0).length
  const people = owing.length - units
  const label = t(preview.owing.every(({ owedNames }) => owedNames > 0) ? "remindUnits" : "remind")
  const words = [
    ...(people > 0 ? [reminderWords(preview.title ?? preview.event, false, t)] : []),
    ...(units > 0 ? [reminderWords(preview.event, true, t)] : []),
  ]
  const unsent = new Set(preview.unsentIds)
  const unsentIds = preview.owing.map(({ id }) => id).filter((id) => unsent.has(id))
  const begin = (): void => {
    setExceptIds(unsentIds)
    setOpen(true)
  }
  const toggle = (id: string): void =>
    setExceptIds(exceptIds.includes(id) ? exceptIds.filter((other) => other !== id) : [...exceptIds, id])
  return (
    <>
      <Button size="sm" onClick={begin}>
        {label}
      </Button>
      {open ? (
        <Dialog open onClose={() => setOpen(false)} title={label} lead={t("reminder.lead")}>
          <div className="flex flex-col gap-3">
            {unsentIds.length > 0 ? (
              <p className="m-0 text-amber">{t("reminder.unsent", { count: unsentIds.length })}</p>
            ) : null}
            {preview.owing.length > SHOWN ? (
              <TextField
                type="search"
                label={t("reminder.find")}
                value={search}
                onChange={({ target }) => setSearch(target.value)}
              />
            ) : null}
            <div className="flex max-h-56 flex-wrap items-center gap-x-4 overflow-y-auto">
              {found
                .filter(({ id }, at) => at < SHOWN || (except.has(id) && !unsent.has(id)))
                .map(({ id, name }) => (
                  <CheckField key={id} label={name} checked={!exceptIds.includes(id)} onChange={() => toggle(id)} />
                ))}
              {found.length > SHOWN ? (
                <span className="text-ink-2 text-sm">{t("reminder.more", { count: found.length - SHOWN })}</span>
              ) : null}
            </div>
            {words.map(({ title, body }) => (
              <div key={title} className="rounded-md border border-line bg-paper-2 px-3 py-2">
                <strong>{title}</strong>
                <p className="m-0">{body}</p>
              </div>
            ))}
            <p className="m-0 text-sm text-ink-2">{t("reminder.note")}</p>
            {owing.length > 0 ? (
              <div className="flex flex-wrap gap-2">
                {maySend ? (
                  <Button
                    tone="primary"
                    busy={action.busy}
                    onClick={() => action.run({ eventId, noticeId, exceptIds: [...exceptIds] })}
                  >
                    {people > 0 && units > 0
                      ? t("reminder.mixedSend", { people, units })
                      : t(units > 0 ? "reminder.unitSend" : "reminder.send", { count: owing.length })}
                  </Button>
                ) : null}
                <CopyButton label={t("reminder.copy")} text={groupReminderText({ ...preview, owing }, t, locale)} />
              </div>
            ) : null}
          </div>
        </Dialog>
      ) : null}
    </>
  )
}

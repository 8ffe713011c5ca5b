"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { TextField } from "@/components/ui/field"
import { useToast } from "@/components/ui/toasts"
import { useAction } from "@/components/ui/use-action"
import { useList } from "@/components/ui/use-list"
import { DayField } from "@/components/ui/when-field"
import type { CopyPreview } from "@/lib/workflows/event-file/queries/parts"
import { partNames } from "@/lib/workflows/event-file/rules/part-names"
import { copyEventAction, previewCopyAction } from "./actions"

function WhatComesAlong({ preview }: { preview: CopyPreview }) {
  const t = useTranslations("eventFile")
  const list = useList()
  return (
    <>
      <dl className="m-0 grid grid-cols-[auto_1fr] gap-x-3 gap-y-2">
        <dt className="font-bold">{t("along")}</dt>
        <dd className="m-0">{list([t("settings"), ...partNames(preview.along, t)])}</dd>
        <dt className="font-bold">{t("behind")}</dt>
        <dd className="m-0">{list(partNames(preview.behind, t)) || "—"}</dd>
      </dl>
      {(["restored", "recast", "relocated"] as const)
        .filter((key) => preview[key].length > 0)
        .map((key) => (
          <p key={key} className="m-0">
            {t(key, { titles: list([...preview[key]]) })}
          </p>
        ))}
    </>
  )
}

/** Makes the next session from the plan of an event, after saying what comes along. */
export function CopyEvent({ event }: { event: { id: string; title: string } }) {
  const t = useTranslations("events")
  const list = useList()
  const tell = useToast()
  const router = useRouter()
  const [preview, setPreview] = useState<CopyPreview | null>(null)
  const { run, busy } = useAction(previewCopyAction, { onDone: setPreview, previews: true })
  return (
    <>
      <Button
        size="sm"
        busy={busy}
        aria-label={t("copy.label", { title: event.title })}
        onClick={() => run({ eventId: event.id })}
      >
        {t("copy.do")}
      </Button>
      {preview ? (
        <Dialog
          open
          onClose={() => setPreview(null)}
          title={t("copy.title")}
          lead={t("copy.lead", { title: event.title })}
        >
          <ActionForm
            action={copyEventAction}
            fixed={{ eventId: event.id }}
            submit={t("copy.make")}
            done={t("copy.done")}
            onDone={({ eventId, reseated }) => {
              if (reseated.length > 0) tell(t("file.reseated", { titles: list(reseated) }))
              router.push(`/events/${eventId}/readiness`)
            }}
          >
            <TextField name="title" label={t("field.title")} required maxLength={120} />
            <DayField
              name="startsOn"
              label={t("field.startsOn")}
              hint={t("copy.startsOnHint")}
              defaultValue={preview.startsOn}
              required
            />
            <WhatComesAlong preview={preview} />
          </ActionForm>
        </Dialog>
      ) : null}
    </>
  )
}

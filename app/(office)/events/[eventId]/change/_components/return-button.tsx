"use client"

import { useRouter } from "next/navigation"
import { useLocale, useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { ConsequenceList } from "@/components/ui/editing/question"
import { CheckField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import { textIn } from "@/lib/kernel/worded"
import type { ReturnPreview } from "@/lib/workflows/editing/store/preview-return"
import { previewReturnAction, recordReturnAction } from "../actions"

type Props = {
  eventId: string
  /** Of the leave. */
  id: string
  name: string
  /** The page that follows. */
  next?: string
  size?: "sm"
}

/** 销假: lists what the person gets back, of which the organiser can leave some with the stand-in. */
export function ReturnButton({ eventId, id, name, next, size }: Props): ReactElement {
  const t = useTranslations("lateChange.returns")
  const locale = useLocale()
  const router = useRouter()
  const [preview, setPreview] = useState<ReturnPreview | null>(null)
  const [keptIds, setKeptIds] = useState<string[]>([])
  const open = useAction(previewReturnAction, { previews: true, onDone: setPreview })
  const save = useAction(recordReturnAction, {
    done: t("done", { name }),
    onDone: () => (next ? router.push(next) : setPreview(null)),
  })
  const toggle = (own: string): void =>
    setKeptIds(keptIds.includes(own) ? keptIds.filter((other) => other !== own) : [...keptIds, own])
  return (
    <>
      <Button
        size={size}
        busy={open.busy}
        aria-label={`${t("button")} · ${name}`}
        onClick={() => open.run({ eventId, id })}
      >
        {t("button")}
      </Button>
      {preview ? (
        <Dialog
          open
          onClose={() => setPreview(null)}
          title={t("dialog", { name })}
          lead={t("lead")}
          footer={
            <Button tone="primary" busy={save.busy} onClick={() => save.run({ eventId, id, keptIds })}>
              {t("button")}
            </Button>
          }
        >
          {preview.roles.length > 0 ? (
            <fieldset className="m-0 mb-3 grid border-0 p-0">
              <legend className="p-0 font-semibold text-[16px]">{t("roles")}</legend>
              <p className="my-1 text-[14px] text-ink-2">{t("rolesHint")}</p>
              {preview.roles.map((role) => (
                <CheckField
                  key={role.id}
                  label={t("role", {
                    role: `${textIn(role.when, locale)} ${textIn(role.name, locale)}`.trim(),
                    standIn: role.standIn,
                  })}
                  checked={!keptIds.includes(role.id)}
                  onChange={() => toggle(role.id)}
                />
              ))}
            </fieldset>
          ) : null}
          {preview.consequences.length > 0 ? (
            <details open={preview.roles.length === 0}>
              <summary className="mb-1 min-h-7 cursor-pointer text-blue">{t("follows")}</summary>
              <ConsequenceList parts={preview.consequences} />
            </details>
          ) : null}
        </Dialog>
      ) : null}
    </>
  )
}

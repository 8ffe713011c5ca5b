"use client"

import { useTranslations } from "next-intl"
import { useId, useRef } from "react"
import { Button } from "@/components/ui/button"
import { inputClass } from "@/components/ui/field"
import { useToast } from "@/components/ui/toasts"

/** An address or a key to copy. `about` tells its button from others on the page. */
export function CopyField({ label, value, about }: { label: string; value: string; about?: string }) {
  const t = useTranslations("exchange.feeds")
  const tell = useToast()
  const id = useId()
  const field = useRef<HTMLInputElement>(null)
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(value)
      tell(t("copied"))
    } catch {
      // On plain http there is no clipboard access. Select the text, so that Ctrl+C copies it.
      field.current?.focus()
      field.current?.select()
      tell(t("selected"))
    }
  }
  return (
    <div className="flex min-w-0 flex-1 basis-64 items-end gap-2">
      <div className="min-w-0 flex-1">
        <label htmlFor={id} className="text-[14px] text-ink-2">
          {label}
        </label>
        <input
          id={id}
          ref={field}
          readOnly
          className={`${inputClass} font-mono text-[13px]`}
          value={value}
          onFocus={(event) => event.target.select()}
        />
      </div>
      <Button size="sm" aria-label={about && `${t("copy")} · ${about}`} onClick={copy}>
        {t("copy")}
      </Button>
    </div>
  )
}

"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { ConfirmDialog } from "@/components/ui/dialog"
import { useAction } from "@/components/ui/use-action"
import { useEndedReport } from "@/components/workflows/links/ended-links"
import { setDisabledAction } from "./actions"

type Props = { userId: string; name: string; onClose: () => void }

export function DisableDialog({ userId, name, onClose }: Props): ReactNode {
  const t = useTranslations("accounts")
  const links = useTranslations("links")
  const report = useEndedReport()
  const [choice, setChoice] = useState<"replace" | "keep">("replace")
  const disable = useAction(setDisabledAction, {
    done: t("did.disable"),
    onDone: (ended) => {
      onClose()
      if (ended && ended.count > 0) report(ended)
    },
  })
  return (
    <ConfirmDialog
      open
      onClose={onClose}
      onConfirm={() => disable.run({ userId, disabled: true, replacesLinks: choice === "replace" })}
      title={t("disable.title", { name })}
      confirm={t("do.disable")}
      busy={disable.busy}
      danger
    >
      <p className="m-0">{t("disable.lead")}</p>
      <fieldset className="m-0 mt-3 flex flex-col gap-2 border-0 p-0">
        <legend className="mb-1 p-0 font-semibold">{links("disable.question")}</legend>
        {(["replace", "keep"] as const).map((value) => (
          <label key={value} className="flex items-start gap-2">
            <input
              type="radio"
              name="links"
              checked={choice === value}
              onChange={() => setChoice(value)}
              className="mt-1 h-4 w-4 shrink-0 accent-seal"
            />
            <span>
              {links(`disable.${value}`)}
              <span className="block text-ink-2 text-sm">{links(`disable.${value}Hint`)}</span>
            </span>
          </label>
        ))}
      </fieldset>
    </ConfirmDialog>
  )
}

"use client"

import { useTranslations } from "next-intl"
import { Badge } from "@/components/ui/badge"
import { Button, buttonClass } from "@/components/ui/button"
import { TextAreaField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import type { Writer, WriterState } from "./writer"

type Props = { writer: Writer; state: WriterState; editable: boolean }

function Words({ writer, state: { unsaved, trouble, isKept }, editable }: Props) {
  const t = useTranslations("minutes")
  const words = useRefusalWords()
  const where = unsaved ? t(isKept ? "saving.kept" : "saving.notKept") : t("saving.nothingOpen")
  if (trouble === "offline")
    return (
      <Callout tone="amber" title={t("saving.offline")}>
        {where}
      </Callout>
    )
  if (trouble === "signedOut") {
    const signIn = (
      <a href="/sign-in" target="_blank" rel="noopener" className={buttonClass("plain", "sm")}>
        {t("saving.signIn")}
      </a>
    )
    return (
      <Callout tone="amber" title={t("saving.signedOut")} action={signIn}>
        {where}
      </Callout>
    )
  }
  if (trouble)
    return (
      <Callout tone="seal" title={words(trouble)}>
        {unsaved ? (
          <div className="flex flex-col gap-2">
            <TextAreaField label={t("saving.refused")} readOnly value={writer.unsavedTexts().join("\n")} />
            <div>
              <Button size="sm" onClick={() => confirm(t("saving.discardQuestion")) && writer.discard()}>
                {t("saving.discard")}
              </Button>
            </div>
          </div>
        ) : null}
      </Callout>
    )
  return editable ? (
    <Badge mark tone={unsaved ? "neutral" : "pine"}>
      {t(unsaved ? "saving.saving" : "saving.saved")}
    </Badge>
  ) : null
}

/** Whether all typing has reached the server. It floats in a corner, so that it is always in view and never moves the text. */
export function SaveState(props: Props) {
  return (
    <div data-save-state className="no-print fixed right-3 bottom-3 z-30 ml-3 max-w-md">
      <Words {...props} />
    </div>
  )
}

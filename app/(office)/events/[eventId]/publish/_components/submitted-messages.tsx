"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { MessagesPanel } from "./messages-panel"
import { NO_CHOICES, usePreview } from "./use-preview"

/** The messages of a version that is submitted already. */
export function SubmittedMessages({ eventId, versionId }: { eventId: string; versionId: string }): ReactElement {
  const t = useTranslations("review")
  const refusalWords = useRefusalWords()
  const [name, setName] = useState("")
  const { preview, refusal } = usePreview(
    { ...NO_CHOICES, eventId, name, answerBy: null, ofSubmitted: true },
    versionId,
  )
  const instead = refusal ? refusalWords(refusal) : t("working")
  return <MessagesPanel messages={preview?.messages ?? null} instead={instead} name={name} onName={setName} />
}

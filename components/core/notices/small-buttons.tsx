"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import type { RetryAction } from "./types"

/** Sends a failed mail again. `messageId` null: all of them. */
export function RetryButton({
  eventId,
  messageId,
  name,
  retry,
}: {
  eventId: string
  messageId: string | null
  name: string
  retry: RetryAction
}) {
  const t = useTranslations("notices")
  const action = useAction(retry, { done: ({ count }) => t("retried", { count }) })
  return (
    <Button
      size="sm"
      busy={action.busy}
      aria-label={messageId ? `${t("retry")}: ${name}` : undefined}
      onClick={() => action.run({ eventId, messageId })}
    >
      {t(messageId ? "retry" : "retryAll")}
    </Button>
  )
}

"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import { undoChangeAction } from "../actions"

/** Takes the whole change back. The store asks first, and the review then publishes the correction. */
export function UndoButton({ eventId, changeId }: { eventId: string; changeId: string }) {
  const t = useTranslations("lateChange")
  const router = useRouter()
  const action = useAction(undoChangeAction, {
    done: t("record.undoDone"),
    onDone: ({ needsReview }) => (needsReview ? router.push(`/events/${eventId}/publish?only=${changeId}`) : undefined),
  })
  return (
    <Button busy={action.busy} onClick={() => action.run({ eventId, changeId })}>
      {t("record.undo")}
    </Button>
  )
}

"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import type { UndoAction } from "./types"

/** Takes the whole change back. The store asks first, and says what that means and who is told. */
export function UndoButton({ eventId, changeId, undo }: { eventId: string; changeId: string; undo: UndoAction }) {
  const t = useTranslations("lateChange")
  const action = useAction(undo, { done: t("record.undoDone") })
  return (
    <Button busy={action.busy} onClick={() => action.run({ eventId, changeId })}>
      {t("record.undo")}
    </Button>
  )
}

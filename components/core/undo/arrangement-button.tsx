"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import type { Outcome } from "@/lib/kernel/outcome"

type UndoArrangement = (input: { eventId: string }) => Promise<Outcome<{ meetings: number }>>

/** Takes the last automatic arrangement back. */
export function ArrangementButton({ eventId, undo }: { eventId: string; undo: UndoArrangement }) {
  const t = useTranslations("arrangement.undo")
  const action = useAction(undo, { done: ({ meetings }) => t("done", { count: meetings }) })
  return (
    <Button size="sm" busy={action.busy} onClick={() => void action.run({ eventId })}>
      {t("do")}
    </Button>
  )
}

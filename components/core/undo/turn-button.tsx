"use client"

import { useTranslations } from "next-intl"
import { useToCall } from "@/components/core/notices/telling"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import type { TurnAction } from "./use-history"
import { useTurnRefusal } from "./use-turn-refusal"

/** Takes one change of the list back, or makes it again. `what`: what was changed. `label`: instead of the plain word. */
export function TurnButton({
  eventId,
  stepId,
  redo,
  what,
  label,
  turn,
}: {
  eventId: string
  stepId: string
  redo: boolean
  what: string
  label?: string
  turn: TurnAction
}) {
  const t = useTranslations("undo")
  const action = useAction(turn, { done: t(redo ? "redone" : "undone", { what }), quiet: true })
  const sayToCall = useToCall()
  const tellRefusal = useTurnRefusal()
  const press = async (anyway: boolean): Promise<void> => {
    const outcome = await action.run({ eventId, stepId, redo, anyway })
    if (outcome?.ok) sayToCall({ toCall: outcome.value.toCall ?? [] })
    else if (outcome && outcome.refusal.code !== "not_agreed") tellRefusal(outcome.refusal, () => void press(true))
  }
  return (
    <Button
      size="sm"
      busy={action.busy}
      aria-label={label ? `${label} ${what}` : t(redo ? "redoOne" : "undoOne", { what })}
      onClick={() => void press(false)}
    >
      {label ?? t(redo ? "redo" : "undo")}
    </Button>
  )
}

"use client"

import { wholeChange } from "@/components/seating/seat-editor/whole-change"
import { useToast } from "@/components/ui/toasts"
import { useAction } from "@/components/ui/use-action"
import type { Floor } from "./use-floor"
import { useFloorWords } from "./use-words"

/** Automatic seating, of those without a seat or of everybody anew. It says so when somebody is left over. */
export function useSeatRest(floor: Floor, anew: boolean): { busy: boolean; start: () => void } {
  const { t } = useFloorWords()
  const tell = useToast()
  const { run, busy } = useAction(floor.actions.seatRest, {
    onDone: ({ unseated }) => {
      if (unseated > 0) tell(t("seatRest.left", { unseated }), "refused")
      else tell(t("seatRest.done"))
      if (anew) floor.open(null)
    },
  })
  return { busy, start: () => wholeChange(floor.steps.expect)(() => run({ ...floor.target, anew })) }
}

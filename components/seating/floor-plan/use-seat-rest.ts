"use client"

import { useToast } from "@/components/ui/toasts"
import { useAction } from "@/components/ui/use-action"
import type { Floor } from "./use-floor"
import { useFloorWords } from "./use-words"
import { wholeChange } from "./whole-change"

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
  return { busy, start: () => wholeChange(floor)(() => run({ ...floor.target, anew })) }
}

"use client"

import { useLocale, useTranslations } from "next-intl"
import { useWarningTexts } from "@/components/cars/cars/use-warning-texts"
import { Button } from "@/components/ui/button"
import { useChosenRows } from "@/components/ui/list/tools"
import { useToast } from "@/components/ui/toasts"
import { useAction } from "@/components/ui/use-action"
import { useList } from "@/components/ui/use-list"
import { clauses } from "@/lib/kernel/listed"
import type { DAY_STEPS } from "@/lib/veterans/schema/round"
import { dispatchRoundAction, tickRoundStopsAction } from "../../actions"

/** Reports one step of the day for the rows that are chosen. */
export function TickChosen({ roundId, step }: { roundId: string; step: (typeof DAY_STEPS)[number] }) {
  const t = useTranslations("veterans")
  const list = useList()
  const tell = useToast()
  const { keys, clear } = useChosenRows()
  const { run, busy } = useAction(tickRoundStopsAction, {
    onDone: ({ count, skipped }) => {
      // Who was left out stays on the screen until it is closed.
      tell(
        t("way.ticked", { count, skipped: skipped.length, names: list(skipped) }),
        skipped.length > 0 ? "refused" : "done",
      )
      clear()
    },
  })
  return (
    <Button size="sm" busy={busy} onClick={() => run({ roundId, personIds: [...keys], step })}>
      {step === "visited" ? t("stop.markVisited", { checkUp: "true" }) : t(`way.${step}`)}
    </Button>
  )
}

/** Gives all open legs of a round their cars. */
export function DispatchButton({ roundId }: { roundId: string }) {
  const t = useTranslations("veterans")
  const locale = useLocale()
  const tell = useToast()
  const warningTexts = useWarningTexts()
  const { run, busy } = useAction(dispatchRoundAction, {
    onDone: ({ warnings }) => {
      if (warnings.length > 0) tell(clauses(warningTexts(warnings), locale), "refused")
    },
    done: ({ left, toCall }) => t("way.dispatched", { left, calls: toCall.length }),
  })
  return (
    <Button size="sm" tone="primary" busy={busy} onClick={() => run({ roundId })}>
      {t("way.dispatch")}
    </Button>
  )
}

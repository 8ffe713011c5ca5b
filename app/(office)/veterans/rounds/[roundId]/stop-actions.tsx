"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { Menu } from "@/components/ui/menu"
import { useToast } from "@/components/ui/toasts"
import { useAction } from "@/components/ui/use-action"
import { type Offer, offersOf } from "@/lib/veterans/rules/way"
import type { StopResult } from "@/lib/veterans/schema/phone"
import { changeRoundWayAction, markRoundStopAction } from "../../actions"
import { type Asking, StopDialog, type StopProps } from "./stop-dialogs"

type Entry = { label: string; onSelect: () => void }

/** The button for somebody's next step, and a menu of all else that can be reported or changed. */
export function StopActions(props: StopProps) {
  const {
    plan: { roundId, today, minute, checkUp },
    name,
    stop: { personId, day, result: was },
    way,
  } = props
  const t = useTranslations("veterans")
  const tell = useToast()
  const [asking, setAsking] = useState<Asking | null>(null)
  const marking = useAction(markRoundStopAction)
  const changing = useAction(changeRoundWayAction)
  const mark = (label: string, result: StopResult): Entry => ({
    label,
    onSelect: () => void marking.run({ roundId, personId, was, result }),
  })
  const ask = (label: string, dialog: Asking): Entry => ({ label, onSelect: () => setAsking(dialog) })
  const offered = ({ change, word, time, minutes }: Offer): Entry => ({
    label: t(`way.${word}`, { minutes }),
    onSelect: async () => {
      const outcome = await changing.run({ roundId, personId, day, change, time })
      if (outcome?.ok && change === "longer") tell(t("way.delayed", { name, time }))
    },
  })
  const offers = way ? offersOf({ way, result: was, day }, today, minute) : []
  const tick = offers.find(({ word }) => word === "fetched" || word === "home")
  const isOpen = was === "" || was === "notMet"
  const visited = mark(t("stop.markVisited", { checkUp: String(checkUp) }), "visited")
  const arrange = ask(t("stop.arrange"), "arrange")
  const next = tick ? offered(tick) : was === "" && day !== "" ? visited : isOpen ? arrange : null
  const entries = [
    isOpen && visited,
    ...offers.filter((offer) => offer !== tick).map(offered),
    offers.some(({ change }) => change === "longer") && ask(t("way.otherTime"), "backTime"),
    checkUp && was === "" && day === today && mark(t("way.notToday"), "notMet"),
    ask(t("stop.report"), "report"),
    was !== "" && mark(t("stop.takeBack"), ""),
    arrange,
    ask(t("wish.add"), "wish"),
  ].filter((entry): entry is Entry => entry !== false && entry !== next)
  return (
    <div className="flex gap-1 whitespace-nowrap">
      {next ? (
        <Button
          size="sm"
          busy={marking.busy || changing.busy}
          aria-label={`${next.label} · ${name}`}
          onClick={next.onSelect}
        >
          {next.label}
        </Button>
      ) : null}
      <Menu size="sm" label={t("stop.more")} ariaLabel={`${t("stop.more")} · ${name}`} entries={entries} />
      {asking ? <StopDialog {...props} asking={asking} onClose={() => setAsking(null)} /> : null}
    </div>
  )
}

"use client"

import { useLocale, useTranslations } from "next-intl"
import { useMemo } from "react"
import { Button } from "@/components/ui/button"
import type { Board } from "@/lib/cars/cars/queries/board"
import { planShown } from "@/lib/cars/cars/rules/moves"
import { isShuttled, waitingDraft } from "@/lib/cars/cars/rules/offers"
import { tripsAfter, tripsWith, withPut } from "@/lib/cars/cars/rules/rides"
import type { CarRequest } from "@/lib/cars/cars/schema/request"
import { type Draft, NO_CHANGE } from "@/lib/cars/cars/schema/trip"
import { yuanText } from "@/lib/kernel/money"
import { expectedCharge, kilometresFor } from "./prices"
import type { Desk } from "./use-desk"
import { useBoardWords } from "./use-words"

/** `shown`: the day with a change that is not yet confirmed, to which waiting is then added. */
type Props = { desk: Desk; request: CarRequest; shown?: Board }

/** For a far request whose car drives home in between: that beside a car that waits, each with its kilometres and price. */
export function WaitOffer({ desk, request, shown }: Props) {
  const t = useTranslations("cars")
  const locale = useLocale()
  const { tariffs, prices } = desk
  const board = shown ?? desk.board
  const { plan, day } = board
  const words = useBoardWords(board)
  const applies = isShuttled(plan, request)
  const waiting = useMemo(
    () => (applies ? waitingDraft(board, request.id, tariffs) : null),
    [applies, board, request.id, tariffs],
  )
  if (!applies) return null
  const figures = (draft: Draft) => {
    const trips = tripsAfter(plan, draft)
    const charge = expectedCharge(withPut(plan, draft), prices, day, trips, request.id)
    return {
      kilometres: kilometresFor(plan, trips, request.id),
      price: charge === null ? t("ways.noPrice") : t("ways.price", { yuan: yuanText(charge, locale) }),
    }
  }
  return (
    <div className="flex flex-col gap-1.5 rounded-md border border-line px-3 py-2">
      <p className="m-0">{t("waiting.shuttle", { who: words.who(request.id), ...figures(NO_CHANGE) })}</p>
      <p className="m-0">{waiting ? t("waiting.waits", figures(waiting)) : t("waiting.none")}</p>
      {waiting ? <p className="m-0 text-ink-2 text-sm">{t("request.waitingPaid")}</p> : null}
      {waiting ? (
        <Button onClick={() => (shown ? desk.takeAlso(waiting) : desk.propose("wayOut", waiting))}>
          {t("waiting.take")}
        </Button>
      ) : null}
    </div>
  )
}

/** The same for each request that a proposal gives a car. */
export function WaitOffers({ desk, draft }: { desk: Desk; draft: Draft }) {
  const { board } = desk
  const shown = useMemo(() => ({ ...board, plan: planShown(board.plan, draft) }), [board, draft])
  return shown.plan.requests
    .filter(({ id }) => tripsWith(draft.put, id).length > 0)
    .map((request) => <WaitOffer key={request.id} desk={desk} request={request} shown={shown} />)
}

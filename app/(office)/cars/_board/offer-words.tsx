"use client"

import { useLocale, useTranslations } from "next-intl"
import { useList } from "@/components/ui/use-list"
import { peopleTold } from "@/lib/cars/cars/rules/arrangements"
import { rideChanges } from "@/lib/cars/cars/rules/effects"
import { isFarReturn, type Offer } from "@/lib/cars/cars/rules/offers"
import { requestIn, rideOf, tripsWith, withPut } from "@/lib/cars/cars/rules/rides"
import type { CarPlan } from "@/lib/cars/cars/schema/trip"
import { clauses } from "@/lib/kernel/listed"
import { yuanText } from "@/lib/kernel/money"
import { expectedCharge, kilometresFor } from "./prices"
import type { Desk } from "./use-desk"
import { useBoardWords } from "./use-words"
import { DraftWarnings } from "./warnings"

export const NUMBERS = ["①", "②", "③", "④", "⑤", "⑥", "⑦", "⑧", "⑨", "⑩"]

/** More fellow riders than this get in and out along the way, and a list of them says nothing. */
const MOST_NAMED = 3

type Props = { desk: Desk; plan: CarPlan; requestId: string; offer: Offer; number: string }

/** What an offer is, what it costs, and what it changes for whom. `plan` is the one that it was made from. */
export function OfferWords({ desk, plan, requestId, offer: { way, draft, takenFrom = [] }, number }: Props) {
  const t = useTranslations("cars")
  const locale = useLocale()
  const list = useList()
  const { day } = desk.board
  const words = useBoardWords({ plan, day })
  const charge = expectedCharge(withPut(plan, draft), desk.prices, day, draft.put, requestId)
  const other = way.other
    ? words.who(way.other)
    : way.sharesWith.length > 0
      ? list(way.sharesWith.map(words.who))
      : words.who(requestId)
  const changes = rideChanges(plan, draft).map(({ before, after, ...key }) => {
    const who = [words.who(key.requestId), key.leg === "BACK" && t("legs.BACK")].filter(Boolean).join(" ")
    if (!after) return `${who} ${t("states.unserved")}`
    if (before?.pickUp.at === after.pickUp.at && before.dropOff.at !== after.dropOff.at)
      return `${who} ${t("board.arrives", { time: words.time(after.dropOff.at) })}`
    const shift = after.pickUp.at - (before?.pickUp.at ?? rideOf(plan, key).wanted)
    const values = {
      who,
      time: words.time(after.pickUp.at),
      vehicle: words.vehicle(after.vehicleId),
      minutes: Math.abs(shift),
    }
    return t(shift === 0 ? "ways.onTime" : shift < 0 ? "ways.earlier" : "ways.later", values)
  })
  const left = takenFrom.filter((id) => tripsWith(draft.put, id).length === 0)
  const hiring = left.length > 0 ? t("ways.leftWithout", { who: list(left.map(words.who)) }) : ""
  const alone =
    way.sharesWith.length > 0 ? [requestId, ...way.sharesWith].filter((id) => requestIn(plan, id).alone) : []
  const consent = alone.length > 0 ? t("ways.consent", { who: list(alone.map(words.who)) }) : ""
  const distance = isFarReturn(plan, requestIn(plan, requestId))
    ? t("ways.total", { kilometres: kilometresFor(plan, draft.put, requestId) })
    : way.extraMetres > 0 && !takenFrom.length
      ? t("ways.extra", { kilometres: Math.round(way.extraMetres / 100) / 10 })
      : ""
  const title =
    takenFrom.length > 0
      ? t("ways.takeCar", { other: list(takenFrom.map(words.who)) })
      : !way.other && way.sharesWith.length > MOST_NAMED
        ? t("ways.shareMany", { vehicle: words.vehicle(way.vehicle) })
        : t(`ways.${way.kind}`, { vehicle: words.vehicle(way.vehicle), other })
  const tells = t("ways.tells", { count: peopleTold(plan, draft).length })
  return (
    <>
      <span className="flex gap-2 font-semibold">
        <span className="min-w-0 flex-1">
          {number} {draft.waitsFor ? t("ways.waiting", { way: title }) : title}
        </span>
        <span>{charge === null ? t("ways.noPrice") : t("ways.price", { yuan: yuanText(charge, locale) })}</span>
      </span>
      {clauses([...changes, hiring, consent, distance, tells], locale)}
      <DraftWarnings desk={desk} plan={plan} draft={draft} />
    </>
  )
}

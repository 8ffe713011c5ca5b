"use client"

import { useLocale, useTranslations } from "next-intl"
import { useMemo, useState } from "react"
import { ActionButton } from "@/components/ui/action-form"
import { Button, LinkButton } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { isSecondClick } from "@/components/ui/pointer/double-click"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useList } from "@/components/ui/use-list"
import { warningsOf } from "@/lib/cars/cars/rules/effects"
import { whyIdle } from "@/lib/cars/cars/rules/fitness"
import { judgeDraft } from "@/lib/cars/cars/rules/judge"
import { type Offer, offersFor } from "@/lib/cars/cars/rules/offers"
import { CAR_TO_HIRE } from "@/lib/cars/cars/rules/problem"
import { type Ride, requestIn, sharingClass } from "@/lib/cars/cars/rules/rides"
import { placeName } from "@/lib/cars/cars/rules/roads"
import { OUTAGE } from "@/lib/cars/cars/schema/trip"
import { whySentence } from "@/lib/cars/dispatch/rules/words"
import type { UnservedReason } from "@/lib/cars/dispatch/schema"
import { sentenceText } from "@/lib/kernel/sentence"
import { approveCarRequestAction, referCarRequestAction } from "../actions"
import { NUMBERS, OfferWords } from "./offer-words"
import { PLAIN_LIST } from "./side"
import type { Desk } from "./use-desk"
import { useBoardWords } from "./use-words"

type WhyProps = { desk: Desk; ride: Ride; reason: UnservedReason; withoutOwnDriver: readonly string[] }

export function Why({ desk, ride, reason, withoutOwnDriver }: WhyProps) {
  const t = useTranslations("dispatch")
  const cars = useTranslations("cars")
  const list = useList()
  const locale = useLocale()
  const refusalWords = useRefusalWords()
  const { plan, day } = desk.board
  const words = useBoardWords(desk.board)
  const names = { place: (id: string) => placeName(plan, id), request: words.who }
  // The search also keeps apart those who may share but leave at different times.
  const mayShare = (id: string): boolean => sharingClass(requestIn(plan, id)) === sharingClass(ride.request)
  const isOut = (vehicleId: string): boolean => {
    const crew = [vehicleId, plan.vehicles.find(({ id }) => id === vehicleId)?.driverId]
    return plan.holds.some(({ cause, subjectId, to }) => cause === OUTAGE && to > plan.now && crew.includes(subjectId))
  }
  const text = (why: Parameters<typeof whySentence>[0]): string =>
    why.code === "may_not_share" && why.requests.every(mayShare)
      ? cars("ways.outOfStep", { others: list([...new Set(why.requests.map(words.who))]) })
      : sentenceText(t, whySentence(why, names), { locale, zone: plan.zone })
  const withoutDriver = (vehicleId: string): string => {
    const vehicle = plan.vehicles.find(({ id }) => id === vehicleId)
    const why = vehicle?.driverId ? whyIdle(plan, vehicle, day) : null
    return why ? cars("ways.noOtherDriver", { why: refusalWords(why) }) : cars("ways.noFreeDriver")
  }
  return (
    <div>
      <p className="m-0">{text(reason)}</p>
      {reason.code === "no_car" ? (
        <ul className={classNames(PLAIN_LIST, "text-ink-2")}>
          {reason.cars.map(({ vehicle, obstacle }) => (
            <li key={vehicle}>
              {words.vehicle(vehicle)} ·{" "}
              {obstacle.code === "off_duty" && withoutOwnDriver.includes(vehicle)
                ? withoutDriver(vehicle)
                : obstacle.code === "off_duty" && !isOut(vehicle)
                  ? cars("ways.onOtherTrip")
                  : text(obstacle)}
            </li>
          ))}
          {plan.vehicles
            .filter(
              ({ id, retired, hired }) => !retired && !hired && !reason.cars.some(({ vehicle }) => vehicle === id),
            )
            .map((vehicle) => {
              const why = whyIdle(plan, vehicle, day)
              return why ? (
                <li key={vehicle.id}>
                  {vehicle.name} · {refusalWords(why)}
                </li>
              ) : null
            })}
        </ul>
      ) : null}
    </div>
  )
}

/** The button that takes a way out, or leads to what it needs first. */
function TakeOffer({
  desk,
  ride,
  offer: { way, draft },
  number,
}: {
  desk: Desk
  ride: Ride
  offer: Offer
  number: string
}) {
  const t = useTranslations("cars")
  const refusalWords = useRefusalWords()
  const { plan, approvable } = desk.board
  if (way.vehicle === CAR_TO_HIRE)
    return (
      <LinkButton tone="primary" href="/cars/fleet">
        {t("ways.enterHired")}
      </LinkButton>
    )
  const refusal = judgeDraft(plan, draft)
  const seen = { requestId: ride.requestId, revision: ride.request.revision }
  if (refusal?.code === "hire_unapproved")
    return approvable.includes(ride.requestId) ? (
      <ActionButton
        tone="primary"
        label={t("ways.approveHire")}
        action={approveCarRequestAction}
        input={seen}
        done={t("request.approved")}
      />
    ) : (
      <ActionButton
        tone="primary"
        label={t("ways.referHire")}
        action={referCarRequestAction}
        input={seen}
        done={t("request.referred")}
      />
    )
  if (refusal) return <p className="m-0 text-seal">{refusalWords(refusal)}</p>
  return (
    <Button tone="primary" busy={desk.isBusy} onClick={(event) => isSecondClick(event) || desk.carryOut(draft)}>
      {t("ways.take", { number })}
    </Button>
  )
}

/** Why a ride has no car, and the cheapest ways to give it one, each with its price. */
export function WaysOut({ desk, ride }: { desk: Desk; ride: Ride }) {
  const t = useTranslations("cars")
  const { board, tariffs } = desk
  const { requestId, leg } = ride
  const [chosen, setChosen] = useState(0)
  const { reason, offers, withoutOwnDriver } = useMemo(
    () => offersFor(board, { requestId, leg }, tariffs),
    [board, requestId, leg, tariffs],
  )
  const at = chosen < offers.length ? chosen : 0
  const offer = offers[at]
  const hasWarnings = offer && warningsOf(board.plan, offer.draft, desk.reports).length > 0
  const chosenFrame = hasWarnings ? "border-2 border-amber bg-amber-soft" : "border-2 border-pine bg-pine-soft"
  return (
    <>
      {reason ? <Why desk={desk} ride={ride} reason={reason} withoutOwnDriver={withoutOwnDriver} /> : null}
      {offers.map((other, index) => (
        <button
          key={NUMBERS[index]}
          type="button"
          aria-pressed={index === at}
          className={classNames(
            "rounded-md px-3 py-2 text-left",
            index === at ? chosenFrame : "border border-line bg-white",
          )}
          onClick={() => setChosen(index)}
        >
          <OfferWords desk={desk} plan={board.plan} requestId={requestId} offer={other} number={NUMBERS[index] ?? ""} />
        </button>
      ))}
      {offer ? (
        <TakeOffer desk={desk} ride={ride} offer={offer} number={NUMBERS[at] ?? ""} />
      ) : (
        <p className="m-0 text-ink-2">{t("ways.none")}</p>
      )}
    </>
  )
}

"use client"

import { useTranslations } from "next-intl"
import { Badge } from "@/components/ui/badge"
import { Button, LinkButton } from "@/components/ui/button"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { takeOff } from "@/lib/cars/cars/rules/moves"
import { whyNotPosed } from "@/lib/cars/cars/rules/problem"
import { rideOf, ridesWith, tripOf } from "@/lib/cars/cars/rules/rides"
import type { RideKey } from "@/lib/cars/cars/schema/trip"
import { startOf } from "./hand"
import { HandFields } from "./hand-fields"
import { ApproveButton, EssentialButton, ReturnDialog } from "./request-buttons"
import { Rivals } from "./rivals"
import { SidePanel } from "./side"
import type { Desk } from "./use-desk"
import { useBoardWords } from "./use-words"
import { WaitOffer } from "./wait-offer"
import { WaysOut } from "./ways-out"

/** One way of a request: why it has no car and what can be done, or how it gets another. */
export function RidePanel({ desk, rideKey }: { desk: Desk; rideKey: RideKey }) {
  const t = useTranslations("cars")
  const refusalWords = useRefusalWords()
  const { board } = desk
  const { plan, mayDispatch, mayApprove } = board
  const words = useBoardWords(board)
  const ride = rideOf(plan, rideKey)
  const { request } = ride
  const trip = tripOf(plan.trips, ride)
  const hindrance = trip ? null : whyNotPosed(plan, ride)
  const badge = trip ? (
    <Badge tone="blue">{words.vehicle(trip.vehicleId)}</Badge>
  ) : (
    <Badge tone="seal">{t(request.state === "WAITING" ? "states.WAITING" : "states.unserved")}</Badge>
  )
  const back = request.backAt === null ? "" : t("board.backAt", { time: words.time(request.backAt) })
  const about = [
    t(`shapes.${request.shape}`),
    back,
    request.alone && t("request.alone"),
    request.essential && t("request.essential"),
    request.purpose,
    request.contact,
  ]
  return (
    <SidePanel title={`${words.who(request.id)} ${words.way(ride)}`} badge={badge} tone={trip ? "plain" : "seal"}>
      <p className="m-0 text-ink-2">{about.filter(Boolean).join(" · ")}</p>
      {hindrance ? <p className="m-0">{refusalWords(hindrance)}</p> : null}
      {hindrance?.code === "place_without_drive" && mayDispatch ? (
        <LinkButton href="/cars/places">{t("tabs.places")}</LinkButton>
      ) : null}
      {board.approvable.includes(request.id) && (request.state === "WAITING" || hindrance?.code === "car_sealed") ? (
        <ApproveButton request={request} />
      ) : null}
      {mayApprove && request.state === "WAITING" && !board.approvable.includes(request.id) ? (
        <p className="m-0 text-ink-2">{t("request.ownApproval")}</p>
      ) : null}
      {!trip && !hindrance ? <Rivals plan={plan} day={board.day} ride={ride} /> : null}
      {mayDispatch && !trip && !hindrance && !desk.pending ? <WaysOut desk={desk} ride={ride} /> : null}
      {mayDispatch && !desk.pending ? <WaitOffer desk={desk} request={request} /> : null}
      {mayDispatch ? <HandFields desk={desk} subject={rideKey} at={startOf(plan, ride)} /> : null}
      {mayDispatch && trip ? (
        <Button tone="danger" onClick={() => desk.propose("takeOff", takeOff(plan, ridesWith(plan, ride)))}>
          {t("changes.takeOff")}
        </Button>
      ) : null}
      {board.choices.mayMarkEssential ? <EssentialButton request={request} /> : null}
      {mayDispatch || mayApprove ? <ReturnDialog desk={desk} request={request} /> : null}
    </SidePanel>
  )
}

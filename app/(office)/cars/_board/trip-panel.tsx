"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { PreviewInputs } from "@/components/ui/preview-scope"
import { takeOff, withDelay } from "@/lib/cars/cars/rules/moves"
import { keyOf, pickUpsOf } from "@/lib/cars/cars/rules/rides"
import { placeName } from "@/lib/cars/cars/rules/roads"
import { LONGEST_DELAY, type Trip } from "@/lib/cars/cars/schema/trip"
import { HandFields } from "./hand-fields"
import { PLAIN_LIST, SidePanel } from "./side"
import type { Desk } from "./use-desk"
import { useBoardWords } from "./use-words"
import { WaitOffer } from "./wait-offer"

/** One trip with its stops. The dispatcher moves it, takes riders off it, or enters a delay. */
export function TripPanel({ desk, trip }: { desk: Desk; trip: Trip }) {
  const t = useTranslations("cars")
  const { plan, mayDispatch } = desk.board
  const words = useBoardWords(desk.board)
  const [delay, setDelay] = useState("30")
  const [proposed, setProposed] = useState<string | null>(null)
  const mayChange = mayDispatch && trip.state !== "DONE"
  const about = [
    words.vehicle(trip.vehicleId),
    words.driver(trip.driverId),
    `${words.time(trip.from)}–${words.time(trip.to)}`,
  ]
  return (
    <SidePanel
      title={t("ticket", { ticket: trip.ticket })}
      badge={<Badge tone="blue">{t(`tripStates.${trip.state}`)}</Badge>}
    >
      <p className="m-0 text-ink-2">
        {[...about, t("kilometres", { kilometres: trip.metres / 1000 })].filter(Boolean).join(" · ")}
      </p>
      <ol className={PLAIN_LIST}>
        {trip.stops.map(({ requestId, leg, kind, placeId, at, brokenOff }) => (
          <li key={`${keyOf({ requestId, leg, brokenOff })} ${kind}`} className="flex items-start gap-2">
            <span className="min-w-0 flex-1">
              <b>{words.time(at)}</b>{" "}
              {t(`stops.${brokenOff && kind === "DROP_OFF" ? "brokenOff" : kind}`, {
                place: placeName(plan, placeId),
                who: words.who(requestId),
              })}
            </span>
            {mayChange && kind === "PICK_UP" && !brokenOff ? (
              <Button
                size="sm"
                tone="quiet"
                aria-label={`${t("board.alter")} · ${words.who(requestId)} ${t(`legs.${leg}`)}`}
                onClick={() => desk.choose({ requestId, leg })}
              >
                {t("board.alter")}
              </Button>
            ) : null}
          </li>
        ))}
      </ol>
      {mayChange && !desk.pending
        ? plan.requests
            .filter(({ id }) => trip.stops.some(({ requestId }) => requestId === id))
            .map((request) => <WaitOffer key={request.id} desk={desk} request={request} />)
        : null}
      {mayChange && trip.state === "PLANNED" ? (
        <HandFields desk={desk} subject={{ tripId: trip.id }} at={trip.stops[0]?.at ?? trip.from} />
      ) : null}
      {mayChange ? (
        <form
          className="flex items-end gap-2"
          onSubmit={(event) => {
            event.preventDefault()
            setProposed(delay)
            desk.propose("delay", withDelay(plan, trip.id, Number(delay)))
          }}
        >
          <TextField
            type="number"
            className="flex-1"
            label={t("board.delayMinutes")}
            min={1}
            max={LONGEST_DELAY}
            required
            value={delay}
            onChange={({ target }) => setDelay(target.value)}
          />
          {desk.pending?.kind === "delay" ? <PreviewInputs current={delay} previewed={proposed ?? delay} /> : null}
          <Button type="submit">{t("changes.delay")}</Button>
        </form>
      ) : null}
      {mayDispatch ? (
        <div className="flex flex-wrap gap-2">
          <FileLink size="sm" href={`/cars/slips?trip=${trip.id}`}>
            {t("board.print")}
          </FileLink>
          {trip.state === "PLANNED" ? (
            <Button size="sm" tone="danger" onClick={() => desk.propose("takeOff", takeOff(plan, pickUpsOf(trip)))}>
              {t("changes.takeOff")}
            </Button>
          ) : null}
        </div>
      ) : null}
    </SidePanel>
  )
}

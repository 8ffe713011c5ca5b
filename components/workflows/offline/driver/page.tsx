import { useLocale, useTranslations } from "next-intl"
import { useRef, useState } from "react"
import { inListOrder, nextTrip, unclosedTrips, withDeeds } from "@/lib/cars/car-accounts/rules/phone"
import type { DriverDeed, DriverView } from "@/lib/cars/car-accounts/schema/driver"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { officeZone } from "@/lib/kernel/office-profile"
import { dayLabel, dayOf, midnightOf } from "@/lib/kernel/zoned"
import { OfflineFrame } from "../frame"
import { useOffline } from "../use-offline"
import { Call } from "./doors"
import { TripNews } from "./news"
import { OpenTrip } from "./open-trip"
import { CARD, type Phone, TripLine } from "./trip-cards"
import { TroubleReport } from "./trouble"
import { UnclosedTrip } from "./unclosed"

/** The button of the next trip or door takes the place of the last one's: a second tap within this time is a slip of the thumb (milliseconds). */
const DOUBLE_TAP = 600

/** A driver's phone: the next trip, whom to call, and the odometer out and in. */
export function DriverPage() {
  const t = useTranslations("carAccounts")
  const locale = useLocale()
  const offline = useOffline<DriverView, DriverDeed>()
  const [openedId, setOpenedId] = useState("")
  const lastIn = useRef(Number.NEGATIVE_INFINITY)
  const lastTick = useRef(Number.NEGATIVE_INFINITY)
  const { view } = offline
  const zone = view?.zone ?? officeZone()
  const now = new Date(offline.now())
  const unsent = offline.pending.map(({ deed }) => deed)
  const trips = withDeeds(view?.trips ?? [], unsent)
  const startOfToday = toMinutes(midnightOf(now, zone))
  const next = nextTrip(trips, startOfToday)
  const shown = trips.find(({ id, state }) => id === openedId && (state === "PLANNED" || state === "UNDER_WAY")) ?? next
  const record = (deed: DriverDeed, ...withIt: DriverDeed[]): void => {
    if (deed.kind === "out" && performance.now() - lastIn.current < DOUBLE_TAP) return
    if (deed.kind === "in") lastIn.current = performance.now()
    if ("boards" in deed) {
      if (performance.now() - lastTick.current < DOUBLE_TAP) return
      lastTick.current = performance.now()
    }
    for (const each of [deed, ...withIt]) void offline.record(each)
  }
  const phone: Phone = { zone, now, record }
  const describe = (deed: DriverDeed): string => {
    const readings = deed.kind === "correct" ? [deed.outKm, deed.inKm] : "km" in deed ? [deed.km] : []
    const { ticket, stops } = trips.find(({ id }) => id === deed.tripId) ?? {}
    const who = "boards" in deed ? stops?.find(({ ride }) => ride?.requestId === deed.requestId)?.who : ""
    return [ticket, t(deed.kind === "correct" ? "correct" : `phone.${deed.kind}`), who, ...readings]
      .filter((part) => part || part === 0)
      .join(" ")
  }
  const count = trips.filter(
    ({ state, from }) => state !== "CANCELLED" && dayOf(fromMinutes(from), zone) === dayOf(now, zone),
  ).length
  const title = view ? [view.name, shown?.vehicle].filter(Boolean).join(" · ") : t("phone.title")
  return (
    <OfflineFrame
      offline={offline}
      zone={zone}
      describe={describe}
      title={title}
      lead={view && t("phone.lead", { day: dayLabel(now, zone, locale), count })}
    >
      {view ? (
        <>
          {unclosedTrips(trips, startOfToday).map((trip) => (
            <UnclosedTrip
              key={trip.id}
              trip={trip}
              phone={phone}
              onOpen={trip === shown ? undefined : () => setOpenedId(trip.id)}
            />
          ))}
          <TripNews trips={view.trips} phone={phone} since={startOfToday} />
          {shown ? (
            <OpenTrip key={shown.id} trip={shown} phone={phone} isNext={shown === next} />
          ) : (
            <p className={`${CARD} m-0`}>{t("phone.nothing")}</p>
          )}
          {shown ? (
            <TroubleReport
              tripId={shown.id}
              phone={phone}
              isUnsent={unsent.some((deed) => "note" in deed)}
              isOnline={offline.online}
            />
          ) : null}
          {view.contact ? <Call number={view.contact.phone} name={view.contact.name} /> : null}
          <ul className="m-0 flex list-none flex-col gap-2 p-0">
            {inListOrder(trips.filter((trip) => trip !== shown)).map((trip) => (
              <TripLine
                key={trip.id}
                trip={trip}
                phone={phone}
                isUnsent={unsent.some(({ tripId }) => tripId === trip.id)}
                onOpen={() => {
                  setOpenedId(trip.id)
                  scrollTo(0, 0)
                }}
              />
            ))}
          </ul>
        </>
      ) : null}
    </OfflineFrame>
  )
}

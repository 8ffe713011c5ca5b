import { useTranslations } from "next-intl"
import { useState } from "react"
import { mayBegin, nextDoor } from "@/lib/cars/car-accounts/rules/phone"
import type { DriverDeed } from "@/lib/cars/car-accounts/schema/driver"
import { NextDoor, OtherStops, PassedBy } from "./doors"
import { ReadingForm } from "./reading-form"
import { CARD, type Props, TextButton } from "./trip-cards"

/** A trip that is to come or under way, with its next door first. Its reading comes before the other stops when it is due. */
export function OpenTrip({ trip, phone, isNext }: Props & { isNext: boolean }) {
  const t = useTranslations("carAccounts")
  const [correcting, setCorrecting] = useState(false)
  const isOut = trip.state === "UNDER_WAY"
  const step = correcting && isOut ? "correct" : isOut ? "in" : "out"
  const record = (deed: DriverDeed): void => {
    setCorrecting(false)
    phone.record(deed)
  }
  const door = nextDoor(trip)
  const { brokenAt } = trip
  const rest = brokenAt === undefined ? <OtherStops trip={trip} phone={phone} door={door} /> : null
  return (
    <section className={CARD}>
      <p className="m-0 text-[14px] text-ink-2">
        {[
          isOut ? t("states.UNDER_WAY") : isNext ? t("phone.next") : "",
          t("slip.numbered", { ticket: trip.ticket }),
          trip.vehicle,
        ]
          .filter(Boolean)
          .join(" · ")}
      </p>
      {door ? <NextDoor trip={trip} phone={phone} stop={door} /> : null}
      {trip.stops.length === 0 ? <h2 className="m-0 font-bold text-xl">{t("phone.turnBack")}</h2> : null}
      {brokenAt === undefined ? (
        <PassedBy trip={trip} />
      ) : (
        <h2 className="m-0 font-bold text-xl">{t("phone.brokenOff", { place: brokenAt })}</h2>
      )}
      {isOut && door ? rest : null}
      <div className="mt-1 border-line-2 border-t pt-2">
        {mayBegin(trip.from, phone.now, phone.zone) ? (
          <ReadingForm key={`${step} ${step === "out" ? trip.lastKm : ""}`} trip={trip} step={step} onDeed={record} />
        ) : (
          <p className="m-0 text-ink-2">{t("register.notYet")}</p>
        )}
        {isOut ? (
          <div className="flex justify-between gap-3">
            <TextButton onClick={() => setCorrecting(!correcting)}>
              {t(correcting ? "cancel" : "phone.correctOut")}
            </TextButton>
            {correcting ? (
              <TextButton onClick={() => record({ kind: "notOut", tripId: trip.id })}>{t("phone.notOut")}</TextButton>
            ) : null}
          </div>
        ) : null}
      </div>
      {isOut && door ? null : rest}
    </section>
  )
}

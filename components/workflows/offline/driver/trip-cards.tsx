import { useLocale, useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { mayBegin, ridersOf, routeOf } from "@/lib/cars/car-accounts/rules/phone"
import type { DriverDeed, DriverTrip } from "@/lib/cars/car-accounts/schema/driver"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAndTime, dayOf, timeOf } from "@/lib/kernel/zoned"
import { ReadingForm } from "./reading-form"

export type Phone = { readonly zone: string; readonly now: Date; readonly record: (deed: DriverDeed) => void }
type Props = { trip: DriverTrip; phone: Phone }

export const CARD = "rounded-lg border border-line bg-white px-4 py-3"

/** The time alone when it is today. */
export function useWhen({ zone, now }: Pick<Phone, "zone" | "now">): (minute: number) => string {
  const locale = useLocale()
  return (minute) => {
    const at = fromMinutes(minute)
    return dayOf(at, zone) === dayOf(now, zone) ? timeOf(at, zone) : dayAndTime(at, zone, locale)
  }
}

const TextButton = ({ onClick, children }: { onClick: () => void; children: ReactNode }) => (
  <button type="button" onClick={onClick} className="min-h-11 min-w-11 shrink-0 text-blue">
    {children}
  </button>
)

/** Where to go, whom to take, and whom to call. */
function Stops({ trip, phone }: Props) {
  const t = useTranslations("carAccounts")
  const when = useWhen(phone)
  const [first] = trip.stops
  return (
    <>
      <h2 className="m-0 break-words font-bold text-[28px] leading-tight">
        {first ? `${when(first.at)} ${first.place}` : when(trip.from)}
      </h2>
      {first && first.at > trip.from ? (
        <p className="m-0 font-semibold">{t("phone.leave", { time: when(trip.from) })}</p>
      ) : null}
      <ol className="m-0 my-1 list-none p-0">
        {trip.stops.map(({ at, place, address, boards, who }) => (
          <li key={`${at} ${place} ${boards} ${who}`} className="py-0.5">
            <span className="tabular-nums">{timeOf(fromMinutes(at), phone.zone)}</span> {place}{" "}
            <span className="text-ink-2">{t(boards ? "slip.PICK_UP" : "slip.DROP_OFF", { who })}</span>
            {address ? <span className="block text-[14px] text-ink-2">{address}</span> : null}
          </li>
        ))}
      </ol>
      {trip.waitsUntil === null ? null : <p className="m-0">{t("phone.waits", { time: when(trip.waitsUntil) })}</p>}
      {trip.calls.map(({ name, phone: number }) => (
        <p key={`${name} ${number}`} className="m-0 flex min-h-11 items-center justify-between gap-3">
          {name}
          {number ? (
            <a
              href={`tel:${number.replace(/[^\d+]/g, "")}`}
              className="inline-flex min-h-11 shrink-0 items-center text-blue"
            >
              {t("phone.call", { number })}
            </a>
          ) : (
            <span className="shrink-0 text-ink-2">{t("phone.noNumber")}</span>
          )}
        </p>
      ))}
    </>
  )
}

/** A trip that is to come or under way, with its next reading. */
export function OpenTrip({ trip, phone, isNext }: Props & { isNext: boolean }) {
  const t = useTranslations("carAccounts")
  const [correcting, setCorrecting] = useState(false)
  const isOut = trip.state === "UNDER_WAY"
  const step = correcting && isOut ? "correct" : isOut ? "in" : "out"
  const record = (deed: DriverDeed): void => {
    setCorrecting(false)
    phone.record(deed)
  }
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
      <Stops trip={trip} phone={phone} />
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
    </section>
  )
}

/** One line for another trip. A finished one can be corrected, and one that is to come can be opened. */
export function TripLine({ trip, phone, isUnsent, onOpen }: Props & { isUnsent: boolean; onOpen: () => void }) {
  const t = useTranslations("carAccounts")
  const when = useWhen(phone)
  const [correcting, setCorrecting] = useState(false)
  const isDone = trip.state === "DONE"
  const status = isDone
    ? `${t("km", { km: (trip.drivenMetres ?? 0) / 1000 })} · ${t(isUnsent ? "phone.unsent" : "phone.sent")}`
    : `${t("slip.numbered", { ticket: trip.ticket })} · ${t(`states.${trip.state}`)}`
  const correct = (deed: DriverDeed): void => {
    setCorrecting(false)
    phone.record(deed)
  }
  return (
    <li className={CARD}>
      <div className="flex items-center gap-3">
        {isDone ? (
          <span aria-hidden="true" className="text-pine">
            ✓
          </span>
        ) : null}
        <div className="min-w-0 flex-1">
          <span className={trip.state === "CANCELLED" ? "block text-ink-2 line-through" : "block"}>
            {[`${when(trip.stops[0]?.at ?? trip.from)} ${routeOf(trip)}`, ridersOf(trip)].filter(Boolean).join(" · ")}
          </span>
          <span className="text-[14px] text-ink-2">{status}</span>
        </div>
        {isDone && trip.outKm !== null ? (
          <TextButton onClick={() => setCorrecting(!correcting)}>{t(correcting ? "cancel" : "correct")}</TextButton>
        ) : null}
        {isDone || trip.state === "CANCELLED" ? null : <TextButton onClick={onOpen}>{t("toDo.open")}</TextButton>}
      </div>
      {correcting && isDone ? <ReadingForm trip={trip} step="correct" onDeed={correct} /> : null}
    </li>
  )
}

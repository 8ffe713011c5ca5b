import { z } from "zod"
import { answerForm } from "@/app/_link/answer-form"
import { linkPage } from "@/app/_link/frame"
import { Choice, Fold, Line, Send } from "@/components/session/itinerary/form-parts"
import { namedOptions, optionsFor } from "@/components/ui/field-group"
import { LinkForm } from "@/components/ui/link-form"
import { ownCars } from "@/lib/cars/cars/queries/own"
import type { ServedRequest } from "@/lib/cars/cars/queries/requests"
import { legsOf, mayLeaveRide } from "@/lib/cars/cars/rules/rides"
import { oneRequestInput, ownRequestInput, REQUEST_SHAPES } from "@/lib/cars/cars/schema/request"
import { askOwnCar, type LinkedRider, leaveOwnRide } from "@/lib/cars/cars/store/own"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, dayOf, type Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
import { wordsFor } from "@/lib/platform/messages"
import { ownWords } from "../words"

/** Whose page it is, and the address of the link that has opened it. */
export type CarsReader = { readonly rider: LinkedRider; readonly home: string }
type Typed = Readonly<Record<string, string>>

const FIELD = "min-h-11 w-full rounded-md border border-line bg-white px-2.5 text-[1em]"

const TimeLine = ({
  label,
  ...input
}: {
  label: string
  type: "date" | "time"
  name: string
  defaultValue?: string
  required?: boolean
}) => (
  <label className="mb-2 block">
    <span className="mb-1 block text-[0.9em] text-ink-2">{label}</span>
    <input {...input} className={FIELD} />
  </label>
)

function OwnRequest({ request, zone, locale }: { request: ServedRequest; zone: Zone; locale: Locale }) {
  const t = wordsFor(locale, "cars")
  const when = (minute: number): string => dayAndTime(fromMinutes(minute), zone, locale)
  return (
    <section className="rounded-lg border border-line bg-white px-4 py-3">
      <h2 className="m-0 font-semibold text-[1em]">
        {request.fromName} → {request.toName}
      </h2>
      {legsOf(request).map((leg) => {
        const ride = request.rides.find((served) => served.leg === leg)
        const wanted = leg === "OUT" ? request.at : (request.backAt ?? request.at)
        const lacking = request.state === "APPROVED" ? t("states.unserved") : t(`states.${request.state}`)
        return (
          <p key={leg} className="m-0 py-1">
            {t(`legs.${leg}`)} {when(ride?.pickUpAt ?? wanted)} ·{" "}
            {ride ? [ride.vehicleName, ride.plate, ride.driverName].filter(Boolean).join(" ") : lacking}{" "}
            {ride?.driverPhone ? (
              <a href={`tel:${ride.driverPhone}`} className="inline-flex min-h-9 items-center text-blue">
                {ride.driverPhone}
              </a>
            ) : null}
          </p>
        )
      })}
      {request.returnReason ? <p className="m-0 py-1 text-ink-2">{request.returnReason}</p> : null}
      {mayLeaveRide(request, toMinutes(clock.now())) ? (
        <Fold title={t("own.leave")}>
          <LinkForm name={`leave ${request.id}`}>
            <input type="hidden" name="requestId" value={request.id} />
            <Send>{t("own.confirmLeave")}</Send>
          </LinkForm>
        </Fold>
      ) : null}
    </section>
  )
}

/** A person's own rides, and the form by which they ask for a car. A form that was refused comes back as it was typed. */
export async function carsPage(
  { rider, home }: CarsReader,
  done: string | null,
  refused?: { words: string; typed: Typed },
) {
  const { locale } = await ownWords()
  const t = wordsFor(locale, "cars")
  const { zone, requests, baseId, places } = await ownCars(rider, clock.now())
  const typed = refused?.typed ?? {}
  const form = (
    <LinkForm name="request" action={`${home}/cars`}>
      <Choice name="fromId" label={t("request.from")} value={typed.fromId ?? baseId ?? ""}>
        {namedOptions(places)}
      </Choice>
      <Choice optional name="toId" label={t("request.to")} value={typed.toId ?? ""}>
        <option value="">{t("request.otherPlace")}</option>
        {namedOptions(places)}
      </Choice>
      <Line name="toName" label={t("request.toName")} value={typed.toName ?? ""} max={60} />
      <TimeLine
        type="date"
        name="day"
        label={t("request.day")}
        defaultValue={typed.day ?? dayOf(clock.now(), zone)}
        required
      />
      <TimeLine type="time" name="time" label={t("request.time")} defaultValue={typed.time} required />
      <Choice name="timeIs" label={t("request.timeIs")} value={typed.timeIs}>
        {optionsFor(["leave", "arrive"], (timeIs) => t(`request.${timeIs}`))}
      </Choice>
      <Choice name="shape" label={t("request.shape")} value={typed.shape}>
        {optionsFor(REQUEST_SHAPES, (shape) => t(`shapes.${shape}`))}
      </Choice>
      <TimeLine type="time" name="backTime" label={t("own.backTime")} defaultValue={typed.backTime} />
      <Line name="purpose" label={t("request.purpose")} value={typed.purpose ?? ""} required max={100} />
      <Send>{t("request.submit")}</Send>
    </LinkForm>
  )
  return linkPage(
    {
      home,
      title: t("own.title"),
      done: done === "asked" || done === "withdrawn" ? t(`own.${done}`) : undefined,
      refused: refused?.words,
    },
    <>
      {baseId ? (
        <Fold title={t("request.add")} open={requests.length === 0 || "day" in typed}>
          {form}
        </Fold>
      ) : null}
      {requests.length === 0 ? <p className="m-0 text-ink-2">{t("own.none")}</p> : null}
      {requests.map((request) => (
        <OwnRequest key={request.id} request={request} zone={zone} locale={locale} />
      ))}
    </>,
  )
}

const ask = delegateForm("delegate.ask_car", ownRequestInput, (rider: LinkedRider, fields) =>
  // Whoever names a time for the way back wants to come back.
  askOwnCar(
    rider,
    fields.shape === "ONE_WAY" && fields.backTime !== "" ? { ...fields, shape: "RETURN" } : fields,
    clock.now(),
  ),
)
const leave = delegateForm("delegate.leave_car", oneRequestInput, (rider: LinkedRider, fields) =>
  leaveOwnRide(rider, fields, clock.now()),
)

export const CARS_ROUTE_LIMITS = { writes: true, bytes: 4000 } as const

/** Takes either form of the page. */
export async function takeCarsForm(reader: CarsReader, request: Request): Promise<Response> {
  const typed = z.record(z.string(), z.string()).parse(Object.fromEntries(new URLSearchParams(await request.text())))
  const outcome = await ("requestId" in typed ? leave : ask)(reader.rider, typed)
  return answerForm(request, outcome, {
    next: (said) => `${reader.home}/cars?said=${said}`,
    again: (words) => carsPage(reader, null, { words, typed }),
  })
}

import { answerForm, type RefusedForm, typedIn } from "@/app/_link/answer-form"
import { linkPage } from "@/app/_link/frame"
import { CARD, LINK } from "@/app/_link/parts"
import { ownWords } from "@/app/_link/words"
import { namedOptions, optionsFor } from "@/components/ui/field-group"
import { Choice, DayOrTime, Fold, Hidden, Line, Send } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { ownCars } from "@/lib/cars/cars/queries/own"
import type { ServedRequest } from "@/lib/cars/cars/queries/requests"
import { headsOf, leftToCancel, legsBegun, legsOf, mayLeaveRide } from "@/lib/cars/cars/rules/rides"
import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
import { oneRequestInput, ownRequestInput, REQUEST_SHAPES } from "@/lib/cars/cars/schema/request"
import { askOwnCar, type LinkedRider, leaveOwnRide } from "@/lib/cars/cars/store/own"
import { isAreaOn } from "@/lib/core/office/queries/areas"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, dayOf, type Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
import { wordsFor } from "@/lib/platform/messages"

/** Whose page it is, and the address of the link that has opened it. */
export type CarsReader = { readonly rider: LinkedRider; readonly home: string }

function OwnRequest({ request, zone, locale }: { request: ServedRequest; zone: Zone; locale: Locale }) {
  const t = wordsFor(locale, "cars")
  const when = (minute: number): string => dayAndTime(fromMinutes(minute), zone, locale)
  const left = leftToCancel(request, legsBegun(request))
  // Those who were driven together stay on one request.
  const mayLeave = left === "all" || (left === "wayBack" && headsOf(request) === 1)
  return (
    <section className={CARD}>
      <h2 className="m-0 font-semibold text-[1em]">
        {request.fromName} → {request.toName}
      </h2>
      {legsOf(request).map((leg) => {
        const ride = request.rides.find((served) => served.leg === leg)
        const wanted = leg === "OUT" ? request.at : (request.backAt ?? request.at)
        const lacking = request.state === "APPROVED" ? t("states.unserved") : t(`states.${request.state}`)
        const isDue = !ride && leg === "OUT" && request.arrive
        const progress = ride && ride.progress !== "ahead" ? t(`own.${ride.progress}`) : ""
        const time = isDue ? t("own.due", { when: when(wanted) }) : when(ride?.pickUpAt ?? wanted)
        return (
          <p key={leg} className="m-0 py-1">
            {t(`legs.${leg}`)} {[time, progress].filter(Boolean).join(" · ")} ·{" "}
            {ride
              ? [vehicleTitle({ name: ride.vehicleName, plate: ride.plate }), ride.driverName].filter(Boolean).join(" ")
              : lacking}{" "}
            {ride?.driverPhone ? (
              <a href={`tel:${ride.driverPhone}`} className={LINK}>
                {ride.driverPhone}
              </a>
            ) : null}
          </p>
        )
      })}
      {request.returnReason ? <p className="m-0 py-1 text-ink-2">{request.returnReason}</p> : null}
      {mayLeave && mayLeaveRide(request, toMinutes(clock.now())) ? (
        <Fold title={t(left === "all" ? "own.leave" : "own.leaveBack")}>
          <LinkForm name={`leave ${request.id}`}>
            <Hidden values={{ requestId: request.id }} />
            <Send>{t("own.confirmLeave")}</Send>
          </LinkForm>
        </Fold>
      ) : null}
    </section>
  )
}

/** A person's own rides, and the form by which they ask for a car. A form that was refused comes back as it was typed. */
export async function carsPage({ rider, home }: CarsReader, done: string | null, refused?: RefusedForm) {
  const { locale } = await ownWords()
  const t = wordsFor(locale, "cars")
  const { zone, requests, baseId, places } = await ownCars(rider, clock.now())
  const isOn = await isAreaOn("cars")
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
      <DayOrTime
        type="date"
        name="day"
        label={t("request.day")}
        value={typed.day ?? dayOf(clock.now(), zone)}
        required
      />
      <DayOrTime type="time" name="time" label={t("request.time")} value={typed.time} required />
      <Choice name="timeIs" label={t("request.timeIs")} value={typed.timeIs}>
        {optionsFor(["leave", "arrive"], (timeIs) => t(`request.${timeIs}`))}
      </Choice>
      <Choice name="shape" label={t("request.shape")} hint={t("request.waitingPaid")} value={typed.shape}>
        {optionsFor(REQUEST_SHAPES, (shape) => t(`shapes.${shape}`))}
      </Choice>
      <DayOrTime type="time" name="backTime" label={t("own.backTime")} value={typed.backTime} />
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
      {isOn ? null : <p className="m-0 text-ink-2">{t("own.isOff")}</p>}
      {baseId && isOn ? (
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
  const typed = typedIn(new URLSearchParams(await request.text()))
  const outcome = await ("requestId" in typed ? leave : ask)(reader.rider, typed)
  return answerForm(request, outcome, {
    next: (done) => `${reader.home}/cars?said=${done}`,
    again: (refused) => carsPage(reader, null, { ...refused, typed }),
  })
}

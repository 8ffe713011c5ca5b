import type { Translator } from "next-intl"
import { listed, phrases } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { yuanText } from "@/lib/kernel/money"
import { messageOfData } from "@/lib/kernel/sentence"
import type { Allowance } from "../rules/allowance"
import { routeOf } from "../rules/phone"
import type { Price } from "../rules/price"
import { metresDriven, purposeOf, sharesPaid } from "../rules/sheet"
import type { Entry, NamedPayer } from "../schema/money"
import type { TripSheet } from "../schema/register"

export type Words = Translator<"carAccounts">

export const payerName = (t: Words, { kind, name }: NamedPayer): string =>
  kind === "office" ? t("payers.office") : name || t("payers.deleted")

/** "2027年3月" of "2027-03". */
export const monthText = (month: string, locale: Locale, withYear = true): string =>
  new Date(`${month.slice(0, 7)}-15T00:00Z`).toLocaleDateString(locale, {
    month: "long",
    year: withYear ? "numeric" : undefined,
    timeZone: "UTC",
  })

/** "" without a warning. */
export const warningText = (t: Words, { warning, runsOutOn, balance }: Allowance, locale: Locale): string =>
  warning === null
    ? ""
    : t(`warnings.${warning}`, {
        month: runsOutOn ? monthText(runsOutOn, locale, false) : "",
        yuan: yuanText(-balance, locale),
      })

/** "崔毅 36.00、高远 36.00" */
export const sharesText = (t: Words, trip: TripSheet, locale: Locale): string =>
  listed(
    sharesPaid(trip).map(({ payer, fen }) => `${payerName(t, payer)} ${yuanText(fen, locale, { withFen: true })}`),
    locale,
  )

/** What a line of a statement is for. A trip's distance is left out where the line has been reversed or reverses another. */
export function entryText(
  t: Words,
  entry: Entry,
  trip: TripSheet | undefined,
  stands: boolean,
  locale: Locale,
): string {
  const metres = trip && stands ? metresDriven(trip) : null
  const own = trip?.rides.find(({ requestId }) => requestId === entry.requestId)
  const what = trip
    ? [
        trip.vehicle.name,
        routeOf(trip),
        own?.purpose ?? purposeOf(trip),
        metres === null ? "" : t("km", { km: metres / 1000 }),
        stands && trip.rides.length > 1 ? t("statement.shared") : "",
      ]
    : [t(`entryKinds.${entry.kind}`)]
  const text = phrases([...what, entry.note], locale)
  return entry.reversesId ? t("statement.reversal", { text }) : text
}

/** "自有 · 轿车" */
export const pricedVehicles = (t: Words, { hired, kind }: Price): string =>
  `${t(hired ? "prices.hired" : "prices.owned")} · ${kind ? messageOfData(t, `vehicleKinds.${kind}`) : t("prices.anyKind")}`

export const approverText = (
  t: Translator<"carAccounts">,
  request: { approvedByName: string; selfApproved: boolean },
): string => (request.selfApproved ? t("slip.selfApproved", { name: request.approvedByName }) : request.approvedByName)

import type { Translator } from "next-intl"
import { fromMinutes } from "@/lib/kernel/interval"
import { enumerated, itemsOf, listed, phrases } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { yuanText } from "@/lib/kernel/money"
import { officialDate, officialMonth } from "@/lib/kernel/official/dates"
import { messageOfData } from "@/lib/kernel/sentence"
import { fullDayLabel, spanLabel, type Zone } from "@/lib/kernel/zoned"
import { type Allowance, isCost } from "../rules/allowance"
import { routeOf } from "../rules/phone"
import type { Price } from "../rules/price"
import { hasTimes, metresDriven, purposeOf, sharesPaid, UNNAMED } from "../rules/sheet"
import type { StatementItem } from "../rules/statement"
import type { NamedPayer } from "../schema/money"
import type { TripChanges, TripSheet } from "../schema/register"

export type Words = Translator<"carAccounts">

export const payerName = (t: Words, { kind, name }: NamedPayer): string =>
  kind === "office" ? t("payers.office") : name || t("payers.deleted")

/** "" without a warning. */
export const warningText = (t: Words, { warning, runsOutOn, balance }: Allowance, locale: Locale): string =>
  warning === null
    ? ""
    : t(`warnings.${warning}`, {
        month: runsOutOn ? officialMonth(runsOutOn, locale, false) : "",
        yuan: yuanText(-balance, locale),
      })

type SheetStop = TripSheet["stops"][number]

/** "崔毅上车", and what a stop has to do with a ride that was broken off. */
export const stopText = (t: Words, { kind, who, brokenOff, resumes }: SheetStop): string =>
  t(`slip.${resumes ? "resumed" : brokenOff && kind === "DROP_OFF" ? "brokenOff" : kind}`, { who })

/** Where a trip was broken off or takes over from one that was, or that it has lost its riders on the road; "" for any other. */
export function breakText(t: Words, { stops }: TripSheet, locale: Locale): string {
  if (stops.length === 0) return t("register.turnedBack")
  return phrases(
    [
      ...new Set(
        stops.map(({ kind, place, brokenOff, resumes }) =>
          resumes
            ? t("register.resumed", { place })
            : brokenOff && kind === "DROP_OFF"
              ? t("register.brokenOff", { place })
              : "",
        ),
      ),
    ],
    locale,
  )
}

/** "崔毅 36.00、高远 36.00" */
export const sharesText = (t: Words, trip: TripSheet, locale: Locale): string =>
  listed(
    sharesPaid(trip).map(({ payer, fen }) => `${payerName(t, payer)} ${yuanText(fen, locale, { withFen: true })}`),
    locale,
  )

/** What a line of a statement is for. A trip's distance is left out where its amount has been corrected since. */
export function itemText(
  t: Words,
  { entry, shares, fen, stands, corrects }: StatementItem,
  trip: TripSheet | undefined,
  zone: Zone,
  locale: Locale,
): string {
  const metres = trip && stands ? metresDriven(trip) : null
  const own = trip?.rides.filter(({ requestId }) => shares.some((share) => share.requestId === requestId)) ?? []
  const what = trip
    ? [
        trip.vehicle.name,
        routeOf(trip),
        breakText(t, trip, locale),
        own.length > 0
          ? listed([...new Set(own.map(({ purpose }) => purpose))].filter(Boolean), locale)
          : purposeOf(trip),
        metres === null ? "" : t("km", { km: metres / 1000 }),
        stands && (trip.rides.length > 1 || sharesPaid(trip).length > 1) ? t("statement.shared") : "",
      ]
    : [t(`entryKinds.${entry.kind}`)]
  // The note of a trip's entry is the reason of a correction.
  const text = phrases([...what, entry.tripId ? (corrects?.by.note ?? "") : entry.note], locale)
  if (!corrects) return text
  const yuan = (amount: number): string => yuanText(isCost(entry) ? 0 - amount : amount, locale, { withFen: true })
  const day = officialDate(fromMinutes(corrects.by.at), zone, locale)
  return t("statement.correction", { day, text, was: yuan(corrects.was), is: yuan(corrects.was + fen) })
}

/** A value in the record of a trip's corrections. */
export function changedText(t: Words, field: TripChanges[number]["field"], value: string): string {
  if (field === "state") return messageOfData(t, `states.${value}`)
  if (field !== "payer" || value === "") return value || "—"
  const named = (name: string): string =>
    name === UNNAMED.office ? t("payers.office") : name === UNNAMED.deleted ? t("payers.deleted") : name
  return enumerated(itemsOf(value).map(named))
}

/** "自有 · 轿车" */
export const pricedVehicles = (t: Words, { hired, kind }: Price): string =>
  `${t(hired ? "prices.hired" : "prices.owned")} · ${kind ? messageOfData(t, `vehicleKinds.${kind}`) : t("prices.anyKind")}`

export const approverText = (
  t: Translator<"carAccounts">,
  request: { approvedByName: string; selfApproved: boolean },
): string => (request.selfApproved ? t("slip.selfApproved", { name: request.approvedByName }) : request.approvedByName)

/** The day and the hours of a trip. Without times, its first and last day. */
export function whenText(trip: TripSheet, zone: Zone, locale: Locale): string {
  const from = fromMinutes(trip.from)
  const to = fromMinutes(trip.to)
  if (hasTimes(trip, zone)) return `${fullDayLabel(from, zone, locale)} ${spanLabel(from, to, zone, locale)}`
  return [...new Set([from, to].map((at) => fullDayLabel(at, zone, locale)))].join("–")
}

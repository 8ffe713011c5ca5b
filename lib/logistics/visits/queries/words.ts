import type { Say } from "next-intl"
import type { ServedRequest } from "@/lib/cars/cars/queries/requests"
import { fromMinutes } from "@/lib/kernel/interval"
import { clauses } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { sentenceText } from "@/lib/kernel/sentence"
import { dayAndTime, type Zone } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { stopTime } from "../rules/words"
import type { VisitLetter } from "../schema"
import type { VisitFinding } from "./visit"

// What the page and the papers of a visit say alike.

export const findingText = ({ sentence }: VisitFinding, zone: Zone, locale: Locale): string =>
  sentenceText(wordsFor(locale, "details"), sentence, { locale, zone })

export const letterText = (letter: VisitLetter | null, t: Say<"visits">): string =>
  letter
    ? t(`letter.texts.${letter.kind}`, { number: letter.number, day: letter.datedOn, count: letter.guests })
    : t("letter.none")

/** When, from where to where, how many, and with which car. */
export function rideWords(request: ServedRequest, seesPhones: boolean, zone: Zone, locale: Locale) {
  const t = wordsFor(locale, "visits")
  const { at, backAt, fromName, toName, rides, state } = request
  const cars = rides.map(({ vehicleName, plate, driverName, driverPhone }) =>
    [vehicleName, plate, driverName, seesPhones ? driverPhone : ""].filter(Boolean).join(" "),
  )
  const without =
    state === "RETURNED"
      ? t("rides.returned", { reason: request.returnReason })
      : t(state === "WAITING" ? "rides.waiting" : "rides.unserved")
  return {
    time:
      backAt === null ? dayAndTime(fromMinutes(at), zone, locale) : stopTime({ from: at, to: backAt }, zone, locale),
    route: `${fromName} ${backAt === null ? "→" : "↔"} ${toName}`,
    heads: request.groupCount + request.riders.length,
    car: cars.length > 0 ? clauses([...new Set(cars)], locale) : without,
  }
}

import type { Say } from "next-intl"
import { clockText } from "@/lib/kernel/day-minutes"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel } from "@/lib/kernel/zoned"
import type { Car, StopCard } from "../schema/phone"
import type { Round } from "../schema/round"

/** "1月12日 周二" for an ISO day; "" for none. */
export const dayWords = (day: string, locale: Locale): string => day && dayLabel(new Date(day), "UTC", locale)

export const daysWords = ({ fromDay, untilDay }: Pick<Round, "fromDay" | "untilDay">): string =>
  fromDay === untilDay ? fromDay : `${fromDay} – ${untilDay}`

/** "1月12日 周二 09:30". */
export const whenWords = (day: string, minute: number | null, locale: Locale): string =>
  [dayWords(day, locale), minute === null ? "" : clockText(minute)].join(" ").trim()

/** The cars that somebody has, and which of their two ways has none yet. */
export const carWords = (cars: readonly Car[], t: Say<"veterans">): string[] => [
  ...cars.map(({ leg, minute, vehicle, driver, phone }) =>
    t(`ride.${leg}`, { time: clockText(minute), car: [vehicle, driver, phone].filter(Boolean).join(" ") }),
  ),
  ...(cars.length < 2 ? [t(cars.length === 0 ? "ride.open" : "ride.otherWay")] : []),
]

/** The cars on a card. Somebody who has a result and no car does not wait for one. */
export const cardCarWords = (cars: readonly Car[], result: StopCard["result"], t: Say<"veterans">): string[] =>
  result !== "" && cars.length === 0 ? [] : carWords(cars, t)

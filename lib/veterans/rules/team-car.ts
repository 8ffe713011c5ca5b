import type { Say } from "next-intl"
import { clockText } from "@/lib/kernel/day-minutes"
import type { Car } from "../schema/phone"
import type { RoundLine } from "./lines"

/** Whether a team still drives to somebody on their day. Who was visited before it needs no call on it. */
export const isDrivenTo = ({ stop, veteran }: RoundLine, today: string): boolean =>
  veteran.diedOn === null &&
  stop.result !== "declined" &&
  (stop.day === today || (stop.day > today && stop.result === ""))

/** The car of a team's day; "" for a team that does without. */
export function teamCarWords(car: Car | null | undefined, t: Say<"veterans">): string {
  if (!car) return car === null ? t("teamCar.none") : ""
  const words = [car.vehicle, car.driver, car.phone].filter(Boolean).join(" ")
  return t("teamCar.leaves", { time: clockText(car.minute), car: words })
}

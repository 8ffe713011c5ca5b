import type { Say } from "next-intl"
import type { Round, StopState } from "../schema/round"
import type { Veteran } from "../schema/veteran"
import { carWords } from "./day-words"
import { type RoundLine, wantsCar } from "./lines"
import { isOnRoll } from "./roll"

type Words = Say<"veterans">

/** The cars of a line, and what is still open about them. */
export function rideWords(round: Round, { veteran, ride, state }: RoundLine, t: Words): string[] {
  if (!wantsCar(round, veteran)) return round.kind === "checkUp" ? [t("ride.ownWay")] : []
  if (!ride || (state !== "arranged" && ride.cars.length === 0)) return []
  return ride.state === "approval" ? [t("ride.approval")] : carWords(ride.cars, t)
}

/** Why somebody is not on the roll; "" for somebody who is. */
export const goneWords = (veteran: Veteran, today: string, t: Words): string =>
  veteran.diedOn ? t("roll.diedOn", { day: veteran.diedOn }) : isOnRoll(veteran, today) ? "" : t("roll.left")

/** Who comes to a check-up is not visited. */
export const stateWords = ({ kind }: Pick<Round, "kind">, state: StopState, t: Words): string =>
  state === "visited" ? t("states.visited", { checkUp: String(kind === "checkUp") }) : t(`states.${state}`)

// The rules that a team's phone runs itself. They import no schema at run time.

import type { StopCard, StopResult } from "../schema/phone"
import type { TeamDeed } from "../schema/round"
import { isAway, stageOf, wayAfter } from "./way"

function afterDeed(card: StopCard, deed: TeamDeed): StopCard {
  if (deed.kind === "wish") return { ...card, lastWish: { text: deed.text, done: false } }
  if (deed.kind === "mark") return { ...card, result: deed.result }
  const [hours = 0, minutes = 0] = deed.time.split(":").map(Number)
  return { ...card, way: card.way && wayAfter(card.way, deed.change, hours * 60 + minutes) }
}

/** A stop with the entries that have not been sent laid over it. */
export const withDeeds = (card: StopCard, deeds: readonly TeamDeed[]): StopCard =>
  deeds.filter(({ personId }) => personId === card.personId).reduce(afterDeed, card)

/** When somebody of a check-up needs their companion next, after midnight. */
function dueOf({ way, result, cars, minute }: StopCard): number {
  if (!way) return 0
  const leg = stageOf(way, result) === "toFetch" ? "OUT" : result === "" ? null : "BACK"
  return cars?.find((car) => car.leg === leg)?.minute ?? (leg === "OUT" ? minute : way.backMinute) ?? 0
}

/** The stop to show first: of those that are open, from today on, the one that is due soonest. */
export function nextStop(cards: readonly StopCard[], today: string): StopCard | undefined {
  const open = cards
    .filter(({ way, result }) => result === "" || (way && isAway(stageOf(way, result))))
    .sort((a, b) => a.day.localeCompare(b.day) || dueOf(a) - dueOf(b))
  return open.find(({ day }) => day >= today) ?? open[0]
}

type AtCall = Pick<StopCard, "personId" | "address" | "day" | "number" | "result">

/** The others of a team's call who are visited, or not met, with somebody: those of the same door of whom nothing else is settled. A check-up has none. */
export const reportedWith = <Card extends AtCall>(card: AtCall, ofTeam: readonly Card[], report: StopResult): Card[] =>
  (report !== "visited" && report !== "notMet") || card.result === report || card.number === 0 || card.address === ""
    ? []
    : ofTeam.filter(
        ({ personId, day, number, result }) =>
          personId !== card.personId &&
          day === card.day &&
          number === card.number &&
          (result === "" || (result === "notMet" && report === "visited")),
      )

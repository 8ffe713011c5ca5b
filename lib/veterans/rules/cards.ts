import { fingerprint } from "@/lib/kernel/fingerprint"
import { pick } from "@/lib/kernel/pick"
import type { StopCard } from "../schema/phone"
import { type RoundFacts, type RoundLine, wantsCar } from "./lines"
import { hasTransportNeeds, livingSpouse, transportNeedsOf } from "./roll"
import { isDrivenTo } from "./team-car"

/** The stops of a team by day and order, as it carries them. Nobody who has died is among them, also in a round that is closed. */
export function cardsOf(
  { round, veterans, teams, today }: RoundFacts,
  lines: readonly RoundLine[],
  teamId: string,
  lastWishes: ReadonlyMap<string, StopCard["lastWish"]> = new Map(),
): StopCard[] {
  const dead = veterans.filter(({ diedOn }) => diedOn !== null)
  const teamCars = teams.find(({ id }) => id === teamId)?.cars
  const lacksCar = (day: string): boolean =>
    day < today || lines.some((line) => line.stop.teamId === teamId && line.stop.day === day && isDrivenTo(line, today))
  return lines
    .filter(({ stop, veteran }) => stop.teamId === teamId && stop.day !== "" && veteran.diedOn === null)
    .sort((a, b) => a.stop.day.localeCompare(b.stop.day) || a.number - b.number)
    .map(({ veteran, stop, ride, ...line }) => ({
      ...pick(veteran, ["personId", "name", "phone", "household", "wishes"]),
      ...pick(line, ["address", "area", "number", "minute"]),
      ...pick(stop, ["day", "result"]),
      spouse: livingSpouse(veteran, dead),
      survives: veteran.standing === "spouse" ? veteran.spouse : undefined,
      teamCar: teamCars && (teamCars[stop.day] ?? (lacksCar(stop.day) ? null : undefined)),
      bring: [
        round.bring,
        round.kind === "papers" ? veteran.papers : "",
        round.kind === "checkUp" ? "" : veteran.bring,
      ].filter(Boolean),
      cars: wantsCar(round, { veteran, stop }) ? (ride?.cars ?? []) : null,
      way: line.way ?? undefined,
      needs: line.way && hasTransportNeeds(veteran) ? transportNeedsOf(veteran) : undefined,
      lastWish: lastWishes.get(veteran.personId) ?? null,
    }))
}

/** The cards that are printed: those who have declined are not called on. */
export const onRoute = (cards: readonly StopCard[]): StopCard[] => cards.filter(({ result }) => result !== "declined")

/** Differs whenever a printed route would send its team to another person, door or day, or name another car or need. */
export const routeMark = (cards: readonly StopCard[]): string =>
  fingerprint(
    JSON.stringify(
      onRoute(cards).map((card) =>
        pick(card, ["name", "spouse", "address", "day", "minute", "cars", "needs", "teamCar"]),
      ),
    ),
  )

/** The teams that still have stops to make, and whose printed route differs from the plan. */
export const teamsWithStaleRoute = (facts: RoundFacts, lines: readonly RoundLine[]): RoundFacts["teams"] =>
  facts.teams.filter(({ id, printed }) => {
    const isAhead = facts.stops.some(({ teamId, day }) => teamId === id && day >= facts.today)
    return printed !== "" && !facts.round.closed && isAhead && printed !== routeMark(cardsOf(facts, lines, id))
  })

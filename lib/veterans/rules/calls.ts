import type { Say } from "next-intl"
import type { Round } from "../schema/round"
import { homeKey } from "./address"

type AtHome = { readonly address: string }

/** How many households these people are. Somebody without an address counts as one. */
export const callsAmong = (people: readonly AtHome[]): number =>
  new Set(people.map(({ address }, at) => homeKey(address) || at)).size

/** Visits are counted by household, and a check-up by person. */
export const countWords = ({ kind }: Pick<Round, "kind">, people: readonly AtHome[], t: Say<"veterans">): string =>
  kind === "checkUp"
    ? t("paper.people", { count: people.length })
    : t("paper.households", { calls: callsAmong(people), count: people.length })

/** How many of `count` more calls each team takes, so that all have about as many. `had`: what each has already. */
export function evenShares(had: readonly number[], count: number): number[] {
  const totals = [...had]
  for (let given = 0; given < count; given++) {
    const least = Math.min(...totals)
    totals[totals.indexOf(least)] = least + 1
  }
  return totals.map((total, team) => total - (had[team] ?? 0))
}

/** The name that is proposed for one more team. */
export function freeTeamName(
  teams: readonly { name: string }[],
  t: Say<"veterans">,
  number = teams.length + 1,
): string {
  const proposed = t("team.proposed", { number })
  return teams.some(({ name }) => name === proposed) ? freeTeamName(teams, t, number + 1) : proposed
}

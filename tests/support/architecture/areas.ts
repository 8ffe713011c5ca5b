import { existsSync, readdirSync, readFileSync } from "node:fs"

const LIB = new URL("../../../lib/", import.meta.url)

/** The folders of lib, each with the areas that its area.json says it needs. */
export const NEEDS: ReadonlyMap<string, readonly string[]> = new Map(
  readdirSync(LIB)
    .filter((area) => area !== "generated")
    .map((area) => [area, JSON.parse(readFileSync(new URL(`${area}/area.json`, LIB), "utf8")).needs]),
)

const WITH_ONE_NOUN = [...NEEDS.keys()].filter((area) => existsSync(new URL(`${area}/noun.ts`, LIB)))

/** An area with a single noun has no folder for it: lib/seating/rules, but lib/cars/dispatch/rules. */
export const isOneNoun = (area: string): boolean => WITH_ONE_NOUN.includes(area)

const WITHOUT_NOUNS = ["kernel", "platform", "cli", "generated"]

/** The noun of a path below lib/ or below a project of tests, given as its parts; the area's name where it has no folders of nouns. */
export const nounIn = ([area = "", folder = ""]: readonly string[]): string =>
  NEEDS.has(area) && !WITHOUT_NOUNS.includes(area) && !isOneNoun(area) ? folder : area

/** The longest chain of areas that begins with this one. Throws for a circle. */
export function chainFrom(area: string, needs = NEEDS, above: readonly string[] = []): string[] {
  if (above.includes(area)) throw new Error(`a circle: ${[...above, area].join(" → ")}`)
  const chains = (needs.get(area) ?? []).map((needed) => chainFrom(needed, needs, [...above, area]))
  return [area, ...chains.reduce((longest, chain) => (chain.length > longest.length ? chain : longest), [])]
}

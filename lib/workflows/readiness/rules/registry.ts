import type { Facts } from "@/lib/core/contracts/facts"
import type { Noun } from "@/lib/core/contracts/noun"
import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import type { EventPart, NowPart, OfficePart } from "@/lib/core/findings/rules/details"
import type { CheckSet, MendPages } from "@/lib/core/findings/schema"
import { type AreasOff, isNounOff } from "@/lib/core/office/schema/areas"
import type { FontPart } from "@/lib/core/people/facts"
import type { WordsPart } from "@/lib/session/documents/facts"
import { DECLARED, NOUNS } from "@/lib/workflows/nouns/list"
import type { EventRows } from "@/lib/workflows/nouns/tables"
import { CONGRESS_CHECKS } from "./congress-checks"

/** What the facts of every noun may ask for beside rows. */
export type Given = EventPart & NowPart & OfficePart & WordsPart & FontPart

/** The facts of these nouns in one type. A noun that asks for what no table and no noun before it has ends it, and is named. */
type Gathered<Nouns, Known> = Nouns extends readonly [infer First extends Noun, ...infer Rest]
  ? First extends { facts: { of: (rows: infer Read, earlier: infer Earlier, known?: never) => infer Own } }
    ? [EventRows, Known] extends [Read, Earlier]
      ? Gathered<Rest, Known & Own>
      : { factsCannotBeServed: First["name"] }
    : Gathered<Rest, Known>
  : Known

/** All that the checks read of an event. */
export type EventSnapshot = Gathered<typeof DECLARED, Given>

/** The facts of all nouns, in the order in which they build on each other. */
export const FACTS: readonly Facts[] = NOUNS.map(({ facts }) => facts).filter((facts) => facts !== undefined)

/** An empty snapshot, to which each of `FACTS` adds its own. `Gathered` has made sure that they fit. */
export const snapshotBegun = (given: Given): EventSnapshot => ({ ...given }) as EventSnapshot

const pages: MendPages = Object.assign({}, ...NOUNS.map(({ mendPages }) => mendPages))
const placeOf = ({ checkOrder = Number.MAX_SAFE_INTEGER }: Noun): number => checkOrder

const withoutCongressChecks = (set: CheckSet<EventSnapshot>): CheckSet<EventSnapshot> => ({
  ...set,
  checks: Object.fromEntries(Object.entries(set.checks).filter(([code]) => !CONGRESS_CHECKS.has(code))),
  find: (snapshot) => set.find(snapshot).filter(({ code }) => !CONGRESS_CHECKS.has(code)),
})

/** The checks of the areas that are switched on, for a kind of event. This does not compile when one reads what the facts of no noun give. */
export const checksInUse = (off: AreasOff, assembly: Assembly = "congress"): readonly CheckSet<EventSnapshot>[] =>
  DECLARED.filter(({ name }) => !isNounOff(name, off))
    .sort((a, b) => placeOf(a) - placeOf(b))
    .flatMap((noun): readonly CheckSet<EventSnapshot>[] => ("checks" in noun ? noun.checks : []))
    .map((set) => ({ ...(ASSEMBLIES[assembly].followsCongressRules ? set : withoutCongressChecks(set)), pages }))

export const CHECKS = checksInUse([])

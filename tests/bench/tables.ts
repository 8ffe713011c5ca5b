import loadHighs from "highs"
import { checkSeating } from "@/lib/seating/rules/check"
import { partiesOf } from "@/lib/seating/rules/parties"
import { seatHall } from "@/lib/seating/rules/seat-hall"
import type { SeatHallInput, SeatHallResult } from "@/lib/seating/schema"
import { constraint } from "@/lib/seating/schema/constraint"
import { tableSettings } from "@/lib/seating/schema/table"
import { plantedDinner, seededDice } from "../support/tables/planted"
import { type BenchLine, ms } from "./line"
import { REFERENCE_MS } from "./table"
import { timed } from "./timed"

const SEEDS = 5
const SMALL_CASES = 30
const WISHES = 14

/** Broken hard rules, split parties and people without a seat. */
function faultsOf(input: SeatHallInput, { assignments: seats, unseated }: SeatHallResult): number {
  const findings = checkSeating({ ...input, seats, holds: [] })
  const isFault = ({ code, severity }: (typeof findings)[number]): boolean =>
    code === "party_split" || severity === "blocksPublishing"
  return unseated.length + findings.filter(isFault).length
}

function gala(): BenchLine[] {
  const runs = Array.from({ length: SEEDS }, (_, at) => {
    const { input } = plantedDinner(at + 1, { tables: 100, chairs: 10, parties: 300, rules: 100 })
    const run = timed(() => seatHall(input))
    return { ms: run.ms, faults: faultsOf(input, run.value) }
  })
  const times = runs.map((run) => run.ms).sort((a, b) => a - b)
  const name = "Dinner of 1,000 with 300 parties and 100 rules"
  const note = `slowest of ${SEEDS} seeds; median ${times[Math.floor(SEEDS / 2)]?.toFixed(0)} ms`
  const faults = runs.reduce((sum, run) => sum + run.faults, 0)
  return [
    ms(name, Math.max(...times), 2 * REFERENCE_MS, note),
    { name: `${name}: rules broken, parties split or guests unseated`, value: faults, unit: "faults", limit: 0 },
  ]
}

/** Four full tables of six, with wishes of several weights that pairs sit together or apart. Nothing else has a cost. */
function smallDinner(seed: number): SeatHallInput {
  const { input } = plantedDinner(seed, { tables: 4, chairs: 6, parties: 6, rules: 0 })
  const below = seededDice(-seed)
  const hosts = partiesOf(input.participants).map(([host]) => host?.id)
  const constraints = Array.from({ length: WISHES }, (_, number) => {
    const first = below(hosts.length)
    const people = [hosts[first], hosts[(first + 1 + below(hosts.length - 1)) % hosts.length]]
    return constraint.parse({
      id: `wish-${number}`,
      kind: below(3) ? "together" : "apart",
      people,
      weight: 1 + below(100),
    })
  })
  return { ...input, constraints, tables: tableSettings.parse({ delegations: "free" }) }
}

/** The same as an integer programme: x = a party at a table, y = a broken wish. */
function programmeOf({ participants, constraints = [], geometry }: SeatHallInput): string {
  const parties = partiesOf(participants)
  const partyOf = (id: string): number => parties.findIndex((party) => party.some((member) => member.id === id))
  const tables = [...geometry.tables.keys()]
  const chairs = geometry.seats.length / tables.length
  const rows = [
    ...parties.map((_, party) => `${tables.map((table) => `x${party}_${table}`).join(" + ")} = 1`),
    ...tables.map(
      (table) => `${parties.map(({ length }, party) => `${length} x${party}_${table}`).join(" + ")} <= ${chairs}`,
    ),
    ...constraints.flatMap((wish, at) => {
      const [a, b] = "people" in wish ? wish.people.map(partyOf) : []
      return tables.map((table) =>
        wish.kind === "apart"
          ? `x${a}_${table} + x${b}_${table} - y${at} <= 1`
          : `x${a}_${table} - x${b}_${table} - y${at} <= 0`,
      )
    }),
  ]
  const goal = constraints.map(({ weight }, at) => `${weight} y${at}`).join(" + ")
  const binary = parties.flatMap((_, party) => tables.map((table) => `x${party}_${table}`))
  return ["Minimize", goal, "Subject To", ...rows, "Binary", ...binary, "End"].join("\n")
}

async function besideOptimum(): Promise<BenchLine> {
  const highs = await loadHighs()
  const cases = Array.from({ length: SMALL_CASES }, (_, at) => {
    const input = smallDinner(at + 1)
    const own = timed(() => seatHall(input))
    const proved = timed(() => highs.solve(programmeOf(input), { mip_rel_gap: 0 }))
    if (proved.value.Status !== "Optimal") throw new Error(`HiGHS ended with ${proved.value.Status}`)
    const cost = own.value.verdicts.reduce((sum, verdict) => sum + verdict.cost, 0)
    const isBest = faultsOf(input, own.value) === 0 && cost === Math.round(proved.value.ObjectiveValue)
    return { own: own.ms, proved: proved.ms, isBest }
  })
  const total = (by: "own" | "proved"): string => cases.reduce((sum, run) => sum + run[by], 0).toFixed(0)
  return {
    name: `Tables, ${SMALL_CASES} small cases: not at the proved optimum`,
    value: cases.filter(({ isBest }) => !isBest).length,
    unit: "cases",
    limit: 0,
    note: `${total("own")} ms against ${total("proved")} ms for HiGHS`,
  }
}

/** Seating at tables: a large dinner with a planted solution, and small ones beside the optimum that HiGHS proves. */
export const bench = async (): Promise<BenchLine[]> => [...gala(), await besideOptimum()]

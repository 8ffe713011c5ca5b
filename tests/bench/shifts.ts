import { proposeFill } from "@/lib/session/shifts/rules/fill"
import { ROTA_LIMITS } from "@/lib/session/shifts/schema"
import { fillProver } from "../support/shifts/highs"
import { anyRota, type RotaShape } from "../support/shifts/rotas"
import { type BenchLine, ms } from "./line"
import { REFERENCE_MS } from "./table"
import { timed } from "./timed"

const SIZE = { shifts: 200, helpers: 80, byHand: 0.2 }
/** Enough helpers; barely enough; far too few; one crowded day on which they are often away. */
const SHAPES: readonly RotaShape[] = [
  { ...SIZE, days: 3, needed: 4, engagements: 2, hours: [2, 3, 4] },
  { ...SIZE, days: 2, needed: 5, engagements: 4, hours: [1, 1.5, 2, 3, 4] },
  { ...SIZE, days: 2, needed: 8, engagements: 4, hours: [1, 2, 3, 4] },
  { ...SIZE, days: 1, needed: 2, engagements: 8, hours: [0.5, 1, 2, 3.5, 6] },
]
const SEEDS = [101, 102, 103]

function atTheLimits(): BenchLine {
  const { shifts, helpers, needed } = ROTA_LIMITS
  const facts = anyRota(1, { shifts, helpers, needed, days: 100, engagements: 20, hours: [0.5, 1, 2, 4], byHand: 0.2 })
  const run = timed(() => proposeFill(facts, 0))
  return ms("The largest rota that is allowed", run.ms, 3000, `${run.value.added.length} places filled`)
}

/** Filling a rota, beside the most places that HiGHS proves can be filled. */
export async function bench(): Promise<BenchLine[]> {
  const rotas = SEEDS.flatMap((seed) => SHAPES.map((shape) => anyRota(seed, shape)))
  const own = rotas.map((facts) => timed(() => proposeFill(facts, 0).added.length))
  const prove = await fillProver()
  const proved = rotas.map((facts) => timed(() => prove(facts, 0)))
  const total = (runs: typeof own, of: "ms" | "value"): number =>
    Math.round(runs.reduce((sum, run) => sum + run[of], 0))
  return [
    ms(
      `200 shifts from 80 helpers: the slowest of ${rotas.length}`,
      Math.max(...own.map((run) => run.ms)),
      REFERENCE_MS,
    ),
    {
      name: "The same rotas: not filled as far as by HiGHS",
      value: own.filter(({ value }, at) => value !== proved[at]?.value).length,
      unit: "cases",
      limit: 0,
      note: `${total(own, "value")} places in ${total(own, "ms")} ms, against ${total(proved, "value")} in ${total(proved, "ms")} ms`,
    },
    atTheLimits(),
  ]
}

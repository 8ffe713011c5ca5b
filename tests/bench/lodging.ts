import { allocate } from "@/lib/logistics/lodging/rules/allocate"
import { prover } from "../support/lodging/highs"
import { anyProblem, guest, type Problem, scoreOf, sessionProblem } from "../support/lodging/problems"
import { type BenchLine, ms } from "./line"
import { commandGrowth } from "./lodging/growth"
import { timed, warm } from "./timed"

const SMALL_CASES = 20

const solve = ({ guests, rooms }: Problem) => allocate(guests, rooms)

function whole(name: string, problem: Problem, limit: number): BenchLine {
  const run = timed(() => solve(problem))
  const score = scoreOf(problem, run.value)
  if (score?.lodged !== problem.guests.length) throw new Error(`${name}: ${JSON.stringify(score)}`)
  const groups = new Set(problem.guests.map(({ group }) => group)).size
  return ms(name, run.ms, limit, `${groups} delegations on ${score.floors} floors in all`)
}

/** Small cases of every kind, beside the optimum that HiGHS proves for them. */
async function besideOptimum(): Promise<BenchLine[]> {
  const prove = await prover()
  const cases = Array.from({ length: SMALL_CASES }, (_, at) => {
    const problem = anyProblem(at + 1, 16 + ((at + 1) % 9), 9, 3, 4)
    const [own, proved] = [timed(() => solve(problem)), timed(() => prove(problem))]
    const score = scoreOf(problem, own.value)
    return { own, proved, isBest: score?.worth === proved.value }
  })
  const [own = 0, proved = 0] = (["own", "proved"] as const).map((by) =>
    cases.reduce((sum, one) => sum + one[by].ms, 0),
  )
  const note = `${own.toFixed(0)} ms against ${proved.toFixed(0)} ms`
  return [
    {
      name: `Beds, ${SMALL_CASES} small cases: not at the proved optimum`,
      value: cases.filter(({ isBest }) => !isBest).length,
      unit: "cases",
      limit: 0,
    },
    {
      name: "Beds, the same cases: faster than HiGHS",
      value: proved / own,
      unit: "times",
      limit: 10,
      least: true,
      note,
    },
  ]
}

export async function bench(): Promise<BenchLine[]> {
  const first = whole("Beds for 400 people in 224 rooms", sessionProblem(2, 400, 224), 500)
  const large = sessionProblem(1, 3000, 1680)
  const second = whole("Beds for 3,000 people", large, 5000)
  const rooms = solve(large)
  const guests = [
    ...large.guests.map((one) => ({ ...one, roomId: rooms.get(one.id) })),
    guest("late", { sex: "FEMALE", group: "团3", single: true, stepFree: true }),
  ]
  const late = warm(() => ({ ...large, guests }), solve)
  const note = `${scoreOf({ ...large, guests }, late.value)?.moved} moved`
  const change = ms("Beds for 3,000 people: one late change", late.ms, 100, note)
  return [first, second, change, await commandGrowth(), ...(await besideOptimum())]
}

import { expect, test } from "vitest"
import { planTours } from "@/lib/cars/dispatch/rules/tours/plan"
import type { TourPlan, TourProblem, TourStop } from "@/lib/cars/dispatch/schema/tours"
import { COUNTY, randomRound } from "@/tests/support/dispatch/days"
import { faultsOfTours } from "@/tests/support/dispatch/evaluate-day"
import { diceOf } from "@/tests/support/dispatch/instances"

const team = (id: string, minutes = 420) => ({ id, base: "office", days: [{ day: "Monday", minutes }] })
const stop = (id: string, place: string | null, more: Partial<TourStop> = {}): TourStop => ({
  id,
  place,
  minutes: 20,
  ...more,
})
const tourOf = ({ tours }: TourPlan): Map<string, string> =>
  new Map(tours.flatMap(({ team: id, day, stops }) => stops.map((visited) => [visited, `${id} ${day}`] as const)))

test("neighbours go to one team", () => {
  const stops = [stop("a", "east"), stop("b", "city"), stop("c", "south"), stop("d", "city")]
  const { tours } = planTours({ travel: COUNTY, teams: [team("1"), team("2")], stops })
  expect(tours.map((tour) => [tour.stops.toSorted().join(""), tour.travelMinutes]).sort()).toEqual([
    ["ac", 100],
    ["bd", 120],
  ])
})

test("what cannot be placed is named, and a stop without travel times is planned if minutes are assumed", () => {
  const stops = [
    stop("a", "hotel"),
    stop("b", null),
    stop("c", "village"),
    stop("d", "hotel", { days: ["Sunday"] }),
    stop("a", "east"),
    stop("e", "east", { minutes: -1 }),
  ]
  const problem: TourProblem = { travel: COUNTY, teams: [team("1", 200)], stops }
  const plan = planTours(problem)
  expect(plan.tours.map((tour) => tour.stops)).toEqual([["a"]])
  expect(plan.unplaced.map((left) => `${left.stop} ${left.code}`)).toEqual([
    "b no_travel_time",
    "d no_team",
    "a duplicate_id",
    "e bad_number",
    "c no_time",
  ])
  expect(planTours({ ...problem, assumedMinutes: 15 })).toMatchObject({ assumed: ["b"], tours: [{ minutes: 80 }] })
})

test("a team without a base begins at its first stop", () => {
  const { tours } = planTours({
    travel: COUNTY,
    teams: [{ ...team("1"), base: undefined }],
    stops: [stop("a", "east"), stop("b", "south")],
  })
  expect(tours).toMatchObject([{ arrivals: [0, 35], minutes: 55 }])
})

test("the teams get about equal work, even if all live in one street", () => {
  const stops = Array.from({ length: 12 }, (_, index) => stop(`v${index}`, "hotel"))
  const { tours } = planTours({ travel: COUNTY, teams: [team("1"), team("2"), team("3")], stops })
  expect(tours.map((tour) => tour.stops.length)).toEqual([4, 4, 4])
})

test("a tour of seven stops is as short as the best of all orders", () => {
  for (let seed = 1; seed <= 5; seed++) {
    const problem = randomRound(7, 1, 1, seed)
    const way = (from: number, to: number): number => problem.travel.minutes[from][to] ?? NaN
    const shortest = (from: number, left: number[]): number =>
      left.length === 0
        ? way(from, 0)
        : Math.min(
            ...left.map(
              (next) =>
                way(from, next) +
                shortest(
                  next,
                  left.filter((other) => other !== next),
                ),
            ),
          )
    expect(planTours(problem).tours.map((tour) => tour.travelMinutes)).toEqual([shortest(0, [1, 2, 3, 4, 5, 6, 7])])
  }
})

test("in random rounds nobody is lost, and after a change the done stay first and the others keep their tour", () => {
  let unplaced = 0
  for (let seed = 1; seed <= 20; seed++) {
    const { chance, between } = diceOf(seed)
    const round = randomRound(between(40, 80), 2, 2, seed)
    const stops = round.stops.map((own) =>
      chance() < 0.15 ? { ...own, teams: ["t1"], days: [`d${between(0, 1)}`] } : own,
    )
    const problem = { ...round, stops: stops.slice(3) }
    const plan = planTours(problem, { steps: 200 })
    expect(faultsOfTours(problem, plan), `seed ${seed}`).toEqual([])
    unplaced += plan.unplaced.length
    const done = plan.tours[0].stops.slice(1, 3)
    const changed = {
      ...round,
      previous: plan.tours,
      stops: stops.map((own) => ({ ...own, done: done.includes(own.id) })),
    }
    const again = planTours(
      {
        ...changed,
        teams: round.teams.map((own) => ({ ...own, days: own.days.map(({ day }) => ({ day, minutes: 900 })) })),
      },
      { steps: 200 },
    )
    expect(again.unplaced, `seed ${seed}`).toEqual([])
    expect(again.tours[0].stops.slice(0, 2)).toEqual(done)
    for (const [id, tour] of tourOf(plan)) expect(tourOf(again).get(id), `seed ${seed}`).toBe(tour)
  }
  expect(unplaced).toBeGreaterThan(0)
})

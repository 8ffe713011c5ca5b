import { pickerOf, randomOf } from "@/tests/support/random"
import { ROLE_STEP_NAMES, ROTA_STEP_NAMES, STEP_NAMES, type Step, type StepName, TELLING } from "./week"

const IN_SESSION: readonly StepName[] = ["close a meeting", "join", "give a new post"]
const SIDE_STEPS: readonly StepName[] = [...ROTA_STEP_NAMES, ...ROLE_STEP_NAMES]
/** The auditor's counts assume that the deputies stay the same people. */
const ONLY_IN_TOUR: StepName = "change the right to vote"
/** Steps that have something to do only after another. */
const SEQUELS: Partial<Record<StepName, StepName[]>> = {
  "move at the desk": ["undo"],
  "close a seat": ["undo"],
  "leave at the desk": ["undo", "withdraw leave"],
  "leave by phone": ["withdraw leave", "publish"],
  "move in the draft": ["publish"],
  "cancel in the draft": ["publish"],
  "move the followed meeting in the draft": ["publish", "widen the following post"],
  "put on a post": ["undo in the rota", "confirm posts"],
  "take off a post": ["undo in the rota"],
  "move a post": ["undo in the rota", "confirm posts"],
  "delete a post": ["undo in the rota"],
  "a helper falls ill": ["undo in the rota", "put on a post"],
}

const TOUR: readonly StepName[] = [
  "tick one",
  "tick the group",
  "copy without ticking",
  "tell everybody",
  "move at the desk",
  "undo",
  "move and publish",
  "move the small meeting",
  "change a bed",
  "change a bus",
  "change a departure",
  "change a meal",
  "change a shift",
  "change the task",
  "change the car ride",
  "send the mail",
  "close a seat",
  "close a seat",
  "leave at the desk",
  "pass hours",
  "withdraw leave",
  "move in the draft",
  "cancel in the draft",
  "leave by phone",
  "publish",
  "pass a night",
  "change and change back",
  "copy, change, tick",
  "tell everybody",
]
const numbered = (names: readonly StepName[]): Step[] => names.map((name, n) => [name, n + 1])
/** Every step that needs no past day, in an order in which each has something to do. */
export const BEFORE_SESSION: readonly Step[] = numbered(TOUR)

const TO_SECOND_DAY: readonly StepName[] = Array(5).fill("pass a night")
export const SECOND_DAYS: Readonly<Record<string, readonly Step[]>> = {
  "leave and a newcomer after an unclosed meeting": numbered([...TO_SECOND_DAY, "leave at the desk", "join"]),
  "a return and a new post after a closed meeting": numbered([
    "leave at the desk",
    ...TO_SECOND_DAY,
    "close a meeting",
    "withdraw leave",
    "give a new post",
  ]),
}

/** Every step of the rota, with each fate of the meeting that a post follows. */
export const ROTA_TOUR: readonly Step[] = numbered([
  "confirm posts",
  "tell everybody",
  "put on a post",
  "take off a post",
  "undo in the rota",
  "move a post",
  "confirm posts",
  "change a post and change back",
  "copy, change a post, tick",
  "move the followed meeting in the draft",
  "widen the following post",
  "confirm posts",
  "tell everybody",
  "publish",
  "delete a post",
  "tell everybody",
  "undo in the rota",
  "a helper falls ill",
  "leave at the desk",
  "tell everybody",
  "undo",
  "cancel in the draft",
  "tell everybody",
  "publish",
  "tell everybody",
])

/** Every step of the stage, the vote, the driver and the visit. */
export const ROLE_TOUR: readonly Step[] = numbered([
  "tell everybody",
  "replace a speaker",
  "change the driver",
  "move the visit's stop",
  "replace the host",
  "change the right to vote",
  "tell everybody",
  "change the right to vote",
  "move the visit's stop",
  "remove the guest",
  "change a role and change back",
  "copy, change a role, tick",
  "tell everybody",
])

/** Puts changes of the rota and of roles before some steps. They have their own random numbers, so a seed's other steps do not depend on them. */
function addSideSteps(steps: readonly Step[], seed: number): Step[] {
  const random = randomOf(seed + 1e6)
  const pick = pickerOf(random)
  return steps.flatMap((step) => {
    if (random(5) > 0) return [step]
    const name = pick(SIDE_STEPS.filter((other) => other !== "undo in the rota" && other !== ONLY_IN_TOUR))
    const names = SEQUELS[name] && random(3) > 0 ? [name, pick(SEQUELS[name])] : [name]
    return [...names.map((added): Step => [added, random(1e6)]), step]
  })
}

export const UNTOLD_BEFORE_LEAVE: readonly StepName[] = [
  "tell everybody",
  "move and publish",
  "leave at the desk",
  "tell everybody",
  "withdraw leave",
  "publish",
  "tell everybody",
]

/** About forty steps over seven days. Half of the weeks begin with everybody told, and all end so. */
export function stepsOf(seed: number): Step[] {
  const random = randomOf(seed)
  const pick = pickerOf(random)
  const others: StepName[] = [...TELLING, "undo", "publish", "withdraw leave", "pass a night", "pass hours"]
  const changes = STEP_NAMES.filter((name) => ![...others, ...IN_SESSION, ...SIDE_STEPS].includes(name))
  const frequent: StepName[] = ["move at the desk", "leave at the desk", "change and change back", "copy, change, tick"]
  const names: StepName[] = seed % 2 === 0 ? ["tell everybody"] : []
  for (const [day, count] of [2, 1, 1, 3, 3, 2, 1].entries()) {
    if (day > 0) names.push("pass a night")
    for (let n = 0; n < count; n++) {
      const name = pick([...changes, ...frequent])
      names.push(name)
      if (random(2) === 0) names.push(pick(TELLING))
      if (SEQUELS[name] && random(3) > 0) names.push(pick(SEQUELS[name]))
      if (random(5) === 0) names.push("pass hours")
    }
  }
  const steps = [...names, "tell everybody" as const].map((name): Step => [name, random(1e6)])
  // The list changes on the session's second and third mornings, when half of the clerks close a meeting.
  const lastNights = steps.filter(([name]) => name === "pass a night").slice(-2)
  return addSideSteps(steps, seed).flatMap((step) => {
    if (!lastNights.includes(step)) return [step]
    const change = pick<StepName>(["join", "give a new post", "leave at the desk", "withdraw leave"])
    const morning: StepName[] = random(2) === 0 ? ["close a meeting", change] : [change]
    return [step, ...morning.map((name): Step => [name, random(1e6)])]
  })
}

/** Leaves out ever smaller runs of steps as long as the rest still fails, with at most `replays` tries. */
export async function shorten(
  steps: readonly Step[],
  fails: (steps: readonly Step[]) => Promise<boolean>,
  replays: number,
): Promise<readonly Step[]> {
  let shortest = steps
  let left = replays
  for (let size = steps.length - 1; size >= 1; size = Math.floor(size / 2))
    // The last step is the one that failed, so it stays.
    for (let end = shortest.length - 1; end > 0 && left > 0; end -= size, left--) {
      const fewer = [...shortest.slice(0, Math.max(0, end - size)), ...shortest.slice(end)]
      if (await fails(fewer)) shortest = fewer
    }
  return shortest
}

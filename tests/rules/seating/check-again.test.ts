import { expect, test } from "vitest"
import type { Participant } from "@/lib/core/people/schema"
import { checkSeating } from "@/lib/seating/rules/check"
import { withClosed } from "@/lib/seating/rules/closed-seats"
import { seatHall } from "@/lib/seating/rules/seat-hall"
import type { PlanToCheck } from "@/lib/seating/schema/plan-to-check"
import { pickerOf, randomOf } from "@/tests/support/random"
import { inventedName } from "@/tests/support/roster-file"
import { ask, sampleHall, sampleRoster } from "./sample"

type Edit = (plan: PlanToCheck) => Partial<PlanToCheck>

/** Each keeps the objects that it does not change, as the server and the search for a late change do. */
function editsOf(random: (below: number) => number): Record<string, Edit> {
  const pick = pickerOf(random)
  const deputyIn = ({ participants }: PlanToCheck) => pick(participants.filter(({ category }) => category === "DEPUTY"))
  const freeSeatIn = ({ geometry, seats }: PlanToCheck) =>
    pick(geometry.seats.filter(({ id }) => seats.every(({ seatId }) => seatId !== id))).id
  const patch = (plan: PlanToCheck, values: Partial<Participant>) => {
    const deputy = deputyIn(plan)
    return { participants: plan.participants.map((person) => (person === deputy ? { ...person, ...values } : person)) }
  }
  return {
    rename: (plan) => patch(plan, { name: inventedName(random(5000)) }),
    promote: (plan) => patch(plan, { duty: "团长" }),
    regroup(plan) {
      const { groupId, groupName } = deputyIn(plan)
      return patch(plan, { groupId, groupName })
    },
    move(plan) {
      const [moved, seatId] = [pick(plan.seats), freeSeatIn(plan)]
      return { seats: plan.seats.map((seat) => (seat === moved ? { ...seat, seatId } : seat)) }
    },
    hold: (plan) => ({ holds: [{ seatId: freeSeatIn(plan), forParticipationId: deputyIn(plan).id }] }),
    reserve: (plan) => ({ reserves: [{ seatId: freeSeatIn(plan), groupId: deputyIn(plan).groupId ?? "" }] }),
    close: (plan) => ({ geometry: withClosed(plan.geometry, [pick(plan.seats).seatId]) }),
    heads: ({ settings }) => ({ settings: { ...settings, headsInFront: !settings.headsInFront } }),
    rule: ({ customs }) => ({ customs: { ...customs, strokeRule: pick(["name", "surname", "published"] as const) } }),
    excuse(plan) {
      const people = Array.from({ length: 20 }, () => deputyIn(plan).id)
      return { constraints: [{ id: "apart", kind: "apart", people, distance: 1, weight: 1, active: true, note: "" }] }
    },
  }
}

test("a plan that is checked after each edit gives what a copy gives that was never checked", async () => {
  const input = ask(sampleHall(), await sampleRoster(), { chairGroup: "一" })
  const { assignments, holds } = seatHall(input)
  const random = randomOf(1)
  const edits = Object.entries(editsOf(random))
  let plan: PlanToCheck = { ...input, seats: assignments, holds }
  const seen = new Set<string>()
  for (let step = 0; step < 300; step++) {
    const [name, edit] = pickerOf(random)(edits)
    plan = { ...plan, ...edit(plan) }
    const found = checkSeating(plan)
    const participants = structuredClone(plan.participants)
    expect(found, `step ${step}: ${name}`).toEqual(checkSeating({ ...plan, participants }))
    for (const { code } of found) seen.add(code)
  }
  expect([...seen]).toEqual(expect.arrayContaining(["delegation_split", "head_not_in_front", "stroke_order"]))
})

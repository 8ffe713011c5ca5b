import { expect, test } from "vitest"
import { ALONE, boardOf, fits, put, type Spot, TAKEN, takeOut } from "@/lib/logistics/lodging/rules/allocate/board"
import { chooseAround } from "@/lib/logistics/lodging/rules/allocate/refill"
import { anyProblem, guest, night, room } from "@/tests/support/lodging/problems"
import { pickerOf, randomOf } from "@/tests/support/random"

test("the board lists exactly the rooms with an empty bed, whoever comes and goes", () => {
  const { guests, rooms } = anyProblem(1, 40, 12)
  const taken = [{ arrivesOn: night(0), leavesOn: night(4) }]
  const others = Array.from({ length: 600 }, (_, at) => room(String(1000 + at), 2, { taken }))
  const board = boardOf(guests, [...rooms, ...others])
  const pick = pickerOf(randomOf(1))
  const idsOf = (some: readonly Spot[]): string[] => some.map(({ id }) => id).sort()
  let withSingles = 0
  for (let step = 0; step < 200; step++) {
    const [one, offered] = [pick(board.guests), pick(board.rooms.slice(0, rooms.length))]
    takeOut(board, one)
    if (fits(board, one, offered)) put(board, one, offered)
    for (const [at, { open, alone }] of board.spare.slice(0, 4).entries()) {
      const spare = board.rooms.filter(({ count, holder, beds }) => count[at] < beds && holder[at] !== TAKEN)
      expect(idsOf(open)).toEqual(idsOf(spare.filter(({ holder }) => holder[at] !== ALONE)))
      expect(idsOf(alone)).toEqual(idsOf(spare.filter(({ holder }) => holder[at] === ALONE)))
      if (alone.length > 0) withSingles++
    }
  }
  expect(withSingles).toBeGreaterThan(50)
})

test("a step finds the last empty bed among 2,000 rooms without looking into the others", () => {
  const board = boardOf(
    Array.from({ length: 3999 }, (_, at) => guest(`g${at}`)),
    Array.from({ length: 2000 }, (_, at) => room(String(100 + at), 2)),
  )
  for (const [at, one] of board.guests.entries()) put(board, one, board.rooms[at >> 1])
  let looks = 0
  for (const one of board.rooms) {
    const { holder } = one
    const get = (): Uint8Array => {
      looks++
      return holder
    }
    Object.defineProperty(one, "holder", { get })
  }
  const random = randomOf(1)
  const steps = Array.from({ length: 100 }, () => {
    const chosen: Spot[] = []
    chooseAround(board, board.guests[0], chosen, 3, () => random(1e6) / 1e6)
    return chosen
  })
  expect(steps.filter((chosen) => chosen.includes(board.rooms[1999])).length).toBeGreaterThan(50)
  expect(looks).toBeLessThan(3 * steps.length)
})

import { beforeEach, describe, expect, it, test } from "vitest"
import { type Hand, makeHand } from "@/components/seating/seat-editor/hand/make-hand"
import type { HandWorld } from "@/components/seating/seat-editor/hand/world"
import { makeHandStore } from "@/components/seating/seat-editor/hand-store"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { decidePlacing, hallRows, placeIndex } from "@/lib/seating/rules/placing"
import { afterStep } from "@/lib/seating/rules/steps"
import type { SeatingPerson, SeatingSeat } from "@/lib/seating/schema"

const rows = [
  { label: "1", blocks: [4] },
  { label: "2", blocks: [4] },
]
const geometry = hallGeometry({
  name: "厅",
  sections: [{ name: "一楼", rows, numbering: { scheme: "left-to-right" }, blocked: ["2-4"] }],
})
const seatOf = new Map(geometry.seats.map((seat) => [seat.id, seat]))
const names = ["甲", "乙", "丙", "丁"]
const people = new Map(names.map((name) => [name, { id: name, shownName: name } as SeatingPerson]))
const sits = (participationId: string, seatId: string, locked = false): SeatingSeat => ({
  participationId,
  seatId,
  locked,
  reason: null,
})

/** 甲 and 乙 sit in row 1, 丙 is locked in row 2, 丁 has no seat. What is said is the key of the words. */
let plan: readonly SeatingSeat[]
let refused: string[]
let hand: Hand
const world = (mayEdit = true): HandWorld => {
  const index = placeIndex(seatOf, hallRows(geometry), plan)
  return {
    index,
    people,
    mayEdit,
    t: ((key: string) => key) as HandWorld["t"],
    seat: (seat) => seat?.id ?? "",
    judge: (participationIds, to) => {
      const decided = decidePlacing(index, { participationIds, to })
      const common = { text: decided.ok ? "fits" : decided.refusal.code, breaks: [], to }
      return decided.ok
        ? { ok: true, ...common, targets: decided.value.targets, moves: decided.value.moves }
        : { ok: false, ...common, targets: [to], moves: [] }
    },
    make: (step) => {
      plan = afterStep(plan, step)
    },
    refuse: (text) => refused.push(text),
  }
}
const where = (): Record<string, string> =>
  Object.fromEntries(plan.map(({ participationId, seatId }) => [participationId, seatId]))
const state = () => hand.store.get()

beforeEach(() => {
  plan = [sits("甲", "0/0/0"), sits("乙", "0/0/1"), sits("丙", "0/1/0", true)]
  refused = []
  hand = makeHand(makeHandStore(), () => world())
})

describe("click by click", () => {
  it("chooses, picks up and puts down on an empty seat", () => {
    hand.onSeat("0/0/0")
    expect(state()).toMatchObject({ selectedId: "甲", carried: null })
    hand.onSeat("0/0/0")
    expect(state().carried).toMatchObject({ ids: ["甲"], from: "0/0/0" })
    hand.onSeat("0/0/3")
    expect(where()).toMatchObject({ 甲: "0/0/3", 乙: "0/0/1" })
    expect(state()).toMatchObject({ carried: null, selectedSeat: "0/0/3", said: "said.moved" })
  })
  it("lets two people change places", () => {
    hand.pickUp("甲")
    hand.onSeat("0/0/1")
    expect(where()).toMatchObject({ 甲: "0/0/1", 乙: "0/0/0" })
    expect(state().said).toBe("said.swapped")
  })
  it("puts back where somebody was picked up, and with Escape", () => {
    hand.pickUp("甲")
    hand.onSeat("0/0/0")
    expect(state()).toMatchObject({ carried: null, said: "said.putBack" })
    hand.pickUp("甲")
    hand.putBack()
    expect(state().carried).toBeNull()
    expect(where()).toMatchObject({ 甲: "0/0/0" })
  })
  it("seats somebody of the tray on the empty seat that is chosen, else picks them up", () => {
    hand.onTray("丁")
    expect(state().carried).toMatchObject({ ids: ["丁"], from: null })
    hand.putBack()
    hand.onSeat("0/0/2")
    hand.onTray("丁")
    expect(where()).toMatchObject({ 丁: "0/0/2" })
  })
})

describe("what is not possible", () => {
  test.each([
    ["somebody locked is not picked up", () => hand.pickUp("丙"), "lockedCannotMove"],
    ["nobody goes to a seat out of use", () => hand.place(["甲"], "0/1/3"), "seat_blocked"],
    ["nobody takes the seat of somebody locked", () => hand.place(["甲"], "0/1/0"), "person_locked"],
  ])("%s", (_, act, words) => {
    const before = where()
    act()
    expect(refused).toEqual([words])
    expect(state().carried).toBeNull()
    expect(where()).toEqual(before)
  })
  it("who may only look picks nobody up", () => {
    hand = makeHand(makeHandStore(), () => world(false))
    hand.pickUp("甲")
    expect(state().carried).toBeNull()
  })
})

describe("several seats", () => {
  it("go as one block, whoever is locked stays when they are sent to the tray", () => {
    hand.choose(["0/0/0", "0/0/1"], { add: false })
    expect(hand.asBlock("乙")).toEqual(["乙", "甲"])
    expect(hand.asBlock("丁")).toEqual(["丁"])
    hand.place(hand.asBlock("甲"), "0/0/2")
    expect(where()).toMatchObject({ 甲: "0/0/2", 乙: "0/0/3" })
    hand.choose(["0/0/2", "0/0/3", "0/1/0"], { add: false })
    hand.unseat(hand.chosenIds())
    expect(where()).toEqual({ 丙: "0/1/0" })
  })
  it("are added and taken out one by one", () => {
    hand.onSeat("0/0/0")
    hand.onSeat("0/0/1", { add: true })
    expect([...state().chosen]).toEqual(["0/0/0", "0/0/1"])
    hand.onSeat("0/0/1", { add: true })
    expect([...state().chosen]).toEqual(["0/0/0"])
  })
  it("are locked and unlocked; with the lock in hand by a click", () => {
    hand.lock(["甲", "乙"], true)
    expect(plan.filter((one) => one.locked)).toHaveLength(3)
    hand.setTool("lock")
    hand.onSeat("0/0/0")
    expect(plan.find((one) => one.participationId === "甲")?.locked).toBe(false)
  })
})

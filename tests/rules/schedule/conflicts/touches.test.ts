import { describe, expect, it } from "vitest"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { affectsNobody, moveImpact, NOTHING } from "@/lib/schedule/conflicts/rules/move-impact"
import { meeting } from "./plans"

const NOW = meeting("a", "", "r", "p", { from: 540, to: 600 })
const before = (id: string): MeetingPlan | undefined => (id === "a" ? NOW : undefined)
const later = { ...NOW, from: 570, to: 630 }
const elsewhere = { ...NOW, roomId: "s" }
const seated = { ...NOTHING, seats: 40 }
const owned = { ...NOTHING, owners: ["苏波"], ownersAfter: ["郭勇"] }
const confirmed = { ...NOTHING, confirmed: { roomId: "r", from: 540, to: 600 } }

describe("what a move touches", () => {
  it.each([
    ["nothing hangs on it", {}, later, {}, true],
    ["tasks move along", { a: { ...NOTHING, tasks: ["布局"] } }, later, { tasks: ["布局"] }, true],
    ["deadlines follow the start and the end", { a: owned }, later, { owners: ["苏波", "郭勇"] }, true],
    ["only what comes after it follows the end", { a: owned }, { ...NOW, to: 630 }, { owners: ["郭勇"] }, true],
    ["seats stay good at another time", { a: seated }, later, { seats: 40, otherRoom: false }, true],
    ["seats are lost in another room", { a: seated }, elsewhere, { seats: 40, otherRoom: true }, false],
    ["it is published", { a: { ...NOTHING, published: true } }, later, { published: 1 }, false],
    ["people were told", { a: { ...NOTHING, notices: 2 } }, later, { notices: 2 }, false],
    ["papers are out", { a: { ...NOTHING, prints: 3 } }, elsewhere, { prints: 3 }, false],
    ["the room's yes lapses", { a: confirmed }, later, { lapsing: 1 }, false],
    [
      "the room's yes is for where it goes",
      { a: { ...NOTHING, confirmed: { roomId: "s", from: 540, to: 600 } } },
      elsewhere,
      { lapsing: 0 },
      true,
    ],
    ["it goes back to the tray", { a: confirmed }, { ...NOW, from: null, to: null }, { lapsing: 1 }, false],
    [
      "it stays where it is",
      { a: { ...seated, published: true, notices: 1 } },
      NOW,
      { seats: 0, published: 0, notices: 0 },
      true,
    ],
  ])("%s", (_, bound, moved, expected, quiet) => {
    const touches = moveImpact(bound, before, [moved])
    expect(touches).toMatchObject(expected)
    expect(affectsNobody(touches)).toBe(quiet)
  })
})

// @module-tag long
import { beforeAll, describe, expect, it } from "vitest"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import type { UserActor } from "@/lib/kernel/actor"
import { lateChangeFor } from "@/lib/seating/queries/change"
import { seatingPlanFor } from "@/lib/seating/queries/plan"
import { type SeatMove, seatingSettings } from "@/lib/seating/schema"
import { lateChange, type SeatChange } from "@/lib/seating/schema/change"
import { arrange } from "@/lib/seating/store/arrange"
import { applyChange } from "@/lib/seating/store/change"
import { clearPlan } from "@/lib/seating/store/clear"
import { setLocked } from "@/lib/seating/store/lock"
import { applyMoves } from "@/lib/seating/store/move"
import { createPlan } from "@/lib/seating/store/plan"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { code, type Session, session, user } from "@/tests/store/seating/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

let own: Session
let colleague: UserActor
let planId = ""
beforeAll(async () => {
  own = await session()
  colleague = await user("colleague", "ORGANISER", { eventId: own.eventId })
  const made = await createPlan(own.organiser, { eventId: own.eventId, meetingId: own.plenary })
  planId = made.ok ? made.value.planId : ""
  await arrange(own.organiser, { eventId: own.eventId, planId, settings: seatingSettings.parse({}) })
})

const place = () => ({ eventId: own.eventId, area: "seating" as const, planId })
const offered = async (actor: UserActor) => {
  const found = await undoableFor(actor, place())
  if (!found) throw new Error("not seen")
  return found
}
async function press(actor: UserActor, redo = false) {
  const { undo, redo: again } = await offered(actor)
  return undoOrRedo(actor, { eventId: own.eventId, stepId: (redo ? again : undo)[0]?.id ?? "0", redo })
}
/** Seats, and what is stored beside them. Who stays where they are keeps the reason of the last arrangement. */
async function plan() {
  const page = await seatingPlanFor(own.organiser, own.eventId, own.plenary)
  if (!page?.plan) throw new Error("no plan")
  const { seats, holds, reserves, closed, settings } = page.plan
  const plain = seats.map(({ reason: _, ...seat }) => seat).sort((a, b) => (a.seatId < b.seatId ? -1 : 1))
  return { seats: plain, holds, reserves, closed, settings }
}
const move = (participationId: string, from: string | null, to: string | null): SeatMove => ({
  participationId,
  from,
  to,
  reason: null,
})
const ask = (...moves: SeatMove[]) => ({ eventId: own.eventId, planId, moves })
async function people(row: string) {
  const [a, b, c] = (await plan()).seats.filter((seat) => seat.seatId.startsWith(row))
  if (!a || !b || !c) throw new Error(`row ${row} is empty`)
  return [a, b, c] as const
}

describe("changes of seats", () => {
  it("are taken back and made again, whole plans too, with closed seats and settings", async () => {
    const [a, b, c] = await people("0/1/")
    const change = lateChange.parse({ broken: [c.seatId] })
    const ids = { eventId: own.eventId, planId }
    const changes: [string, () => Promise<{ ok: boolean }>][] = [
      ["person_seated", () => applyMoves(own.organiser, ask(move(a.participationId, a.seatId, "1/0/0")))],
      [
        "people_swapped",
        () =>
          applyMoves(
            own.organiser,
            ask(move(b.participationId, b.seatId, c.seatId), move(c.participationId, c.seatId, b.seatId)),
          ),
      ],
      [
        "people_locked",
        () => setLocked(own.organiser, { ...ids, participationIds: [b.participationId], locked: true }),
      ],
      [
        "people_unlocked",
        () => setLocked(own.organiser, { ...ids, participationIds: [b.participationId], locked: false }),
      ],
      ["people_unseated", () => applyMoves(own.organiser, ask(move(a.participationId, "1/0/0", null)))],
      [
        "seats_arranged",
        () => arrange(own.organiser, { ...ids, settings: seatingSettings.parse({ gapRows: 0, headsInFront: false }) }),
      ],
      ["seats_late_change", () => broken(change)],
      ["seats_cleared", () => clearPlan(own.organiser, ids)],
    ]
    const states = [await plan()]
    for (const [name, make] of changes) {
      expect((await make()).ok, name).toBe(true)
      expect((await offered(own.organiser)).undo[0]?.code).toBe(name)
      states.push(await plan())
    }
    for (const [index, [name]] of [...changes.entries()].reverse()) {
      expect(code(await press(own.organiser)), name).toBe("ok")
      expect(await plan(), name).toEqual(states[index])
    }
    for (const [index, [name]] of changes.entries()) {
      expect(code(await press(own.organiser, true)), name).toBe("ok")
      expect(await plan(), name).toEqual(states[index + 1])
    }
    for (const _ of changes) await press(own.organiser)
  })

  it("of somebody else are not taken along: neither their person, nor their seat, nor the whole plan", async () => {
    const [a, b, c] = await people("0/2/")
    await applyMoves(own.organiser, ask(move(a.participationId, a.seatId, "1/0/0")))
    await applyMoves(colleague, ask(move(b.participationId, b.seatId, a.seatId)))
    const before = await plan()
    expect(await press(own.organiser)).toMatchObject({
      ok: false,
      refusal: { code: "step_overtaken", name: colleague.name, what: "person_seated", subject: [expect.any(String)] },
    })
    expect(await plan()).toEqual(before)
    expect(code(await press(colleague))).toBe("ok")
    expect(code(await press(own.organiser))).toBe("ok")

    await applyMoves(own.organiser, ask(move(a.participationId, a.seatId, "1/0/0")))
    const settings = seatingSettings.parse({ delegationOrder: "centreOut" })
    await arrange(colleague, { eventId: own.eventId, planId, settings })
    expect(await press(own.organiser)).toMatchObject({
      refusal: { code: "step_overtaken", name: colleague.name, what: "seats_arranged" },
    })
    const now = (await plan()).seats.find((seat) => seat.participationId === c.participationId)
    expect(code(await applyMoves(own.organiser, ask(move(c.participationId, now?.seatId ?? "", null))))).toBe("ok")
    expect(await press(colleague)).toMatchObject({ refusal: { code: "step_overtaken", name: own.organiser.name } })
    expect(code(await press(own.organiser))).toBe("ok")
    expect(code(await press(colleague))).toBe("ok")
  })

  it("of twenty at once and their undo in between leave a plan in which everybody sits once", async () => {
    const seats = (await plan()).seats.filter((seat) => seat.seatId.startsWith("0/")).slice(0, 20)
    const before = await plan()
    const moved = await Promise.all(
      seats.map((seat, index) =>
        applyMoves(index % 2 ? own.organiser : colleague, ask(move(seat.participationId, seat.seatId, `1/1/${index}`))),
      ),
    )
    const steps = moved.flatMap((one) => (one.ok ? (one.value.made?.step.id ?? []) : []))
    expect(steps.length).toBeGreaterThan(5)
    const undone = await Promise.all(
      [...steps, ...steps].map((stepId) => undoOrRedo(own.organiser, { eventId: own.eventId, stepId, redo: false })),
    )
    expect(undone.filter(({ ok }) => ok)).toHaveLength(steps.length)
    expect(await plan()).toEqual(before)
  })
})

async function broken(change: SeatChange) {
  const view = await lateChangeFor(own.organiser, own.eventId, own.plenary, change)
  const proposal = view?.proposals.find(({ method }) => method === "recommended") ?? view?.proposals[0]
  if (!proposal) throw new Error("no proposal")
  return applyChange(own.organiser, {
    eventId: own.eventId,
    planId,
    change,
    method: proposal.method,
    shown: [...proposal.cards],
  })
}

import { expect, test } from "vitest"
import type { Outcome } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { createBooking } from "@/lib/schedule/bookings/store/create"
import { updateBooking } from "@/lib/schedule/bookings/store/update"
import { span, stepsOf } from "@/tests/store/core/holds/steps"
import { freshDatabase } from "@/tests/support/database"
import { deadlocks } from "@/tests/support/locks"
import { randomOf } from "@/tests/support/random"
import { book, booking, drift, event, NOW, person, room, user } from "./stage"

freshDatabase({ reuse: false })

/** Hundreds of transactions that wait for one another: on a busy machine they take their time. */
const LONG = 240_000

test(
  "16 writers on one hot room: every time is booked once, every loser is told by whom, nothing deadlocks",
  async () => {
    const roomId = await room({ setUpMinutes: 5, clearAwayMinutes: 5 })
    const actors = await Promise.all(Array.from({ length: 16 }, () => user("CLERK")))
    const rounds = actors.map(async (actor, writer) => {
      const random = randomOf(writer + 1)
      const outcomes: Outcome<unknown>[] = []
      for (let n = 0; n < 12; n += 1) {
        const title = `${writer}-${n}`
        outcomes.push(await createBooking(actor, booking(roomId, title, span(480 + 5 * random(130), 30)), NOW))
      }
      return outcomes
    })
    const outcomes = (await Promise.all(rounds)).flat()
    for (const outcome of outcomes)
      if (!outcome.ok)
        expect(outcome.refusal).toMatchObject({
          code: "room_taken",
          by: expect.stringMatching(/^\d+-\d+$/),
          from: expect.stringMatching(/^\d\d:\d\d$/),
          until: expect.stringMatching(/^\d\d:\d\d$/),
        })
    const won = outcomes.filter((outcome) => outcome.ok).length
    expect(won).toBe(await db().booking.count({ where: { roomId } }))
    // 650 minutes, 40 for each: 16 are the most there can be, and fewer than 8 would leave room for another one.
    expect(won).toBeGreaterThanOrEqual(8)
    expect(won).toBeLessThanOrEqual(17)
    expect(await drift()).toEqual([])
    expect(await deadlocks()).toBe(0)
  },
  LONG,
)

test(
  "16 who move again and again in one hot room: nobody stands on another, every loser is told by whom",
  async () => {
    const roomId = await room({ setUpMinutes: 5, clearAwayMinutes: 5 })
    const rounds = Array.from({ length: 16 }, async (_, writer) => {
      const actor = await user("CLERK")
      const random = randomOf(writer + 1)
      const day = `2027-02-${String(writer + 1).padStart(2, "0")}`
      const bookingId = await book(actor, roomId, `${writer}`, "09:00-10:00", { day })
      let revision = 0
      for (let n = 0; n < 8; n += 1) {
        const fields = booking(roomId, `${writer}`, span(480 + 40 * random(16), 30))
        const outcome = await updateBooking(actor, { ...fields, bookingId, revision }, NOW)
        if (outcome.ok) revision = outcome.value.revision
        else expect(outcome.refusal).toMatchObject({ code: "room_taken", by: expect.stringMatching(/^\d+$/) })
      }
      return revision
    })
    const moves = (await Promise.all(rounds)).reduce((sum, revision) => sum + revision, 0)
    expect(moves).toBeGreaterThan(8)
    expect(await drift()).toEqual([])
    expect(await deadlocks()).toBe(0)
  },
  LONG,
)

test.each([1, 2, 3])(
  "a random walk of everything that can happen to a room, several at a time: nothing drifts, nobody waits for nobody (seed %i)",
  async (seed) => {
    const { eventId, actor: organiser } = await event()
    const keeper = await user("ORGANISER")
    await db().eventMember.create({ data: { eventId, userId: keeper.id } })
    const rooms = [await room(), await room({ setUpMinutes: 10, clearAwayMinutes: 5 }), await room()]
    await db().room.update({ where: { id: rooms[2] ?? "" }, data: { needsApproval: true, freeAfterMinutes: 15 } })
    const people = [await person(), await person()]
    await db().participation.createMany({
      data: people.map((personId) => ({ eventId, personId, category: "STAFF" as const })),
    })
    const admin = await user("ADMINISTRATOR")
    const clerk = await user("CLERK")
    const world = { admin, keeper, clerk, organiser, eventId, rooms, people }
    const random = randomOf(seed)
    const codes = new Map<string, number>()
    const step = async (n: number): Promise<void> => {
      const steps = await stepsOf(world, random, n)
      const outcome = await (steps[random(steps.length)] as (typeof steps)[number])()
      const code = outcome.ok ? "done" : outcome.refusal.code
      codes.set(code, (codes.get(code) ?? 0) + 1)
    }
    const met = (code: string): number => codes.get(code) ?? 0
    // Which steps win depends on how the writers interleave, so the walk goes on until it has met changes and refusals.
    const beenSomewhere = (): boolean => met("done") > 25 && met("room_taken") > 2
    for (let round = 0; round < 20 || (round < 100 && !beenSomewhere()); round += 1) {
      await Promise.all(Array.from({ length: 4 }, (_, n) => step(round * 4 + n)))
      if (round % 5 === 4) expect(await drift()).toEqual([])
    }
    expect(await drift()).toEqual([])
    expect(beenSomewhere()).toBe(true)
    expect([...codes.keys()]).not.toContain("room_contended")
    expect(await deadlocks()).toBe(0)
  },
  LONG,
)

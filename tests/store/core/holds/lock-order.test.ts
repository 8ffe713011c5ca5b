import { expect, test } from "vitest"
import { ledgerTransaction, lockRooms } from "@/lib/core/holds/store/transaction"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { closureInput } from "@/lib/schedule/bookings/schema"
import { createClosure } from "@/lib/schedule/bookings/store/closures"
import { done, event, ledger, NOW, room, user } from "@/tests/store/schedule/bookings/stage"
import { freshDatabase } from "@/tests/support/database"
import { barrier, deadlocks, untilWaiting } from "@/tests/support/locks"
import { expectConsole } from "@/tests/support/quiet"
import { ask } from "../meetings/stage"
import { fromSchedule, marginsFromFile } from "./files"

freshDatabase()

type Work = () => Promise<Outcome<unknown>>

/** Does `first` in a transaction, starts the others one by one until each waits for a lock, then does `last` and commits. */
async function queuedBehind(first: (tx: Tx) => Promise<unknown>, others: Work[], last?: Work): Promise<void> {
  const pause = barrier()
  const running: Promise<Outcome<unknown>>[] = [
    ledgerTransaction(async (tx) => {
      await first(tx)
      await pause.pass()
      return last ? last() : accept(null)
    }),
  ]
  await pause.reached
  for (const other of others) {
    running.push(other())
    await untilWaiting(running.length - 1)
  }
  pause.open()
  await Promise.all(running.map(done))
}

test("a list of rooms does not deadlock with an event that has just begun to use one of them", async () => {
  const { eventId, actor } = await event()
  const roomId = await room()
  const admin = await user("ADMINISTRATOR")
  const before = await deadlocks()
  await queuedBehind(
    () => done(createMeeting(actor, ask(eventId, "甲", "09:00-10:00", roomId))),
    [
      () => marginsFromFile(admin, roomId, 10, 5),
      () => createMeeting(actor, ask(eventId, "乙", "11:00-12:00", roomId)),
    ],
  )
  expect(await deadlocks()).toBe(before)
  expect(await ledger(roomId)).toEqual(["甲 530-605", "乙 650-725"])
})

test("a meeting that waited for its room gets the margins the room has by then", async () => {
  const { eventId, actor } = await event()
  const roomId = await room()
  const admin = await user("ADMINISTRATOR")
  await queuedBehind(
    () => done(marginsFromFile(admin, roomId, 10, 5)),
    [() => createMeeting(actor, ask(eventId, "甲", "09:00-10:00", roomId))],
  )
  expect(await ledger(roomId)).toEqual(["甲 530-605"])
})

test("a schedule that renames one meeting and adds another does not deadlock with a closure of their room", async () => {
  const { eventId, actor } = await event()
  const roomId = await room()
  const admin = await user("ADMINISTRATOR")
  const first = { id: "1", title: "甲", span: "09:00-10:00", roomId }
  const second = { id: "2", title: "乙", span: "11:00-12:00", roomId }
  await done(fromSchedule(actor, eventId, first))
  const closure = { roomId, title: "停", day: "2027-01-12", from: "08:00", to: "10:00", confirmed: true }
  const before = await deadlocks()
  await queuedBehind(
    (tx) => lockRooms(tx, [roomId]),
    [() => fromSchedule(actor, eventId, { ...first, title: "丙" }, second)],
    () => createClosure(admin, closureInput.parse(closure), NOW),
  )
  expect(await deadlocks()).toBe(before)
})

test("whichever transaction the database ends to break a deadlock is done again", async () => {
  expectConsole(/transaction.again.*deadlock/)
  const pauses = [barrier(), barrier()]
  const before = await deadlocks()
  const crossing = pauses.map((pause, own) =>
    inTransaction(async (tx) => {
      await tx.$executeRaw`SELECT pg_advisory_xact_lock(${own})`
      await pause.pass()
      await tx.$executeRaw`SELECT pg_advisory_xact_lock(${1 - own})`
      return accept(own)
    }),
  )
  await Promise.all(pauses.map((pause) => pause.reached))
  for (const pause of pauses) pause.open()
  expect(await Promise.all(crossing)).toEqual([accept(0), accept(1)])
  expect(await deadlocks()).toBeGreaterThan(before)
})

test("work on rooms that deadlocks every time is begun three times, and then refused", async () => {
  expectConsole(/transaction.again.*deadlock/)
  let tries = 0
  const outcome = await ledgerTransaction(async (tx) => {
    tries += 1
    await tx.$executeRaw`DO $$ BEGIN RAISE 'deadlock detected' USING ERRCODE = '40P01'; END $$`
    return accept(null)
  })
  expect({ tries, outcome }).toEqual({ tries: 3, outcome: { ok: false, refusal: { code: "room_contended" } } })
})

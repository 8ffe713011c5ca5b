import { beforeEach, expect, test } from "vitest"
import { JUDGED, takeTime } from "@/lib/core/holds/store/take"
import { ledgerTransaction, lockRooms } from "@/lib/core/holds/store/transaction"
import { Prisma } from "@/lib/generated/prisma/client"
import { accept } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { book, ledger, minutesAt, room, user } from "@/tests/store/schedule/bookings/stage"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

const at = (time: string): Date => new Date(minutesAt(time) * 60_000)
let roomId = ""
let bookingId = ""

beforeEach(async () => {
  roomId = await room()
  bookingId = await book(await user("CLERK"), roomId, "先", "09:00-10:00")
})

const revision = async (tx: Tx = db()): Promise<number> =>
  (await tx.room.findUniqueOrThrow({ where: { id: roomId } })).revision

/** Moves the booking's hold to another time, as judged on this revision of the room. */
const move = (tx: Tx, from: string, to: string, judgedOn: number): Promise<string> => {
  const hold = { id: newId(), subjectKind: "ROOM", subjectId: roomId, cause: "BOOKING", causeId: bookingId }
  return takeTime(tx, {
    hold: { ...hold, title: "先", exclusive: true, from: at(from), to: at(to) },
    stays: false,
    people: [],
    rooms: [{ id: roomId, revision: judgedOn }],
    rows: [],
    owner: Prisma.sql`SELECT FROM ${JUDGED}`,
  })
}

test("a free time is exchanged, also for one that overlaps the time given up", async () => {
  expect(await move(db(), "09:30", "10:30", await revision())).toBe("taken")
  expect(await ledger(roomId)).toEqual(["先 570-630"])
})

test("a time that was taken since it was judged changes nothing, and what was held stays as it was", async () => {
  await book(await user("CLERK"), roomId, "后", "11:00-12:00")
  const where = { cause: "BOOKING", causeId: bookingId }
  const before = await db().occupancy.findMany({ where })
  expect(await move(db(), "11:30", "12:30", await revision())).toBe("again")
  expect(await db().occupancy.findMany({ where })).toEqual(before)
})

test("nothing is written that was judged before somebody had the room alone", async () => {
  const judgedOn = await revision()
  await ledgerTransaction(async (tx) => {
    await lockRooms(tx, [roomId])
    return accept(null)
  })
  expect(await move(db(), "14:00", "15:00", judgedOn)).toBe("again")
  expect(await move(db(), "14:00", "15:00", await revision())).toBe("taken")
})

test("a time that somebody waits for is given up only where that one gets it", async () => {
  const hold = { subjectKind: "ROOM", subjectId: roomId, cause: "MEETING", causeId: newId(), title: "候" }
  await db().occupancy.create({ data: { ...hold, exclusive: false, from: at("09:30"), to: at("10:30") } })
  expect(await move(db(), "14:00", "15:00", await revision())).toBe("awaited")
  await ledgerTransaction(async (tx) => {
    await lockRooms(tx, [roomId])
    return accept(await move(tx, "14:00", "15:00", await revision(tx)))
  })
  expect(await ledger(roomId)).toEqual(["候 570-630", "先 840-900"])
})

import { expect, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { rearrangedWithoutRoom } from "@/lib/schedule/arrangement/queries/without-room"
import { applyArrangement } from "@/lib/schedule/arrangement/store/apply"
import { ask, event, ledger, minutesAt, room } from "@/tests/store/core/meetings/stage"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

test("the smallest re-arrangement after a room is lost can be applied as it is", async () => {
  const roomId = await room()
  const { eventId, actor } = await event()
  const made = await createMeeting(actor, ask(eventId, "甲", "09:00-10:00", roomId))
  await createMeeting(actor, ask(eventId, "乙", "14:00-15:00", roomId))
  const access = await eventFor(actor, eventId)
  if (!made.ok || !access) throw new Error("no event")
  const loss = { roomId, from: minutesAt("08:00"), to: minutesAt("12:00"), title: "会场停用" }
  const found = await rearrangedWithoutRoom(access.event, loss, new Date(0))
  expect(found).toMatchObject({
    ok: true,
    moves: [{ meetingId: made.value.id, to: { start: minutesAt("12:00"), roomId }, why: [{ key: "why.room_lost" }] }],
  })
  if (!found.ok) return
  const moves = found.moves.map(({ meetingId, revision, to }) => ({
    meetingId,
    revision,
    roomId: to.roomId,
    from: to.start,
    to: to.end,
  }))
  expect((await applyArrangement(actor, { eventId, moves })).ok).toBe(true)
  expect(await ledger(roomId)).toEqual(["甲 720-780", "乙 840-900"])
})

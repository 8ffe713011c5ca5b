// @module-tag long
import { expect, test } from "vitest"
import { moveGuests } from "@/lib/logistics/lodging/store/stays"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { rounds } from "@/tests/support/rounds"
import { makeUser } from "@/tests/support/users"
import { lodged } from "./hotel"

freshDatabase()

test("of two clerks who give away the last bed of a room at once, one succeeds and the other is told", async () => {
  const { eventId, organiser, people, roomId, rooms, upload } = await lodged("云溪宾馆")
  const colleague = await makeUser("tongshi", "ORGANISER", { eventId })
  await upload("guests", Buffer.from("房号,姓名\n301,李龚"))
  const move = (actor, who, was, to) =>
    moveGuests(actor, { eventId, moves: [{ participationId: people[who], was, roomId: to, pinned: true }] }, NOW)

  for (let round = 0; round < rounds(4, 200); round++) {
    const wishes = [
      [organiser, "王伟"],
      [colleague, "张三"],
    ]
    if (round % 2) wishes.reverse()
    const outcomes = await Promise.all(wishes.map(([actor, who]) => move(actor, who, null, roomId("301"))))
    expect(outcomes.map(codeOf).sort()).toEqual(["accepted", "bed_refused"])
    const [, winner] = wishes[outcomes.findIndex(({ ok }) => ok)]
    expect(await rooms()).toEqual({ 李龚: "301", [winner]: "301" })
    accepted(await move(organiser, winner, roomId("301"), null))
  }
})

// @module-tag long
import { expect, test } from "vitest"
import { placeRide } from "@/lib/cars/cars/rules/moves"
import { unservedOn } from "@/lib/cars/cars/rules/rides"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { carOf } from "@/tests/support/cars/desk"
import { morningOf, rankedOffice } from "@/tests/support/cars/morning"
import { freshDatabase } from "@/tests/support/database"
import { rounds } from "@/tests/support/rounds"
import { undoNewest } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"

freshDatabase()

test("of two who give away the last car at once, one succeeds and the other is told", async () => {
  const day = "2027-03-09"
  const office = await rankedOffice()
  const desks = [office.dispatcher, await makeUser("guanli", "ADMINISTRATOR")]
  const { ask, read, carry } = morningOf(office, day)
  await ask(0, "1号车")
  await ask(1, "2号车")
  const waiting = [await ask(2, null), await ask(3, null)]

  for (let round = 0; round < rounds(4, 200); round++) {
    const plan = await read()
    const drafts = waiting.map((id) => {
      const ride = unservedOn(plan, day).find(({ requestId }) => requestId === id)
      return accepted(placeRide(plan, ride, { vehicleId: carOf(plan, "3号车") }))
    })
    if (round % 2) desks.reverse()
    const outcomes = await Promise.all(drafts.map((draft, nth) => carry(plan, draft, desks[nth])))
    expect(outcomes.map(codeOf).sort()).toEqual(["accepted", "car_plan_changed"])
    const winner = outcomes.findIndex(({ ok }) => ok)
    const without = unservedOn(await read(), day).map(({ requestId }) => requestId)
    expect([...new Set(without)]).toEqual([waiting[1 - winner]])
    accepted(await undoNewest(desks[winner]))
  }
})

import { beforeAll, expect, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { SCHEDULE_PARTS } from "@/lib/workflows/nouns/answers/schedule-parts"
import { loadWholeSchedules, SHOWN_NOUNS, stampsOf } from "@/lib/workflows/personal-page/queries/schedule"
import { freshDatabase } from "@/tests/support/database"
import { statementsOf } from "@/tests/support/statements"
import { busySession } from "../late-change/busy-session"
import { NOW } from "../publishing/flow"

freshDatabase()

const NOUNS = ["meals", "lodging", "buses"]

let busy: Awaited<ReturnType<typeof busySession>>
beforeAll(async () => {
  busy = await busySession()
  await db().bus.updateMany({ data: { leaderId: busy.people.王伟 } })
})

test.each(NOUNS)("a person's own reading of %s has what the reading for everybody gives them", async (noun) => {
  const { event } = await eventFor(busy.organiser, busy.eventId)
  const plan = (await latestPublished(db(), event.id)).snapshot
  const all = await SCHEDULE_PARTS[noun].read({ tx: db(), event, plan, now: NOW })
  expect(all.get(busy.id)).not.toHaveLength(0)
  for (const { id } of await db().participation.findMany()) {
    const { arrangements } = (await loadWholeSchedules([id], NOW, [noun])).get(id)
    expect(arrangements).toEqual((all.get(id) ?? []).map((own) => ({ ...own, noun })))
  }
})

test("a stamp changes with its noun's rows, and a noun without any is not read", async () => {
  const stamps = async () => {
    const [row] = await db().$queryRaw`SELECT ${stampsOf(NOW, SHOWN_NOUNS)} AS stamps
      FROM "Participation" place JOIN "Event" e ON e.id = place."eventId" WHERE place.id = ${busy.id}`
    return row.stamps
  }
  const changedBy = async (write: () => Promise<unknown>) => {
    const before = await stamps()
    await write()
    const after = await stamps()
    return SHOWN_NOUNS.filter((noun) => before[noun] !== after[noun])
  }
  expect(await changedBy(() => db().sitting.updateMany({ data: { place: "二楼" } }))).toEqual(["meals"])
  expect(await changedBy(() => db().hotel.updateMany({ data: { name: "西湖宾馆" } }))).toEqual(["lodging"])
  expect(await changedBy(() => db().busRun.updateMany({ data: { before: 50 } }))).toEqual(["buses"])
  expect(await changedBy(() => db().vehicle.updateMany({ data: { seats: 7 } }))).toEqual(["cars"])
  await db().carRider.deleteMany()
  await db().busRider.deleteMany()
  await db().sitting.deleteMany()
  await db().stay.deleteMany()
  const count = async (nouns: string[]) => (await statementsOf(() => loadWholeSchedules([busy.id], NOW, nouns))).length
  expect(await count(SHOWN_NOUNS)).toBe(await count([]))
})

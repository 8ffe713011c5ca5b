import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { changeRequest } from "@/lib/cars/cars/store/requests"
import { changingTrips } from "@/lib/cars/cars/store/tell"
import { updatePersonInput } from "@/lib/core/directory/schema/inputs"
import { updatePerson } from "@/lib/core/directory/store/people"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { JOBS } from "@/lib/workflows/nouns/answers/jobs"
import { busySession } from "@/tests/store/workflows/late-change/busy-session"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { tellEverybody, waitingLines } from "@/tests/support/untold"
import { makeUser } from "@/tests/support/users"

freshDatabase({ forEachTest: true })

test("a driver hears once of other riders, whether or not the trip changes with them", async () => {
  const { organiser, personId, people, request } = await busySession()
  const { id: requestId, at, rides } = await request()
  const { personId: otherId } = await db().participation.findUniqueOrThrow({ where: { id: people.王伟 } })
  await db().person.updateMany({ where: { name: rides[0].driverName }, data: { email: "driver@example.org" } })
  const toldOf = async (change: { riderIds: string[]; at?: number }): Promise<string[]> => {
    await db().outboxMessage.deleteMany()
    accepted(await inTransaction((tx) => changeRequest(tx, organiser, { requestId, ...change }, NOW)))
    const messages = await db().outboxMessage.findMany({
      where: { payload: { path: ["to"], equals: "driver@example.org" } },
    })
    return messages.map(({ payload }) => payload.text)
  }
  expect(await toldOf({ riderIds: [otherId] })).toEqual([expect.stringMatching(/任务有变.*接送王伟/)])
  expect(await toldOf({ riderIds: [otherId] })).toEqual([])
  const moved = (await toldOf({ riderIds: [personId], at: at - 30 })).join()
  expect(moved.match(/任务有变：1月13日 周三 0[78]/g)).toEqual([expect.stringContaining("任务有变")])
})

/** 李龚 has heard of his ride, and no channel reaches him. */
async function rider() {
  const { organiser, personId, request } = await busySession()
  const { id: requestId, rides } = await request()
  await db().person.update({ where: { id: personId }, data: { email: "" } })
  await tellEverybody(NOW)
  const arriveLater = async (minutes: number) => {
    const delay = (tx) => tx.$executeRaw`
      UPDATE "TripStop" SET at = at + make_interval(mins => ${minutes}) WHERE "requestId" = ${requestId} AND kind = 'DROP_OFF'`
    accepted(await inTransaction((tx) => changingTrips(tx, organiser, async () => accept(await delay(tx)), NOW)))
  }
  const toRing = async (): Promise<string> =>
    (await waitingLines(NOW))
      .filter(({ name }) => name === "李龚")
      .flatMap(({ words }) => words.lines.map(({ text }) => text))
      .join()
  return { driverName: rides[0].driverName, arriveLater, toRing }
}

test("a rider hears of a later arrival, although the car leaves as before", async () => {
  const { arriveLater, toRing } = await rider()
  await arriveLater(20)
  expect(await toRing()).toMatch(/^用车有变：.*预计 \d\d:\d\d 到达/)
  await arriveLater(-20)
  expect(await toRing()).toBe("")
})

test("a rider who heard of a ride before arrivals were named gets no message for that alone", async () => {
  const { arriveLater, toRing } = await rider()
  await arriveLater(20)
  await db()
    .$executeRaw`UPDATE "HeardFact" SET value = (value #- '{sentence,values,arrives}') - 'minorValues' WHERE part = 'cars'`
  expect(await toRing()).not.toBe("")
  await asOwner(readFileSync("prisma/migrations/0153_heard_arrivals/migration.sql", "utf8"))
  expect(await toRing()).toBe("")
})

test("a rider hears once of the driver's new number in the directory", async () => {
  const { driverName: name, toRing } = await rider()
  const admin = await makeUser("管理员", "ADMINISTRATOR")
  const { id: personId } = await db().person.findFirstOrThrow({ where: { name } })
  const runJobs = async () => {
    for (const { run } of JOBS.cars) await run(NOW)
  }
  accepted(await updatePerson(admin, updatePersonInput.parse({ personId, name, phone: "13900002222" })))
  await runJobs()
  expect(await toRing()).toContain(`司机 ${name} 13900002222`)
  await tellEverybody(NOW)
  await runJobs()
  expect(await toRing()).toBe("")
})

// @module-tag long
import { expect, test } from "vitest"
import { printSlips } from "@/lib/cars/car-accounts/store/papers"
import { requestsOfOrigin } from "@/lib/cars/cars/queries/requests"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { placeNamed, saveDistance } from "@/lib/cars/cars/store/places"
import { makeRequest } from "@/lib/cars/cars/store/requests"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import { toMinutes } from "@/lib/kernel/interval"
import { db, inTransaction } from "@/lib/platform/db"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { makeUser } from "@/tests/support/users"

freshDatabase()

test("a trip that is longer than a page begins under its heading, and every page names the car", async () => {
  const keeper = await makeUser("guanli", "ADMINISTRATOR")
  const toId = (await smallFleet("2027-01-05")).get("县人大机关")
  const { id } = await db().vehicle.findFirstOrThrow({ where: { hired: false, driverId: { not: null } } })
  await db().vehicle.updateMany({ where: { id: { not: id } }, data: { retired: true } })
  const { plate } = await db().vehicle.findUniqueOrThrow({ where: { id } })
  await inTransaction(async (tx) => {
    const { placeId: fromId } = accepted(await placeNamed(tx, keeper, "和平街", { home: true }))
    accepted(await saveDistance(tx, keeper, { fromId, toId, minutes: 5, kilometres: 2 }))
    for (let nth = 0; nth < 20; nth++) {
      const at = toMinutes(new Date("2027-01-11T08:00+08:00")) + 10 * nth
      const person = await tx.person.create({
        data: { name: `乘客${nth}`, phone: `${13900001000 + nth}`, keptFor: "" },
      })
      const ends = nth % 2 ? { fromId: toId, toId: fromId } : { fromId, toId }
      accepted(
        await makeRequest(tx, keeper, { ...ends, at, riderIds: [person.id], purpose: "体检", originKind: "form" }, NOW),
      )
    }
    const requestIds = (await requestsOfOrigin(tx, "form")).map((request) => request.id)
    return dispatchRequests(tx, keeper, requestIds, NOW)
  })
  const [first, ...later] = await db().trip.findMany({ orderBy: { startsAt: "asc" } })
  const stops = await db().tripStop.findMany({ orderBy: [{ at: "asc" }, { position: "asc" }] })
  for (const [position, stop] of stops.entries())
    await db().tripStop.updateMany({
      where: { tripId: stop.tripId, requestId: stop.requestId, kind: stop.kind },
      data: { tripId: first.id, position: 100 + position },
    })
  await db().trip.updateMany({ where: { id: { in: later.map((trip) => trip.id) } }, data: { state: "CANCELLED" } })
  const { bytes } = accepted(await printSlips(keeper, { day: "2027-01-11", by: "car" }, { now: NOW, locale: "zh-CN" }))
  const pages = (await textInFile(bytes))
    .replace(/\s/g, "")
    .split(/第\d+页，共\d+页/)
    .filter(Boolean)
  expect(pages.map((page) => [page.includes(plate), page.includes("上车")])).toEqual([
    [true, true],
    [true, true],
  ])
  for (let nth = 0; nth < 20; nth++) expect(pages.join()).toContain(`乘客${nth}${13900001000 + nth}`)
})

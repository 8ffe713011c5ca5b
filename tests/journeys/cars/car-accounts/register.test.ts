import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { expectPageConsole, openPage, PHONE, useBrowser } from "@/tests/support/browser"

// 15:00 on a Tuesday.
useBrowser({ clock: "2026-12-08T07:00:00Z" })

/** Two dispatched trips of the only car: two leaders share the first, and one of them takes the second. */
const DISPATCHED = `
  INSERT INTO "Person" (id, name, phone) VALUES ('gao-yuan', '高远航', '13800000001'), ('luo-jian', '罗建成', '13800000002');
  INSERT INTO "Place" (id, name) VALUES ('place-a', '机关院内'), ('place-b', '南坪镇政府');
  INSERT INTO "Trip" (id, year, number, "vehicleId", "driverId", "startsAt", "endsAt", metres, state)
    SELECT 'trip-' || n, 2026, n, id, "driverId", timestamptz '2026-12-08 09:00+08' + n * interval '3 hours', timestamptz '2026-12-08 11:00+08' + n * interval '3 hours', 48000, 'PLANNED'
    FROM "Vehicle", generate_series(1, 2) n;
  CREATE TEMP TABLE ride (id, trip, person, position) AS VALUES ('ride-1', 'trip-1', 'gao-yuan', 0), ('ride-2', 'trip-1', 'luo-jian', 1), ('ride-3', 'trip-2', 'gao-yuan', 0);
  INSERT INTO "CarRequest" (id, purpose, "fromId", "toId", shape, at, "payerPersonId", "originKind", state, "askedById", "askedByName", "createdAt")
    SELECT ride.id, '调研', 'place-a', 'place-b', 'ONE_WAY', "startsAt", person, 'form', 'APPROVED', '', '', now() FROM ride JOIN "Trip" ON "Trip".id = trip;
  INSERT INTO "CarRider" SELECT id, person, 0 FROM ride;
  INSERT INTO "TripStop" ("tripId", position, "requestId", leg, kind, "placeId", at)
    SELECT trip, position + 2 * step, ride.id, 'OUT', kind, place, "startsAt" + step * interval '40 minutes'
    FROM ride JOIN "Trip" ON "Trip".id = trip, (VALUES (0, 'PICK_UP', 'place-a'), (1, 'DROP_OFF', 'place-b')) stop (step, kind, place)`

async function enter(phone: Page, label: RegExp, km: number): Promise<void> {
  await phone.getByLabel(label).fill(String(km))
  await phone.getByLabel(label).press("Enter")
}

test("a driver reports without a network, a reading is corrected, and the month's statement adds up", async () => {
  const page = await signedIn("admin", "/cars/import")
  const list = "车辆,车牌号,核载人数,驾驶员,联系电话\n2号车,云A23456,5,吴一帆,13900000002\n"
  await page.locator("[type=file]").setInputFiles({ name: "车辆.csv", mimeType: "text/csv", buffer: Buffer.from(list) })
  await seeText(page, "可坐 4 名乘客")
  await lookAt(page, "cars-import")
  await pressButton(page, /导入 1/)
  await seeText(page, "导入完成")
  await rows(DISPATCHED)

  await page.goto("/cars/register/prices")
  await pressButton(page, "新增标准")
  await sendDialog(page, { kmFen: "1.5" })
  await page.goto("/cars/allowances")
  await pressButton(page, "设定额度")
  for (const name of ["高远航", "罗建成"]) {
    await page.getByRole("dialog").getByRole("combobox").first().fill(name)
    await page.getByRole("option", { name }).click()
  }
  await sendDialog(page, { fen: "1,000" })
  await page.goto("/cars/driver-links")
  await pressButton(page, "生成链接")
  const address = await page.getByLabel("吴一帆的链接").inputValue()
  await lookAt(page, "driver-links")

  const phone = await openPage({ viewport: PHONE })
  await phone.goto(address)
  expect(await phone.getByRole("link", { name: "拨打 13800000002" }).getAttribute("href")).toBe("tel:13800000002")
  await lookAt(phone, "driver-next")
  await phone.waitForFunction(async () => navigator.serviceWorker.controller !== null)
  await expect.poll(() => phone.evaluate(async () => Boolean(await caches.match(location.href)))).toBe(true)
  expectPageConsole(/ERR_INTERNET_DISCONNECTED|ERR_FAILED/)
  await phone.context().setOffline(true)
  await enter(phone, /出车里程/, 48_213)
  await enter(phone, /收车里程/, 48_203)
  await seeText(phone, "收车里程 48203 小于出车里程 48213")
  await enter(phone, /收车里程/, 48_693)
  await seeText(phone, "按读数行驶了 480 公里")
  await lookAt(phone, "driver-doubt")
  await pressButton(phone, "读数无误")
  await seeText(phone, "2 条记录待上传")
  await phone.reload()
  await seeText(phone, "480 公里 · 待上传")
  await rows(`UPDATE "Trip" SET state = 'CANCELLED' WHERE id = 'trip-2'`)
  await enter(phone, /出车里程/, 48_693)
  await lookAt(phone, "driver-offline")
  await phone.context().setOffline(false)
  await seeText(phone, "480 公里 · 已上传")
  await seeText(phone, "派车单 2026-0002 已作废，不能登记")
  await seeText(phone, "的任务已取消")
  await lookAt(phone, "driver-refused")

  await page.goto("/cars/register")
  await seeText(page, "1 趟行程的里程读数待核实")
  await lookInBoth(page, "register")
  await page.getByRole("link", { name: "2026-0001" }).click()
  await pressButton(page, /^更正$/)
  await lookAt(page, "correction")
  await sendDialog(page, { inKm: 48_261, reason: "读数输错" })
  await seeText(page, "收车里程：48693 → 48261")
  await lookInBoth(page, "trip")
  expect(await readPaper(page, "打印派车单", "slip")).toMatch(/2026-0001.*高远航、罗建成（2人）.*48261/)

  await page.goto("/cars/allowances")
  expect(await page.getByText("964.00", { exact: false }).count()).toBe(2)
  await lookInBoth(page, "allowances")
  await page.getByRole("link", { name: "高远航" }).click()
  await seeText(page, /同车分摊/)
  await lookInBoth(page, "statement")
  expect(await readPaper(page, "打印", "statement")).toMatch(/高远航1,000\.000\.0036\.00964\.00/)

  await page.goto("/cars/register/costs")
  await pressButton(page, "登记支出")
  await sendDialog(page, { fen: "36", litres: 4.8 })
  await seeText(page, "0.75")
  await lookInBoth(page, "vehicle-costs")
})

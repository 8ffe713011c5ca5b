import { expect, test } from "vitest"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, pressButton, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { openPage, PHONE, useBrowser } from "@/tests/support/browser"

// 09:20 on a Tuesday.
useBrowser({ clock: "2026-12-08T01:20:00Z" })

/** One of two cars has been on its way to 西河镇 with a leader since nine. */
const ON_THE_ROAD = `
  INSERT INTO "Person" (id, name, phone) VALUES ('leader', '高远航', '13800000001'), ('he', '贺志刚', '13800000002'), ('wu', '吴一帆', '13800000003');
  INSERT INTO "Driver" (id, "personId", licence) VALUES ('he', 'he', 'C1'), ('wu', 'wu', 'C1');
  INSERT INTO "Vehicle" (id, name, kind, seats, licence, "driverId") VALUES ('car-1', '1号车', 'SEDAN', 4, 'C1', 'he'), ('car-2', '2号车', 'SEDAN', 4, 'C1', 'wu');
  INSERT INTO "Place" (id, name) VALUES ('near', '开发区'), ('far', '西河镇');
  INSERT INTO "PlaceDistance" SELECT ends[1], ends[2], minutes, minutes * 700
    FROM "CarRule", (VALUES ('near', 15), ('far', 35)) place (id, minutes), LATERAL (VALUES (ARRAY["baseId", place.id]), (ARRAY[place.id, "baseId"])) way (ends);
  INSERT INTO "Trip" (id, year, number, "vehicleId", "driverId", "startsAt", "endsAt", metres, state)
    VALUES ('trip', 2026, 1, 'car-1', 'he', '2026-12-08 09:00+08', '2026-12-08 10:10+08', 49000, 'PLANNED');
  INSERT INTO "CarRequest" (id, purpose, "fromId", "toId", shape, at, "payerPersonId", "originKind", state, "askedById", "askedByName", "createdAt")
    SELECT 'ride', '调研', "baseId", 'far', 'ONE_WAY', '2026-12-08 09:00+08', 'leader', 'form', 'APPROVED', '', '', now() FROM "CarRule";
  INSERT INTO "CarRider" VALUES ('ride', 'leader', 0);
  INSERT INTO "TripStop" ("tripId", position, "requestId", leg, kind, "placeId", at)
    SELECT 'trip', 0, 'ride', 'OUT', 'PICK_UP', "baseId", timestamptz '2026-12-08 09:00+08' FROM "CarRule"
    UNION ALL SELECT 'trip', 1, 'ride', 'OUT', 'DROP_OFF', 'far', '2026-12-08 09:35+08'`

test("a driver's report of a breakdown leads from Today to the list of calls, and the relief goes to the rider", async () => {
  const page = await signedIn("admin", "/cars/places")
  await pressButton(page, "设置车辆停放地")
  await sendDialog(page, { name: "机关大院" })
  await rows(ON_THE_ROAD)
  await page.goto("/cars/driver-links")
  const linkOf = async (name: string): Promise<string> => {
    await pressButton(page, `生成链接 · ${name}`)
    return page.getByLabel(`${name}的链接`).inputValue()
  }
  const phone = await openPage({ viewport: PHONE })
  await phone.goto(await linkOf("贺志刚"))
  await pressButton(phone, "故障、延误或生病")
  await phone.getByLabel("所在位置和情况").fill("在开发区爆胎")
  await pressButton(phone, "报告故障")
  await seeText(phone, "已报告调度员")

  const reliefLink = await linkOf("吴一帆")
  await page.goto("/cars")
  await page.getByRole("link", { name: "改派 · 贺志刚报告1号车发生故障" }).waitFor()
  await page.goto("/")
  const replan = page.getByRole("link", { name: "改派" })
  expect((await replan.boundingBox()).y).toBeLessThan(500)
  await replan.click()
  const where = page.getByRole("dialog").getByLabel("高远航现在何处")
  expect(await where.inputValue()).toBe("near")
  expect(await page.getByRole("group", { name: "开发区至西河镇的路程" }).getByLabel("分钟").inputValue()).toBe("20")
  await lookAt(page, "cars-report")
  await pressButton(page, "查看影响")
  await seeText(page, "高远航的行程在开发区中断")
  await seeText(page, /09:5[5-9] 到达/)
  await pressButton(page, "确认，通知乘车人和司机")
  await page.getByRole("heading", { name: "须电话通知的人员" }).waitFor()
  await lookAt(page, "cars-replanned")

  expect(
    await rows(`SELECT "vehicleId" AS car, "placeId" AS place FROM "TripStop" JOIN "Trip" ON id = "tripId"
      WHERE kind = 'DROP_OFF' ORDER BY number`),
  ).toEqual([
    { car: "car-1", place: "near" },
    { car: "car-2", place: "far" },
  ])
  await phone.goto(reliefLink)
  await seeText(phone, "开发区")
  await seeText(phone, "拨打 13800000002（贺志刚）")
  await lookAt(phone, "driver-relief")
  await page.goto("/")
  expect(await page.getByRole("link", { name: "改派" }).count()).toBe(0)
})

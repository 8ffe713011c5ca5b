import type { Page } from "playwright-core"
import { expect, inject, test } from "vitest"
import { workingDayAfter } from "@/lib/cli/demo/days"
import { dayOf } from "@/lib/kernel/zoned"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, openTab, pressButton, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { openPage, PHONE, useBrowser } from "@/tests/support/browser"

useBrowser()

const DAY = workingDayAfter(dayOf(new Date(inject("sampleSettings").HUIWU_CLOCK), "Asia/Shanghai"), 2)
const LEADERS = ["崔毅甲", "徐兰乙", "康永丙", "黎桂丁", "罗建戊", "高远己", "魏雅庚", "何秀辛"]
const PLACES = { 县政府: 10, 医院: 8, 开发区: 15, 高铁站: 25, 西河镇: 35, 南坪镇: 35, 北塘乡: 40, 市人大: 50 }
const LINES = [
  "7:30 崔毅甲 去高铁站",
  "8:10 何秀辛 去县政府",
  "8:40 徐兰乙 去开发区 10点回",
  "8:45 黎桂丁 去东山镇 11点回",
  "8:45 魏雅庚 去西河镇 10:50回",
  "9:00 罗建戊 去医院",
  "10:15 高远己 去县政府 11:50回",
  "11:10 调研组4人 从高铁站到机关大院",
  "12:20 徐兰乙 去县政府",
  "13:10 康永丙 去市人大开会 16:50回 车等",
  "13:25 何秀辛 调研组4人 去北塘乡 16:20回 车等",
  "13:35 高远己 去南坪镇 下午5点回 车等",
  "18:30 崔毅甲 从高铁站到机关大院",
]

/** More of what the pages have just been shown to enter. */
async function fillOffice(): Promise<void> {
  await rows(`insert into "Person" (id, name) select name, name from unnest($1::text[]) name`, [
    [...LEADERS, "吴一凡", "许文彬"],
  ])
  await rows(`insert into "Driver" (id, "personId", licence) values ('吴', '吴一凡', 'C1'), ('许', '许文彬', 'C1')`)
  await rows(
    `insert into "Vehicle" (id, name, kind, seats, licence, "driverId") values ('2', '2号车', 'SEDAN', 4, 'C1', '吴'), ('3', '3号车', 'VAN', 6, 'C1', '许')`,
  )
  await rows(`insert into "Place" (id, name) select name, name from unnest($1::text[]) name`, [Object.keys(PLACES)])
  await rows(
    `insert into "PlaceDistance" select ends[1], ends[2], minutes::int, minutes::int * 700
     from "CarRule", json_each_text($1) place(id, minutes), lateral (values (array["baseId", place.id]), (array[place.id, "baseId"])) way(ends)`,
    [PLACES],
  )
}

async function ask(page: Page, line: string): Promise<void> {
  const field = page.getByLabel("一句话申请")
  await field.fill(`${Number(DAY.slice(5, 7))}月${Number(DAY.slice(8))}日 ${line}`)
  await field.press("Enter")
}
async function confirm(page: Page): Promise<void> {
  const button = page.getByRole("button", { name: "确认，通知乘车人和司机" })
  await button.click()
  await button.waitFor({ state: "detached" })
}
/** Takes back the step that the button names, and agrees that riders and drivers are told. */
async function undo(page: Page, step: RegExp): Promise<void> {
  await page.getByRole("button", { name: "撤销" }).and(page.getByTitle(step)).click()
  await seeText(page, "须再次通知的人员")
  await pressButton(page, "确认撤销")
}
const tripsOfCar = async (name: string): Promise<number> =>
  (
    await rows(
      `select 1 from "Trip" join "Vehicle" car on car.id = "vehicleId" where name = $1 and state = 'PLANNED'`,
      [name],
    )
  ).length

test("a day of eight leaders and three cars is dispatched, argued with, and changed when a car breaks down at 7:40", async () => {
  const page = await signedIn("admin", "/cars/places")
  await pressButton(page, "设置车辆停放地")
  await sendDialog(page, { name: "机关大院" })
  await pressButton(page, "添加地点")
  await sendDialog(page, { name: "东山镇", minutes: 30 }, "⚠ 分钟数和公里数须同时填写")
  await sendDialog(page, { kilometres: 20.5 })
  await seeText(page, "30 分钟 · 20.5 公里")
  await lookInBoth(page, "cars-places")
  await page.goto("/cars/fleet")
  await pressButton(page, "添加司机")
  await sendDialog(page, { name: "贺志刚", phone: "13900009000" })
  await pressButton(page, "添加车辆")
  await page.getByLabel("常用司机").last().selectOption({ label: "贺志刚" })
  await sendDialog(page, { name: "1号车", plate: "浙A·30001", inspectionUntil: DAY })
  await seeText(page, "即将到期")
  await fillOffice()
  await lookInBoth(page, "cars-fleet")

  await page.goto(`/cars?day=${DAY}`)
  // Each line is entered before the one before it is answered.
  for (const line of LINES) await ask(page, line)
  await seeText(page, `${LINES.length} 项申请`)
  expect(await page.getByLabel("一句话申请").inputValue()).toBe("")
  await pressButton(page, /^自动派车$/)
  await seeText(page, "通知 11 人")
  await lookAt(page, "cars-proposal")
  await confirm(page)
  await seeText(page, "当天没有未派的申请")

  await rows(`insert into "Person" (id, name, post) values ('高峰', '高峰', '主任'), ('高岭', '高岭', '副主任')`)
  await ask(page, "8:00 高主任 从家去机关大院")
  await page.getByRole("dialog").getByRole("button", { name: "高岭 · 副主任" }).click()
  await page.getByRole("dialog").getByLabel("第一位乘车人的住址").waitFor()
  await page.keyboard.press("Escape")
  await page.getByRole("dialog").waitFor({ state: "hidden" })

  await ask(page, "14:00 罗建戊 去南平镇 17:00回 车等")
  await page.getByRole("dialog").getByText("地点中没有“南平镇”").waitFor()
  await lookAt(page, "cars-request")
  await sendDialog(page, { toId: "南坪镇" })
  await seeText(page, "与高远己同车")
  await lookInBoth(page, "cars-board")
  await pressButton(page, "与高远己同车")
  await pressButton(page, /^采用/)
  await seeText(page, "当天没有未派的申请")

  const timeline = page.getByRole("region", { name: "派车时间表" })
  await timeline.getByRole("button", { name: /北塘乡 3号车/ }).press("ArrowUp")
  await seeText(page, "无法派车")
  await page.keyboard.press("Escape")
  const evening = timeline.getByRole("button", { name: /^崔毅甲 高铁站 \d号车 18:/ })
  const before = await evening.getAttribute("aria-label")
  const other = timeline
    .locator("[data-vehicle]")
    .filter({ hasNot: page.getByRole("button", { name: before }) })
    .first()
  const from = await evening.boundingBox()
  await page.mouse.move(from.x + 10, from.y + 10)
  await page.mouse.down()
  await page.mouse.move(from.x + 12, (await other.boundingBox()).y + 20, { steps: 4 })
  await page.mouse.up()
  await seeText(page, "通知 3 人")
  await lookAt(page, "cars-move")
  await page.keyboard.press("Enter")
  await expect.poll(() => evening.getAttribute("aria-label")).not.toBe(before)
  await undo(page, /派车/)
  await expect.poll(() => evening.getAttribute("aria-label")).toBe(before)

  const planned = await tripsOfCar("2号车")
  await pressButton(page, "车辆故障…")
  await sendDialog(page, { subjectId: "2", from: "07:40", reason: "水箱漏水" })
  await seeText(page, "作废派车单（编号保留）")
  await lookAt(page, "cars-breakdown")
  await confirm(page)
  expect(await tripsOfCar("2号车")).toBe(0)
  await page.getByRole("heading", { name: "须电话通知的人员" }).waitFor()
  await lookAt(page, "cars-calls")
  await undo(page, /登记故障或请假/)
  await expect.poll(() => tripsOfCar("2号车")).toBe(planned)

  const phone = await openPage({ viewport: PHONE })
  await phone.goto(inject("demo").delegateLink)
  await openTab(phone, "我的")
  await phone.getByRole("link", { name: "我的用车" }).click()
  await phone.getByLabel("目的地").selectOption({ label: "县政府" })
  await phone.getByLabel("日期").fill(DAY)
  await phone.locator("[name=time]").fill("20:00")
  await phone.getByLabel("事由").fill("参加座谈")
  await pressButton(phone, "提交申请")
  await seeText(phone, "申请已提交")
  await page.reload()
  await pressButton(page, /^采用/)
  await seeText(page, "当天没有未派的申请")
  await phone.reload()
  await seeText(phone, /20:00 · \d号车/)
  await lookAt(phone, "cars-own")
})

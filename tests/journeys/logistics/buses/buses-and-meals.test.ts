import { expect, test } from "vitest"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, openTab, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { phoneOf } from "@/tests/journeys/steps/staff"
import { expectPageConsole, useBrowser } from "@/tests/support/browser"

// Half past seven in the morning of the session's first day.
useBrowser({ clock: "2027-01-11T23:30:00Z" })

const peopleOf = (category: string) =>
  rows<{ id: string }>(`select id from "Participation" where category = $1 order by "listNumber"`, [category])

test("riders are shared out over buses, and a leader counts them without a network", async () => {
  const eventId = await sample.eventId()
  const staff = await peopleOf("STAFF")
  const page = await signedIn("zuzhi", `/events/${eventId}/buses`)
  for (const [at, { id: leaderId }] of staff.slice(0, 3).entries()) {
    await pressButton(page, "添加车辆")
    await sendDialog(page, {
      seats: 115,
      stop: "云溪宾馆门前",
      leaderId,
      driverName: "吴一凡",
      driverPhone: "13900000101",
    })
    await seeText(page, `${at + 1} 辆车`)
  }
  await pressButton(page, "安排班次")
  await lookAt(page, "bus-runs")
  await sendDialog(page)
  await page.getByRole("link", { name: "自动排车" }).click()
  await seeText(page, /安排 \d+ 人上车/)
  await lookAt(page, "bus-proposal")
  await pressButton(page, "采用方案")
  await page.waitForURL(/buses$/)
  await seeText(page, /3 辆车，\d+ 人乘车$/)
  await lookInBoth(page, "buses")
  expect(await readPaper(page, "打印乘车安排表", "bus-lists")).toMatch(/1号车带车人：.{2,4}1\d{10}司机：吴一凡/)
  expect(await readPaper(page, "打印车号牌", "bus-signs")).toMatch(/3号车.+代表团/)

  const { phone } = await phoneOf(eventId, staff[0].id)
  await openTab(phone, "我的")
  await phone.getByRole("link", { name: /带车人：乘车点名/ }).click()
  await seeText(phone, "已上车 0 人")
  expectPageConsole(/ERR_INTERNET_DISCONNECTED/)
  await phone.context().setOffline(true)
  const riders = phone.getByRole("list", { name: "乘车人员" })
  for (const at of [0, 1]) {
    await riders.getByRole("checkbox").nth(at).press("Space")
    await seeText(phone, `已上车 ${at + 1} 人`)
  }
  await pressButton(phone, /^不乘车/)
  await seeText(phone, "另有 1 人自行前往")
  expect(await riders.getByRole("link").first().getAttribute("href")).toMatch(/^tel:1\d{10}$/)
  await lookAt(phone, "bus-leader")
  await phone.context().setOffline(false)
  await expect.poll(() => rows(`select from "Boarding"`), { timeout: 30_000 }).toHaveLength(3)
  await page.getByRole("region", { name: "班次" }).getByRole("link").first().click()
  await seeText(page, /去程：应到 \d+ 人，已上车 2 人/)
})

test("arrivals in receipts become pick-ups, and a late train moves one", async () => {
  const eventId = await sample.eventId()
  const deputies = await peopleOf("DEPUTY")
  for (const [at, arrival] of [
    "12日 10:20 G1234 云溪东站",
    "12日 10:35 D302 云溪东站",
    "1月13日 02:00 云溪站",
  ].entries())
    await rows(
      `insert into "UnitReply" ("participationId", content, "authorName", at) values ($1, $2, '联络员', now())`,
      [deputies[at].id, { answer: "ATTEND", arrival }],
    )
  const page = await signedIn("zuzhi", `/events/${eventId}/buses/arrivals`)
  await pressButton(page, "全部登记")
  await sendDialog(page)
  await seeText(page, "待提交调度")
  await seeText(page, "凌晨 02:00 到达，请核实是否为下午")
  await pressButton(page, "分组并提交调度")
  await sendDialog(page, { destination: "云溪宾馆" })
  await pressButton(page, /^晚点/)
  await sendDialog(page, { lateMinutes: 30 })
  await page.getByRole("region", { name: "接站安排" }).getByText("1月12日 周二 10:50").waitFor()
  await lookInBoth(page, "pick-ups")
  expect(await readPaper(page, "打印接站表", "pick-ups")).toMatch(/10:50云溪东站G1234/)
})

test("meals are planned and ordered, a diet changes the order, and the difference is printed", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/meals`)
  await pressButton(page, "按会期排餐")
  await lookAt(page, "meal-plan-form")
  await sendDialog(page, { place: "云溪宾馆餐厅", "meals.0.price": "二十" }, "⚠ 请按元填写")
  await sendDialog(page, { "meals.0.price": "20", "meals.1.price": "60" })
  await page.getByRole("link", { name: "1月12日 周二 早餐" }).click()
  await pressButton(page, "确认已报餐")
  await pressButton(page, "撤回报餐")
  await page.keyboard.press("Escape")
  await pressButton(page, "登记实际人数")
  await sendDialog(page, { served: 300 })
  await seeText(page, /实际 300 人，少 \d+ 人/)
  expect(await readPaper(page, "打印用餐差额表", "meal-difference")).toMatch(/早餐20\.00\d{3}300−\d+/)

  await page.getByRole("link", { name: "1月13日 周三 午餐" }).click()
  await page.getByRole("heading", { name: "1月13日 周三 午餐" }).waitFor()
  await pressButton(page, "确认已报餐")
  await seeText(page, "报餐数")
  await pressButton(page, "登记饮食要求")
  await page.getByRole("dialog").getByRole("checkbox").nth(1).press("Space")
  await sendDialog(page, { diet: "other", words: "海鲜过敏" })
  await seeText(page, "有变动，待补报")
  await lookInBoth(page, "meals")
  expect(await readPaper(page, "打印报餐单", "kitchen-sheet")).toMatch(/海鲜过敏1.*分批就餐/)
  expect(await readPaper(page, "打印用餐安排表", "meal-plan")).toMatch(/1月15日（星期五）晚餐/)
})

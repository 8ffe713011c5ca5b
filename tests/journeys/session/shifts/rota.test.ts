import { expect, test } from "vitest"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { phoneOf, staffId } from "@/tests/journeys/steps/staff"
import { useBrowser } from "@/tests/support/browser"

useBrowser({ clock: "2027-01-11T01:00:00Z" })

test("a desk is staffed and sent, one helper confirms and reports a problem, and another falls ill", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/shifts`)
  await pressButton(page, "添加工作人员")
  await sendDialog(page, { lines: "甘露\n柳青\n石磊\n简宁" })
  await pressButton(page, "添加班次")
  const form = page.getByRole("dialog")
  await form.getByLabel("开始").fill("7:30")
  await form.getByLabel("结束").fill("10:00")
  await lookAt(page, "shift-form")
  await sendDialog(page, { post: "咨询台", needed: 3, place: "一楼大厅" })

  const desk = page.getByRole("article", { name: /^咨询台.*07:30–10:00/ })
  await page.getByRole("button", { name: /^甘露/ }).hover()
  await page.mouse.down()
  const box = await desk.boundingBox()
  await page.mouse.move(box.x + 40, box.y + 20, { steps: 5 })
  await page.mouse.up()
  await desk.getByRole("button", { name: /缺 2 人/ }).press("Enter")
  await page.keyboard.type("柳青")
  await page.getByRole("option", { name: /^柳青 .*空闲/ }).waitFor()
  await page.keyboard.press("Enter")
  await desk.getByText("2/3 人").waitFor()
  await pressButton(page, "自动补齐")
  await seeText(page, "可补齐 1 人次")
  await lookAt(page, "fill-the-gaps")
  await pressButton(page, "采用")
  await desk.getByText("3/3 人").waitFor()
  await pressButton(page, "发出排班")
  await seeText(page, /尚未通知：.*甘露/)

  const { phone } = await phoneOf(eventId, await staffId("甘露"))
  await seeText(phone, /一楼大厅 · 同班：.*柳青/)
  await lookAt(phone, "own-shifts")
  await pressButton(phone, "收到")
  await seeText(phone, "已确认收到")
  await phone.getByText("有困难", { exact: true }).click()
  await phone.locator("[name=text]").fill("没有大厅的钥匙")
  await phone.keyboard.press("Enter")
  await seeText(phone, "您反映：没有大厅的钥匙")

  await page.goto("/today")
  await seeText(page, /甘露有困难：咨询台/)
  await page.goto(`/events/${eventId}/shifts`)
  await lookInBoth(page, "rota")
  await page.locator("[name=answer]").fill("在门卫处")
  await page.keyboard.press("Enter")
  await desk.getByText("已确认").waitFor()
  await phone.reload()
  await seeText(phone, /答复：在门卫处/)

  await page.getByRole("button", { name: /^柳青/ }).click()
  await pressButton(page, "登记请假")
  await desk.getByText("2/3 人").waitFor()
  await pressButton(page, "自动补齐")
  await pressButton(page, "采用")
  await desk.getByText("3/3 人").waitFor()
  const holders = await rows<{ name: string }>(
    `select name from "ShiftHolder" join "Participation" p on p.id = "participationId" join "Person" q on q.id = p."personId"`,
  )
  expect(holders.map(({ name }) => name).sort()).toEqual(["甘露", "石磊", "简宁"])
  expect(await readPaper(page, "打印排班表", "rota")).toMatch(/咨询台.*甘露/)
})

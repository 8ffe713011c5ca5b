import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { fillField } from "@/tests/journeys/steps/pick"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { openPage, PHONE, useBrowser } from "@/tests/support/browser"

useBrowser()

const LEDGER = [
  "督办事项\t来源\t承办单位\t交办人\t交办日期\t期限",
  "城东小学周边交通整治\t主任会议纪要第2期\t县交通运输局\t徐兰毅\t2025-03-03\t15个工作日",
].join("\n")
const follow = (page: Page, name: string) => page.locator("main").getByRole("link", { name }).first().click()

/** Sends the form behind a title on the page of a link. */
async function answer(phone: Page, title: string, fields: Record<string, string>): Promise<void> {
  const fold = phone.locator("details", { has: phone.locator("summary", { hasText: title }) })
  await fold.locator("summary").press("Enter")
  for (const [name, value] of Object.entries(fields)) await fold.locator(`[name=${name}]`).fill(value)
  await Promise.all([phone.waitForEvent("load"), fold.locator("[type=submit]").press("Enter")])
}

test("an item is extended, sent back, closed and reopened, another is red, and the circular says so", async () => {
  const page = await signedIn("zuzhi", "/follow-up/import")
  await pressButton(page, "粘贴内容")
  await page.getByLabel("粘贴的内容").fill(LEDGER)
  await pressButton(page, /^读取$/)
  await pressButton(page, "确认导入 1 行")
  await follow(page, "查看台账")
  await follow(page, "立项")
  await page.locator("[name=title]").fill("北塘乡饮水管网维修")
  await fillField(page.locator("[name=unit]"), "县水利局")
  await page.locator("[name=deadline]").fill("15个工作日")
  await seeText(page, "如何计算")
  await lookAt(page, "follow-up-new")
  await page.locator("[name=deadline]").press("Enter")
  await seeText(page, "等待县水利局接收")
  const item = page.url()
  expect(await readPaper(page, "督办通知单", "follow-up-notice")).toContain("北塘乡饮水管网维修")
  await follow(page, "为县水利局开通长期链接")
  await pressButton(page, "开通长期链接")
  await expect.poll(async () => /\/s\/[\w-]{43}/.test(await page.content())).toBe(true)

  const phone = await openPage({ viewport: PHONE })
  await phone.goto(/\/s\/[\w-]{43}/.exec(await page.content())?.[0] ?? "")
  await phone.getByRole("link", { name: "督办事项" }).click()
  expect(await phone.content()).not.toContain("城东小学")
  await phone.getByRole("link", { name: "北塘乡" }).click()
  await phone.locator("[name=ownerName]").first().fill("程子杰")
  await Promise.all([phone.waitForEvent("load"), pressButton(phone, "接收")])
  await answer(phone, "申请延期", { deadline: "10个工作日", text: "冻土无法开挖" })
  await lookAt(phone, "follow-up-unit")

  await page.goto(item)
  await pressButton(page, "批准延期")
  await sendDialog(page, { approver: "徐兰毅" })
  await seeText(page, "延期1次")
  await answer(phone, "申请办结", { text: "2个村已通水", reply: "已答复代表" })
  await page.reload()
  await pressButton(page, "退回续办")
  await sendDialog(page, { text: "还有1个村" })
  await phone.reload()
  await answer(phone, "申请办结", { text: "3个村已通水", reply: "已当面答复代表" })

  await page.goto("/follow-up")
  await follow(page, "北塘乡饮水管网维修")
  await seeText(page, "3个村已通水")
  await lookInBoth(page, "follow-up-ledger")
  await pressButton(page, "核实无误，销号")
  await sendDialog(page, { deadline: "3个月" })
  await pressButton(page, "重新督办")
  await sendDialog(page, { text: "又有停水" })
  await seeText(page, "重新督办，尚无新进展")

  await page.goto("/follow-up/circulars")
  await page.getByLabel("月份").selectOption({ index: 0 })
  await pressButton(page, "生成通报")
  await page.getByLabel("有关情况").fill("县水利局正在抢修。")
  await pressButton(page, /^保存$/)
  await page.locator("p", { hasText: "县水利局正在抢修。" }).waitFor()
  await lookInBoth(page, "follow-up-circular")
  await rows(
    `insert into "OfficeSettings" (id, settings, "updatedAt") values ('office', '{"selfApproval": true}', now())
     on conflict (id) do update set settings = "OfficeSettings".settings || excluded.settings`,
  )
  await pressButton(page, /^印发$/)
  await sendDialog(page)
  await seeText(page, "自行批准")
  expect(await readPaper(page, "打印", "follow-up-circular")).toContain("红牌1项、黄牌1项")
  expect(await rows(`select number from "FollowUpCircular"`)).toEqual([{ number: 1 }])
})

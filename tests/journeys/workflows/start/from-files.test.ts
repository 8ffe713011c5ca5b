import { readFileSync } from "node:fs"
import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { migrate } from "@/lib/platform/migrate"
import { grantToProgram } from "@/lib/platform/postgres/grants"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, seeText } from "@/tests/journeys/steps/look"
import { pick } from "@/tests/journeys/steps/pick"
import { fillSignIn, signedIn } from "@/tests/journeys/steps/sign-in"
import { openPage, useBrowser } from "@/tests/support/browser"
import { countClicks } from "@/tests/support/clicks"
import { makeDatabase } from "@/tests/support/clone"

useBrowser({
  database: async () => {
    const empty = await makeDatabase(null)
    await migrate(empty.url)
    await grantToProgram(empty.url, empty.programUrl)
    return empty
  },
})

const fileOf = (name: string, buffer: Buffer) => ({ name, mimeType: "application/octet-stream", buffer })
const sample = (name: string): Buffer => readFileSync(`prisma/sample/county-session/${name}`)
// Their names say nothing, or the wrong thing.
const FILES = [
  fileOf("名单.xlsx", sample("schedule.xlsx")),
  fileOf("附件2.txt", sample("hall.json")),
  fileOf("照片.png", Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 0])),
  fileOf("附件1.xlsx", sample("roster.xlsx")),
  fileOf("日程.xlsx", sample("rooms.xlsx")),
]
const step = (page: Page, name: string) => page.getByRole("region", { name, exact: true })

async function dropFiles(page: Page): Promise<void> {
  await page.getByRole("link", { name: "导入文件，筹备大会" }).click()
  const chooser = page.waitForEvent("filechooser")
  await page.getByText("选择文件", { exact: true }).click()
  await (await chooser).setFiles(FILES)
  await page.getByLabel("“日程.xlsx · 会场”的内容").waitFor()
  await page.getByRole("listitem").filter({ hasText: "照片.png" }).getByText("不导入").waitFor()
  expect(await page.getByLabel("全称").inputValue()).toBe("云溪县第十九届人民代表大会第二次会议")
  expect(await page.getByLabel("结束日期").inputValue()).toBe("2027-01-15")
  await lookAt(page, "start-files")
  await pressButton(page, "新建并导入")
  const confirm = page.getByRole("button", { name: /^确认导入|^导入座位图$/, disabled: false })
  const imported = page.getByText(/^会议日程\s*\d+ 场会议/)
  for (let asked = 1; ; asked++) {
    await confirm.or(imported).waitFor()
    if (await imported.isVisible()) return
    await lookAt(page, `start-preview-${asked}`)
    const question = await page
      .getByText(/请核对“.+后导入/)
      .first()
      .innerText()
    await confirm.click()
    await page.getByText(question.slice(question.indexOf("请核对"))).waitFor({ state: "detached" })
  }
}

async function settleAll(page: Page): Promise<string> {
  // The step uses the keyboard. With a mouse, opening the list and picking are two presses.
  const everyArea = page.getByRole("combobox", { name: "全部交由" })
  for (const _ of ["open", "pick"]) await everyArea.dispatchEvent("pointerdown")
  await pick(everyArea)
  await pressButton(page, "保存负责人")
  await seeText(page, "没有缺少负责人的关键任务")
  const problems = step(page, "须解决的问题")
  while (await problems.getByText("待办理").isVisible()) {
    const offer = problems.getByRole("button", { name: /^采纳建议/ }).first()
    const name = (await offer.getAttribute("aria-label")) ?? ""
    await offer.click()
    await problems.getByRole("button", { name, exact: true }).first().waitFor({ state: "detached" })
  }
  await pressButton(page, "全部自动排座")
  await step(page, "座次").getByText("已完成").waitFor()
  await page.getByLabel("审核人姓名").click()
  await page.keyboard.type("陈国平")
  await page.keyboard.press("Tab")
  await page.keyboard.type("shenhe")
  await pressButton(page, "新建审核人账号")
  const password = await page.getByRole("dialog").locator("dd").last().innerText()
  await pressButton(page, "已记录")
  return password
}

/** Returns the checker's clicks, from the page on which they sign in for the first time. */
async function check(password: string): Promise<number> {
  const page = await openPage()
  await page.goto("/sign-in")
  const clicks = await countClicks(page)
  await fillSignIn(page, "shenhe", password)
  await page.locator('[name="current"]').fill(password)
  for (const name of ["newPassword", "newPasswordAgain"])
    await page.locator(`[name="${name}"]`).fill("Qing7shi-Tong9lu!")
  await pressButton(page, "保存新密码")
  await page.getByRole("link", { name: /^审核 · / }).click()
  await pressButton(page, "审核通过")
  await seeText(page, /审核通过，可以发布。$/)
  return clicks()
}

test("an empty installation and four files become a published session in at most 30 clicks", async () => {
  await rows(
    `insert into "User" (id, "loginName", "displayName", role, "passwordHash", "mustChangePassword")
     values (gen_random_uuid(), 'admin', '周敏', 'ADMINISTRATOR', '-', false)`,
  )
  const page = await signedIn("admin", "/")
  const clicks = await countClicks(page)
  await dropFiles(page)
  await seeText(page, "第十九届第 2 次会议")
  await seeText(page, "13 个会场，其中 1 个有座位图")
  await lookInBoth(page, "start-guide")
  const password = await settleAll(page)
  await pressButton(page, "送审")
  await page.getByRole("dialog").getByRole("button", { name: "送审" }).click()
  await seeText(page, "本版由您送审")
  const checking = await check(password)
  await page.reload()
  await pressButton(page, "发布第 1 版")
  await page.getByRole("dialog").getByRole("button", { name: "发布第 1 版" }).click()
  await step(page, "送审和发布").getByText("第 1 版已发布").waitFor()
  expect((await clicks()) + checking).toBeLessThanOrEqual(30)
  expect(await rows(`select count(*)::int as people from "Participation"`)).toEqual([{ people: 368 }])
  await lookAt(page, "start-published")

  await pressButton(page, "存入通讯录")
  await page.getByRole("dialog").getByRole("button", { name: "存入通讯录" }).click()
  await seeText(page, "本次会议属于通讯录中的“云溪县第十九届人民代表大会”")
  expect(await rows(`select 1 from "BodyMember"`)).toHaveLength(233)

  await page.getByRole("link", { name: "录入排名" }).click()
  await page.getByLabel("崔毅的排名").fill("99")
  await lookAt(page, "start-ranks")
  await pressButton(page, "保存排名")
  await page.waitForURL(/\/start$/)
  expect(await rows(`select 1 from "Participation" where rank = 99`)).toHaveLength(1)

  await page.getByRole("link", { name: "印制材料" }).click()
  const pictures = page.getByRole("img", { name: /首页预览$/ })
  await pictures.nth(2).waitFor()
  await lookAt(page, "print-pictures")
  await pictures.first().click()
  await page.getByRole("dialog").getByRole("img").waitFor()
  await lookAt(page, "print-picture-large")
  expect(await rows(`select 1 from "PrintRecord"`)).toEqual([])
}, 600_000)

import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { migrate } from "@/lib/platform/migrate"
import { grantToProgram } from "@/lib/platform/postgres/grants"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, pressButton, seeText } from "@/tests/journeys/steps/look"
import { pick } from "@/tests/journeys/steps/pick"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { PHONE, useBrowser } from "@/tests/support/browser"
import { countClicksAndFields } from "@/tests/support/clicks"
import { makeDatabase } from "@/tests/support/clone"

useBrowser({
  database: async () => {
    const empty = await makeDatabase(null)
    await migrate(empty.url)
    await grantToProgram(empty.url, empty.programUrl)
    return empty
  },
})

const csv = (name: string, lines: string[]) => ({ name, mimeType: "text/csv", buffer: Buffer.from(lines.join("\n")) })
const LEADERS = ["郑怀远", "欧阳明华", "林素芬"]
const MEMBERS = ["田思远", "朱晓岚", "程立新", "康建华", "崔文静"]
const FILES = [
  csv("名单.csv", [
    "青川县第十九届人大常委会组成人员名单,,",
    "序号,姓名,常委会职务",
    ...[...LEADERS, ...MEMBERS].map(
      (name, at) => `${at + 1},${name},${at === 0 ? "主任" : at < 3 ? "副主任" : "委员"}`,
    ),
  ]),
  csv("会议室.csv", ["场所,会议室,布局,容纳人数", "机关大楼,常委会议室,剧院式,60"]),
  csv("电话表.csv", [
    "序号,姓名,单位,职务,手机",
    ...LEADERS.map((name, at) => `${at + 1},${name},县人大常委会,${at === 0 ? "主任" : "副主任"},1390000000${at}`),
    "4,秦思远,县人大办,办公室主任,13900000004",
    "5,陈立,县人大办,秘书,13900000005",
  ]),
]

async function holdCommitteeMeeting(page: Page, day: string): Promise<void> {
  await page.getByRole("link", { name: "开一个会" }).first().click()
  await page.getByLabel("机构（全体组成人员）").selectOption({ label: "常委会" })
  await page.getByLabel("日期", { exact: true }).fill(day)
  await page.getByLabel("开始时间").fill("14:30")
  await page.getByRole("radio", { name: "常委会议室" }).click()
  await seeText(page, "共 8 人")
  await pressButton(page, "确定，订会场并排座")
  await page.getByRole("button", { name: "发送通知（8 人）" }).waitFor()
}

test("three files and 30 clicks and fields lead to a seated committee meeting, and a colleague holds the next in 8", async () => {
  // As the link of the first start leaves an installation.
  await rows(`insert into "User" (id, "loginName", "displayName", role, "passwordHash", "mustChangePassword")
    values ('first', 'zhou', '周海燕', 'ADMINISTRATOR', '-', false)`)
  await rows(`insert into "OfficeSettings" (id, settings, "updatedAt") values ('office', $1, now())`, [
    { asksForAreas: true, settingUp: true, sharing: "on" },
  ])
  const page = await signedIn("zhou", "/today")
  const count = await countClicksAndFields(page)
  await lookAt(page, "set-up-empty")
  await page.getByLabel("单位名称").fill("青川县人大常委会办公室")
  await pressButton(page, "保存名称")
  const chooser = page.waitForEvent("filechooser")
  await page.getByText("选择文件", { exact: true }).click()
  await (await chooser).setFiles(FILES)
  await page.getByLabel(/电话表.*所属的机构/).waitFor()
  await lookAt(page, "set-up-files")
  await pressButton(page, "导入以上文件")
  for (const name of ["会议室.csv", "电话表.csv", "名单.csv"]) {
    await seeText(page, `请核对“${name}”`)
    await page.getByRole("button", { name: /^确认导入/, disabled: false }).click()
  }
  await seeText(page, /10 人（2 个单位）.常委会 8 人.1 间会议室/)
  const order = page.getByRole("list", { name: "领导排序" })
  expect(await order.innerText()).toMatch(/郑怀远.*欧阳明华.*林素芬.*秦思远/s)
  await lookAt(page, "set-up")
  await pressButton(page, "顺序正确")
  await page.getByRole("heading", { name: "核对领导排序 已完成" }).waitFor()
  await pressButton(page, "选择同事")
  await pick(page.getByRole("dialog").getByRole("combobox").first(), "陈立")
  await page.getByRole("dialog").locator("[type=submit]").click()
  await page.getByRole("cell", { name: "chenli" }).waitFor()
  await page.getByRole("dialog").getByRole("button", { name: "已记录" }).click()
  await pressButton(page, "保存所选功能")
  await page.getByRole("switch").first().waitFor({ state: "detached" })
  await holdCommitteeMeeting(page, "2026-12-01")
  await seeText(page, "座次已排定")
  expect(await count()).toBeLessThanOrEqual(30)

  await rows(`update "User" set "mustChangePassword" = false`)
  const colleague = await signedIn("chenli", "/today")
  await seeText(colleague, "经办：周海燕")
  await lookAt(colleague, "today-of-a-colleague")
  const next = await countClicksAndFields(colleague)
  await holdCommitteeMeeting(colleague, "2026-12-22")
  await pressButton(colleague, "发送通知（8 人）")
  await seeText(colleague, "通知已发布")
  expect(await next()).toBeLessThanOrEqual(8)
  expect(await colleague.locator("h1").innerText()).toContain("第二次")
  expect(await rows(`select 1 from "Person" where name <> '周海燕'`)).toHaveLength(10)

  await page.setViewportSize(PHONE)
  await page.goto("/today")
  await page.locator("h1").waitFor()
  expect(await page.getByText("开始使用").count(), "a meeting has been published").toBe(0)
  await page.goto("/rooms/settings")
  await page.getByRole("link", { name: "开始使用" }).click()
  await page.getByRole("heading", { name: "核对领导排序 已完成" }).waitFor()
  await lookAt(page, "set-up-phone")
})

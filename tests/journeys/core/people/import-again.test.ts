import { readFileSync } from "node:fs"
import type { Locator, Page } from "playwright-core"
import { expect, test } from "vitest"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, pressButton, seeText } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { PHONE, useBrowser } from "@/tests/support/browser"

useBrowser()

const ROSTER = "prisma/sample/county-session/roster.xlsx"
const TEMPLATE = "编号 适用 板块 任务 期限 标准\n1 活动 会场 摆放桌牌 会前3个工作日"

test("a list imported again keeps what was entered by hand, shows it, and gives it up when asked", async () => {
  const eventId = await sample.eventId()
  const dutyOf = async (name: string): Promise<unknown> => {
    const found = await rows<{ duty: string }>(`select duty from "Participation" where id = $1`, [
      await sample.participationId(eventId, name),
    ])
    return found[0]?.duty
  }
  for (const name of ["崔毅", "罗海霞"])
    await rows(`update "Participation" set duty = '召集人' where id = $1`, [
      await sample.participationId(eventId, name),
    ])
  const page = await signedIn("zuzhi", `/events/${eventId}/people/import`)
  await page
    .locator("main input[type=file]")
    .setInputFiles({ name: "名单.xlsx", mimeType: "", buffer: readFileSync(ROSTER) })
  await seeText(page, "2 处手工修改与文件不同，予以保留")
  await page.getByRole("button", { name: "没有需要导入的内容" }).waitFor()
  await page.getByRole("listitem").filter({ hasText: "手工修改与文件不同" }).getByRole("button").click()
  await page.getByRole("button", { name: "逐项选择" }).click()
  await page
    .getByRole("group", { name: /崔毅”的团内职务/ })
    .getByRole("button", { name: "改用文件内容" })
    .click()
  await axe(page)
  await page
    .getByRole("group", { name: /罗海霞”的团内职务/ })
    .getByRole("button", { name: "保留手工修改" })
    .click()
  await page.getByRole("button", { name: "确认导入 1 行" }).click()
  await seeText(page, "导入完成")
  expect([await dutyOf("崔毅"), await dutyOf("罗海霞")]).toEqual(["团长", "召集人"])
}, 300_000)

/** Pastes as the browser does: the event with all forms of the clipboard, then the text into the box. */
async function paste(box: Locator, text: string, html = ""): Promise<void> {
  await box.evaluate(
    (element, forms) => {
      const clipboardData = new DataTransfer()
      for (const [type, data] of Object.entries(forms)) clipboardData.setData(type, data)
      element.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }))
    },
    { "text/plain": text, "text/html": html },
  )
  await box.fill(text)
}

async function pasteInto(page: Page, text: string, html = ""): Promise<void> {
  await pressButton(page, "粘贴内容")
  await paste(page.getByRole("dialog").getByLabel("粘贴的内容"), text, html)
  await lookAt(page, "paste-dialog")
  await page.getByRole("dialog").getByRole("button", { name: "读取" }).click()
  await page.getByRole("dialog").waitFor({ state: "detached" })
}

test("a .doc is refused with the advice to paste, and a chain of WeChat and a table of Word are pasted", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/people/import`)
  await page.locator("main input[type=file]").setInputFiles("tests/fixtures/sheets/doc-message.doc")
  await seeText(page, "文件是旧版 Word 或 WPS 文字文档")
  await pasteInto(page, readFileSync("tests/fixtures/sheets/name-list.txt", "utf8"))
  await seeText(page, "没有表头，按内容识别出 2 项")
  for (const name of ["何立秋", "城关镇", "罗小雪", "东山镇"])
    await page.getByRole("cell", { name, exact: true }).first().waitFor()
  await lookAt(page, "pasted-names")
  await page.setViewportSize(PHONE)
  await lookAt(page, "pasted-names-phone")
  await pressButton(page, "更换文件")
  const table = "<table><tr><td>姓名<td>职务<tr><td>何立秋<td><p>镇长<p>书记</table>"
  await pasteInto(page, "姓名\t职务\n何立秋\t镇长\n书记", table)
  await pressButton(page, "确认导入 1 行")
  await seeText(page, "导入完成")
  expect(await rows(`select post from "Person" where name = '何立秋'`)).toEqual([{ post: "镇长 书记" }])
}, 300_000)

test("a schedule and a form with a file take pasted text too", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/schedule/import`)
  await pasteInto(page, "2027年1月12日（星期二）\n晚上7:00-8:00 召集人碰头会\n一、汇总审议情况")
  await page.getByRole("button", { name: "确认导入 1 行" }).waitFor()
  await lookAt(page, "pasted-schedule")
  await page.goto(`/events/${eventId}/tasks/templates`)
  await page.getByRole("link", { name: "导入模板" }).click()
  await page.getByLabel("模板名称").fill("粘贴的模板")
  await pasteInto(page, TEMPLATE)
  await seeText(page, "保存的模板名称：粘贴的模板")
  await seeText(page, "有 1 行的项数与表头不一致")
  await lookAt(page, "pasted-template")
  await pressButton(page, /^确认导入/)
  await seeText(page, "以往的导入")
}, 300_000)

import { expect, test } from "vitest"
import { writeWorkbook } from "@/lib/platform/xlsx"
import { lookAt, pressButton, seeText } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { useBrowser } from "@/tests/support/browser"

useBrowser()

const LINES = [
  "序号|工作任务|牵头单位|责任单位|完成时限|完成情况|考核分值",
  "1|清理滞留的专项资金|财政局|县审计局|3月底|已按期完成|5",
  "2|老旧小区加装电梯|县教育局|城关镇|9月底前完成|基本完成，待验收|8",
  "3|预算绩效公开|财政局||长期坚持|正常推进|3",
  "4|北塘乡饮水管网维修|县水利局|北塘乡|尽快|正常推进|6",
  "合  计|4项|||||22",
].map((line) => line.split("|"))

test("an untidy ledger asks three questions by keyboard, has a cell mended, keeps a column and is taken back", async () => {
  const [headers = [], ...rows] = LINES
  const bytes = await writeWorkbook([{ name: "汇总", columns: headers.map((header) => ({ header, width: 12 })), rows }])
  const file = {
    name: "2025年重点工作任务分解表.xlsx",
    mimeType: "application/octet-stream",
    buffer: Buffer.from(bytes),
  }
  const page = await signedIn("zuzhi", "/follow-up/import")
  const choose = async (question: RegExp, option: string) => {
    const button = page.getByRole("group", { name: question }).getByRole("button", { name: option, exact: true })
    await button.and(page.locator(":enabled")).press("Enter")
    await button.and(page.locator("[aria-pressed=true]:enabled")).waitFor()
  }
  await page.locator("input[type=file]:enabled").setInputFiles(file)
  await choose(/哪一列是承办单位/, "牵头单位")
  await seeText(page, "按标题或文件名算作 2025 年")
  expect(await page.getByRole("button", { name: "回答 2 个问题后导入" }).isDisabled()).toBe(true)
  await lookAt(page, "import-questions")
  await choose(/“财政局”是否即“县财政局”/, "是")
  await choose(/“基本完成，待验收”/, "待销号")
  await seeText(page, "原文：3月底")
  await pressButton(page, "修改第 5 行")
  await page.getByRole("textbox", { name: "完成时限" }).fill("10月底")
  await lookAt(page, "import-mend")
  await page.getByRole("textbox", { name: "完成时限" }).press("Enter")
  await seeText(page, "共 5 行：新增 4，不导入 1")
  await pressButton(page, "确认导入 4 行")
  await seeText(page, "新增 4，更新 0")
  await lookAt(page, "import-done")

  await page.goto(new URL("/follow-up?q=预算绩效", page.url()).href)
  await page.locator("main").getByRole("link", { name: "预算绩效公开" }).first().click()
  await seeText(page, "考核分值")
  expect(await page.locator("main").innerText()).not.toContain("9999")

  await page.goto(new URL("/follow-up/import", page.url()).href)
  await pressButton(page, `撤销此次导入 ${file.name}`)
  await page.getByRole("dialog").getByRole("button", { name: "确认撤销" }).click()
  await seeText(page, /已由.+撤销/)
  await page.goto(new URL("/follow-up?q=预算绩效", page.url()).href)
  expect(await page.getByRole("link", { name: "预算绩效公开" }).count()).toBe(0)
})

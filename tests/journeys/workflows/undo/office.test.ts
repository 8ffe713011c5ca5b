import { expect, test } from "vitest"
import { rows } from "@/tests/journeys/steps/database"
import { lookInBoth, pressButton, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { useBrowser } from "@/tests/support/browser"

useBrowser()

test("a change of the directory is named after a reload, taken back by keyboard, and made again from the office's history", async () => {
  const entered = async () => (await rows(`select 1 from "Person" where name = '闻人撤'`)).length
  const page = await signedIn("zuzhi", "/directory")
  await pressButton(page, "添加人员")
  await sendDialog(page, { name: "闻人撤" })
  await page.goto("/directory")
  const undo = page.getByRole("button", { name: "撤销", exact: true })
  expect(await undo.getAttribute("title")).toMatch(/^撤销：.*“闻人撤”/)
  await undo.press("Enter")
  await seeText(page, /已撤销：.*闻人撤/)
  expect(await entered()).toBe(0)

  await page.getByRole("link", { name: "修改记录" }).click()
  await page.waitForURL("**/history")
  await lookInBoth(page, "office-history")
  await pressButton(page, /^重做：.*闻人撤/)
  await seeText(page, /已重做：.*闻人撤/)
  expect(await entered()).toBe(1)
})

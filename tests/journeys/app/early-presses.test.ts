import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { useBrowser } from "@/tests/support/browser"
import { sample } from "../steps/database"
import { fillField } from "../steps/pick"
import { signedIn } from "../steps/sign-in"

useBrowser()

async function beforeScripts(page: Page, path: string, act: () => Promise<void>): Promise<void> {
  let arrive = () => {}
  const arrived = new Promise<void>((resolve) => {
    arrive = resolve
  })
  await page.route("**/_next/static/**/*.js", async (route) => {
    await arrived
    await route.continue()
  })
  const opened = page.goto(path)
  await act()
  arrive()
  await opened
}

test("a button pressed before the page's scripts have arrived acts once they have", async () => {
  const page = await signedIn("zuzhi")
  const path = `/events/${await sample.eventId()}/schedule?day=2027-01-14`
  await beforeScripts(page, path, () => page.getByRole("button", { name: "新建会议", exact: true }).press("Enter"))
  await page.getByRole("dialog", { name: "新建会议" }).waitFor()
})

test("text typed before the page's scripts have arrived stays when the form changes", async () => {
  const page = await signedIn("zuzhi")
  const title = page.locator('#meeting-form input[maxlength="120"]').first()
  await beforeScripts(page, "/meetings/new", () => title.fill("防汛工作专题会议"))
  await fillField(page.locator('#meeting-form [name="to"]'), "17:30")
  await page.keyboard.press("Tab")
  await page.waitForFunction(() => JSON.stringify(sessionStorage).includes("17:30"))
  expect(await title.inputValue()).toBe("防汛工作专题会议")
})

test("a name typed into a picker before the page's scripts have arrived is looked up", async () => {
  const page = await signedIn("zuzhi")
  const field = page.getByRole("combobox", { name: "人员" })
  await beforeScripts(page, `/events/${await sample.eventId()}/change`, () => field.fill("崔毅"))
  await page.getByRole("option", { name: /^崔毅/ }).waitFor()
})

test("a start that is typed before the page's scripts have arrived keeps the length too", async () => {
  const page = await signedIn("zuzhi")
  await beforeScripts(page, "/meetings/new", () => page.getByLabel("开始时间").first().fill("15:00"))
  await expect.poll(() => page.getByLabel("结束时间").first().inputValue(), { timeout: 15_000 }).toBe("17:00")
})

test("a file that is chosen before the page's scripts have arrived is read", async () => {
  const page = await signedIn("zuzhi")
  const file = { name: "名单.csv", mimeType: "text/csv", buffer: Buffer.from("姓名,单位\n欧阳明,县医院\n") }
  await beforeScripts(page, `/events/${await sample.eventId()}/people/import`, () =>
    page.locator('input[type="file"]').setInputFiles(file),
  )
  await page.getByText("欧阳明").first().waitFor()
})

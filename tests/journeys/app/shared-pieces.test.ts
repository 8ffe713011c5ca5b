import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { axe } from "@/tests/support/axe"
import { useBrowser } from "@/tests/support/browser"
import { textInFile } from "@/tests/support/readers/file-text"
import { rows } from "../steps/database"
import { signedIn } from "../steps/sign-in"

useBrowser()

test("a long list is paged, sorted, filtered while typing and exported as shown, and a reload keeps its view", async () => {
  await rows(`insert into "Place" (id, name) select gen_random_uuid(), '驿站' || n from generate_series(1, 60) n`)
  const page = await signedIn("admin", "/cars/places")
  const names = page.locator("tbody b", { hasText: "驿站" })
  const filter = page.getByRole("searchbox").first()
  await filter.fill("驿站")
  await page.getByText("共 60 条").waitFor()
  expect(await names.count()).toBe(50)
  await page.locator("th button").first().press("Enter")
  await page.getByRole("button", { name: "下一页" }).press("Enter")
  await expect.poll(() => names.allTextContents()).toEqual(Array.from({ length: 10 }, (_, at) => `驿站${51 + at}`))
  await page.locator("th button").first().press("Enter")
  await filter.fill("驿站6")
  await expect.poll(() => names.allTextContents()).toEqual(["驿站60", "驿站6"])
  await expect.poll(() => decodeURIComponent(page.url())).toContain("驿站6")
  await page.reload()
  await expect.poll(() => names.allTextContents()).toEqual(["驿站60", "驿站6"])
  await axe(page)
  const saved = page.waitForEvent("download")
  await page.getByRole("button", { name: "导出所列记录" }).first().click()
  const text = await textInFile(readFileSync(await (await saved).path()))
  expect(text.match(/驿站\d+/g)).toEqual(["驿站60", "驿站6"])
  expect(await rows(`select "subjectId" from "AuditEntry" where action = 'list.export'`)).toEqual([
    { subjectId: "/cars/places" },
  ])
})

test("a list that the server pages is filtered while typing too, by pinyin, and sorted", async () => {
  const page = await signedIn("admin", "/directory")
  const firsts = page.locator("tbody tr td:first-child")
  await page.getByRole("searchbox").pressSequentially("wang")
  await page.waitForURL(/q=wang$/)
  await expect.poll(async () => (await firsts.allTextContents()).every((name) => /^[王汪]/.test(name))).toBe(true)
  await page.locator("th button").first().click()
  await page.waitForURL(/q=wang&sort=name$/)
  const ascending = await firsts.first().textContent()
  await page.locator("th[aria-sort=ascending] button").click()
  await expect.poll(() => firsts.last().textContent()).toBe(ascending)
})

test("a day and a time are typed as people write them, and a changed start keeps the length", async () => {
  const page = await signedIn("zuzhi", "/meetings/new")
  const [day, from, to] = ["日期", "开始时间", "结束时间"].map((label) => page.getByLabel(label).first())
  await day.fill("2027年3月5日")
  await from.fill("9")
  await to.fill("十一点半")
  await from.fill("")
  await from.pressSequentially("下午3点")
  await page.keyboard.press("Tab")
  expect(await Promise.all([day, from, to].map((field) => field.inputValue()))).toEqual([
    "2027-03-05",
    "15:00",
    "17:30",
  ])
  await day.fill("2月30日")
  expect(await day.evaluate((field: HTMLInputElement) => field.validationMessage)).toContain("无法识别该日期")
  await page.locator("input[type=date]").first().fill("2027-04-01")
  expect(await day.inputValue()).toBe("2027-04-01")
  expect(await day.evaluate((field: HTMLInputElement) => field.validationMessage)).toBe("")
})

test("areas are switched off in the settings: their menus and searches go, their pages say so, and all comes back", async () => {
  const page = await signedIn("admin", "/rooms/settings?topic=areas")
  const entries = () => page.getByRole("navigation").first().getByRole("link").allTextContents()
  const found = async () => (await page.request.get("/api/search?q=派车")).text()
  const save = async () => {
    await page.getByRole("button", { name: "保存所选功能" }).press("Enter")
  }
  await page.getByRole("switch", { name: /^用车/ }).press("Space")
  expect(await page.getByRole("switch", { name: /^老干部/ }).isChecked()).toBe(false)
  await axe(page)
  await save()
  await expect.poll(async () => (await entries()).join()).not.toMatch(/用车|老干部/)
  expect(await found()).not.toContain("/cars")
  await page.goto("/help")
  expect(await page.locator("main").textContent()).not.toMatch(/派车|老干部/)
  await page.goto("/cars/fleet")
  await page.getByRole("link", { name: "前往设置" }).click()
  await page.getByRole("switch", { name: /^老干部/ }).press("Space")
  await save()
  await expect.poll(async () => (await entries()).join()).toMatch(/用车.*老干部/)
  expect(await found()).toContain("/cars")
})

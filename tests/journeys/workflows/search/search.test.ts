import { expect, test } from "vitest"
import { sample } from "@/tests/journeys/steps/database"
import { fitsWidth, signedIn } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { PHONE, useBrowser } from "@/tests/support/browser"

useBrowser()

test("Ctrl-K finds a person by initials, a seat and a page; by keyboard alone", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/schedule`)
  await page.keyboard.press("Control+k")
  const dialog = page.getByRole("dialog", { name: "查询" })
  const field = dialog.getByRole("combobox", { name: "查询" })
  await field.waitFor()
  await page.waitForFunction(() => document.activeElement?.getAttribute("role") === "combobox")
  await page.keyboard.type("cy")
  await dialog.getByRole("option").filter({ hasText: "崔毅" }).first().waitFor()
  await axe(page)
  await field.fill("7排5座")
  await dialog.getByRole("option").filter({ hasText: "7排5座" }).first().waitFor()
  await field.fill("人员")
  await dialog.getByRole("option", { name: /^人员\s*页面$/ }).waitFor()
  await page.keyboard.press("Enter")
  await page.waitForURL(new RegExp(`/events/${eventId}/people$`))
  expect(await dialog.count()).toBe(0)
})

test("on a phone the search opens from the menu", async () => {
  const page = await signedIn("zuzhi", "/events")
  await page.setViewportSize(PHONE)
  await page.getByRole("button", { name: "菜单" }).click()
  await page.getByRole("button", { name: /^查询/ }).click()
  await page.getByRole("dialog", { name: "查询" }).waitFor()
  await fitsWidth(page)
  await axe(page)
})

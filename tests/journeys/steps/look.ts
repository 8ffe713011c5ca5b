import { writeFileSync } from "node:fs"
import path from "node:path"
import type { Page } from "playwright-core"
import { expect } from "vitest"
import { axe } from "@/tests/support/axe"
import { DESK, PHONE } from "@/tests/support/browser"
import { collisions, textOf } from "@/tests/support/pdf-text"
import { product } from "@/tests/support/product"
import { ALL_ROUNDS } from "@/tests/support/rounds"
import { fillField } from "./pick"
import { fitsWidth } from "./sign-in"

/** A folder in which to keep what the journeys look at, for people to look at too. */
const PICTURES = process.env.HUIWU_PICTURES

/** The page fits its window and passes axe. */
export async function lookAt(page: Page, name: string): Promise<void> {
  if (PICTURES) await page.screenshot({ path: path.join(PICTURES, `${name}.png`) })
  await fitsWidth(page)
  await axe(page)
}

const speak = (page: Page, value: string) =>
  page.context().addCookies([{ name: "huiwu-locale", value, url: product().baseUrl }])

/** Chinese is looked at in every run; English, whose words are longer, in the drill and for pictures. */
const IN_ENGLISH_TOO = ALL_ROUNDS || PICTURES !== undefined

/** Looks at a page of the office as it is, then at a phone's width, and in English where that is wanted. `ready`: a selector to wait for. */
export async function lookInBoth(page: Page, name: string, ready = "h1"): Promise<void> {
  await lookAt(page, name)
  if (!IN_ENGLISH_TOO) {
    const size = page.viewportSize() ?? DESK
    await page.setViewportSize(PHONE)
    await fitsWidth(page)
    return page.setViewportSize(size)
  }
  for (const [language, size] of [
    ["en", PHONE],
    ["zh-CN", DESK],
  ] as const) {
    await speak(page, language)
    await page.setViewportSize(size)
    await page.reload()
    await page.locator(ready).first().waitFor()
    if (size === PHONE) await lookAt(page, `${name}-en`)
  }
}

/** The Chinese text, without spaces, of the PDF behind a link. No text may lie over another. */
export async function readPaper(page: Page, link: string, name: string): Promise<string> {
  const address = await page.getByRole("link", { name: link }).first().getAttribute("href")
  let text = ""
  for (const language of IN_ENGLISH_TOO ? ["en", "zh-CN"] : ["zh-CN"]) {
    await speak(page, language)
    const answer = await page.request.get(address ?? "", { maxRetries: 2 })
    expect(answer.status(), link).toBe(200)
    if (PICTURES) writeFileSync(path.join(PICTURES, `${name}-${language}.pdf`), await answer.body())
    const pages = await textOf(new Uint8Array(await answer.body()))
    // The word across a sample lies over everything.
    expect
      .soft(
        pages.flatMap((one) => collisions({ ...one, boxes: one.boxes.filter(({ size }) => size < 60) })),
        link,
      )
      .toEqual([])
    text = pages
      .flatMap(({ boxes }) => boxes.map((box) => box.text))
      .join("")
      .replace(/\s/g, "")
  }
  return text
}

export const pressButton = (page: Page, name: string | RegExp) => page.getByRole("button", { name }).first().click()
/** Opens a tab of the home of a link, and waits for its page. */
export const openTab = (page: Page, name: string) =>
  Promise.all([page.waitForEvent("load"), page.locator(".link-tabs").getByRole("link", { name }).click()])
export const seeText = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor()

/** Fills the fields of the open dialog by their names and sends it. With `refused`, waits for those words; else until it has closed. */
export async function sendDialog(
  page: Page,
  fields: Record<string, string | number> = {},
  refused?: string,
): Promise<void> {
  const form = page.getByRole("dialog").locator("form")
  for (const [name, value] of Object.entries(fields)) await fillField(form.locator(`[name="${name}"]`), String(value))
  await form.locator("[type=submit]").press("Enter")
  await (refused ? form.getByText(refused).waitFor() : form.waitFor({ state: "detached" }))
}

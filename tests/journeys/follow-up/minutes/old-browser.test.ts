import { expect, test } from "vitest"
import { rows } from "@/tests/journeys/steps/database"
import { pressButton } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { useBrowser } from "@/tests/support/browser"
import { oldBrowser } from "@/tests/support/old-browser"
import { product } from "@/tests/support/product"
import { editorOf, PATIENT, stored } from "./editor"

useBrowser()

test("the editor takes the characters that an input method commits in the oldest browser", async () => {
  const meetingId =
    (await rows<{ id: string }>(`select id from "Meeting" where title like '%第二次全体会议%'`))[0]?.id ?? ""
  const modern = await signedIn("zuzhi", `/meetings/${meetingId}/minutes`)
  await pressButton(modern, "开始记录")
  await editorOf(modern).waitFor()
  const browser = await oldBrowser()
  try {
    const context = await browser.newContext({ baseURL: product().baseUrl })
    await context.addCookies(await modern.context().cookies())
    const page = await context.newPage()
    const errors: string[] = []
    page.on("pageerror", ({ message }) => errors.push(message))
    await page.goto(modern.url())
    await page.waitForFunction(() => document.querySelector("[contenteditable=true]") !== null)
    await page.evaluate(() => document.querySelector<HTMLElement>("[contenteditable=true]")?.focus())
    // This browser cannot be told to show the letters before they are committed.
    for (const characters of ["会议同意。", "修路。"]) await page.keyboard.insertText(characters)
    await page.keyboard.press("Control+Enter")
    await expect.poll(() => stored(meetingId), PATIENT).toEqual(["会议同意。", "修路。"])
    expect(errors).toEqual([])
  } finally {
    await browser.close()
  }
})

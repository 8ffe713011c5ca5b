import { expect, test } from "vitest"
import { useBrowser } from "@/tests/support/browser"
import { sample } from "../steps/database"
import { storedSeats } from "../steps/late-change"
import { lookInBoth, pressButton, seeText } from "../steps/look"
import { saved } from "../steps/seat-map"
import { signedIn } from "../steps/sign-in"

useBrowser()

test("a congress's banquet has its table settings, and one button seats everybody as one undo step", async () => {
  const eventId = await sample.eventId()
  const meetingId = await sample.meetingId(eventId, "12")
  const page = await signedIn("zuzhi", `/events/${eventId}/seating/${meetingId}/tables`)
  const start = page.getByRole("button", { name: "开始排座" })
  if (await start.isVisible()) {
    await start.click()
    await page.getByRole("link", { name: "平面图" }).click()
  }
  await page.locator("[data-table]").first().waitFor()
  const more = async (name) => {
    await page.getByRole("main").getByRole("button", { name: "更多 ▾" }).first().click()
    await page.getByRole("menuitem", { name }).click()
  }
  if ((await storedSeats(meetingId)).size > 0) {
    await more("取消全部座位")
    await saved(page, () =>
      page
        .getByRole("dialog")
        .getByRole("button", { name: /^取消 \d+ 人的座位/ })
        .click(),
    )
  }
  await more("桌次设置")
  await page.getByRole("button", { name: /按排名/ }).click()
  await saved(page, () => pressButton(page, "保存"))
  await page.getByRole("dialog").waitFor({ state: "detached" })

  await pressButton(page, /^安排全部/)
  await seeText(page, "全部人员已安排座位。")
  const seated = await storedSeats(meetingId)
  expect(seated.size).toBeGreaterThan(200)
  await seeText(page, `已安排${seated.size}人`)
  await saved(page, () => pressButton(page, "撤销"))
  await expect.poll(async () => (await storedSeats(meetingId)).size).toBe(0)
  await saved(page, () => pressButton(page, "重做"))
  await expect.poll(() => storedSeats(meetingId)).toEqual(seated)
  await lookInBoth(page, "banquet", "[data-table]")
})

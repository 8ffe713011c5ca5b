import { expect, test } from "vitest"
import { rows, sample } from "@/tests/journeys/steps/database"
import { underMore } from "@/tests/journeys/steps/more"
import { fitsWidth, signedIn } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { PHONE, useBrowser } from "@/tests/support/browser"

useBrowser()

const COPY = "议案审查委员会会议（副本）"
type Row = { id: string; roomId: string | null; from: Date | null }

const stored = async (eventId: string): Promise<Row | undefined> =>
  (
    await rows<Row>(`select id, "roomId", "startsAt" as "from" from "Meeting" where "eventId" = $1 and title = $2`, [
      eventId,
      COPY,
    ])
  )[0]

test("a meeting without a time finds one and a room, by keys alone", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/schedule?day=2027-01-14`)
  await (await underMore(page, "列表")).press("Enter")
  await page.getByRole("cell", { name: "议案审查委员会会议" }).getByRole("button").press("Enter")
  await page.getByRole("dialog").getByRole("button", { name: "复制", exact: true }).press("Enter")
  await page.getByRole("cell", { name: COPY }).getByRole("button").press("Enter")
  await page.getByRole("dialog").getByRole("button", { name: "查询会场和时间" }).press("Enter")

  const finder = page.getByRole("dialog", { name: `为“${COPY}”查询会场和时间` })
  // Its people are busy, so it opens on times.
  await finder.getByText(/个共同空闲时段/).waitFor()
  await finder.getByRole("button", { name: "该时段可用会场", exact: true }).press("Enter")
  await finder.getByText(/符合条件 \d+ 处/).waitFor()
  // Nine o'clock is the plenary: whoever has to be there is named.
  await finder
    .getByText(/须参加“第二次全体会议”/)
    .first()
    .waitFor()
  await axe(page)
  await finder.getByText(/其他 \d+ 处不符合的原因/).press("Enter")
  await finder.getByText("“第二次全体会议” 08:30–11:00").waitFor()
  await finder.getByRole("button", { name: "共同空闲时间" }).press("Enter")
  await finder.getByText(/个共同空闲时段/).waitFor()
  await axe(page)
  await finder.getByRole("button", { name: /^11:00 开始，选用/ }).press("Enter")

  const move = page.getByRole("dialog", { name: `移动“${COPY}”` })
  expect(await move.getByLabel("开始").inputValue()).toBe("11:00")
  expect(await move.getByText("●").count()).toBe(0)
  await move.getByRole("button", { name: "移动", exact: true }).press("Enter")
  await move.waitFor({ state: "detached" })
  const saved = await stored(eventId)
  expect(saved?.from?.toISOString()).toBe("2027-01-14T03:00:00.000Z")
  expect(saved?.roomId).not.toBeNull()

  await page.getByRole("cell", { name: COPY }).getByRole("button").press("Enter")
  await page.getByRole("dialog").getByRole("button", { name: "删除", exact: true }).press("Enter")
  const sure = page.getByRole("dialog", { name: `删除“${COPY}”？` })
  await sure.getByRole("button", { name: "删除", exact: true }).press("Enter")
  await page.waitForFunction(() => document.querySelectorAll("[role=dialog]").length === 0)
  expect(await stored(eventId)).toBeUndefined()
})

test("people as rows: who is free when, a person's times, a stretch that proposes a move", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/schedule?day=2027-01-14`)
  await (await underMore(page, "人员")).press("Enter")
  await page.getByText("须参加 43 人").waitFor()
  await axe(page)
  await page.getByLabel("查看范围").selectOption({ label: "议案审查委员会会议" })
  await page.getByText("须参加 15 人").waitFor()
  await page.getByRole("button", { name: "崔毅", exact: true }).press("Enter")
  const times = page.getByRole("dialog", { name: "崔毅" })
  await times.getByText("第二次全体会议").waitFor()
  expect(await times.getByText(/冲突$/).count()).toBeGreaterThan(1)
  await page.keyboard.press("Escape")
  await page
    .getByRole("button", { name: /均空闲，选择该时段$/ })
    .first()
    .press("Enter")
  await page.getByRole("dialog", { name: "移动“议案审查委员会会议”" }).waitFor()
  await page.keyboard.press("Escape")
  // Only the rows in sight are drawn.
  await page.getByLabel("查看范围").selectOption({ label: "全体人员" })
  await page.getByText("须参加 369 人").waitFor()
  expect(await page.getByRole("list").getByRole("listitem").count()).toBeLessThan(120)
})

test("the week with days as columns: picked up, moved a day on and put back by keys", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/schedule`)
  await (await underMore(page, "全程")).press("Enter")
  const block = page.locator("[data-week-meeting]").filter({ hasText: "总结用餐" })
  const spoken = page.locator("[data-hand-words]")
  await block.press("Enter")
  await block.press("ArrowDown")
  await spoken.filter({ hasText: "12:05–" }).waitFor()
  await block.press("ArrowLeft")
  await page.locator('[data-column="2027-01-14"] [data-ghost]').waitFor()
  await axe(page)
  await block.press("Escape")
  await page.locator("[data-ghost]").waitFor({ state: "detached" })
  await page.getByLabel("查看范围").selectOption({ label: "清溪乡代表团" })
  await page.locator("[data-week-meeting]").filter({ hasText: "清溪乡代表团审议三个报告" }).waitFor()
  await block.press("m")
  await page.getByRole("dialog", { name: "移动“总结用餐”" }).waitFor()
})

test("on a phone", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/schedule?day=2027-01-14`, { viewport: PHONE })
  await (await underMore(page, "人员")).click()
  await page.getByText("须参加 43 人").waitFor()
  await fitsWidth(page)
  await (await underMore(page, "查询会场")).click()
  await page
    .getByRole("dialog", { name: "查询会场" })
    .getByText(/符合条件 \d+ 处/)
    .waitFor()
  await fitsWidth(page)
  await axe(page)
})

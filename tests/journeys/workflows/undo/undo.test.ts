import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { blockIn, boardOf, deleteMeeting, newMeeting, turned } from "@/tests/journeys/steps/board"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt } from "@/tests/journeys/steps/look"
import { drag, hall, saved, sitsThere, sitter, spot } from "@/tests/journeys/steps/seat-map"
import { fitsWidth, signedIn } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { PHONE, useBrowser } from "@/tests/support/browser"

useBrowser()

const undo = (page: Page) => page.getByRole("button", { name: "撤销", exact: true }).first()
const next = (page: Page) => undo(page).getAttribute("title")
const TALL = { viewport: { width: 1440, height: 1100 } }

async function editor(page: Page, path: string): Promise<void> {
  await page.goto(path)
  await hall(page).getByRole("option").first().waitFor()
  await page.waitForFunction(() =>
    document.querySelector('[role="listbox"][aria-multiselectable]')?.parentElement?.style.width.endsWith("px"),
  )
}
/** The list of people answers keys. */
const grid = async (page: Page, path: string) => {
  await page.goto(path)
  await page.waitForFunction(() =>
    Object.keys(document.querySelector("[data-cell]") ?? {}).some((key) => key.startsWith("__reactProps")),
  )
}

test("a meeting, a seat and a person are changed; after everything is loaded anew each is named and taken back by keyboard", async () => {
  const eventId = await sample.eventId()
  const seating = `/events/${eventId}/seating/${await sample.meetingId(eventId, "7")}`
  const people = `/events/${eventId}/people?search=${encodeURIComponent("欧阳志远")}`
  const A = "6 排 23 座"
  const EMPTY = "16 排 5 座"

  const page = await boardOf("zuzhi", "2027-01-12", TALL)
  const title = "撤销演练碰头会"
  await newMeeting(page, title, "2027-01-12", "第一会议室（55 座）")
  const block = blockIn(page, "第一会议室", title)
  await block.focus()
  for (const key of ["Enter", "ArrowDown", "Enter"]) await page.keyboard.press(key)
  await blockIn(page, "第二会议室", title).waitFor()
  await expect.poll(() => next(page)).toMatch(new RegExp(`^撤销：将“${title}”移至.*第二会议室（.*\\d\\d:\\d\\d）$`))

  await editor(page, seating)
  const name = (await sitter(page, A)).split("，")[0] ?? ""
  await saved(page, () => drag(page, A, EMPTY))
  await sitsThere(page, EMPTY, name)

  await page.goto(people)
  await page.getByRole("link", { name: "欧阳志远" }).first().click()
  await page.getByLabel("姓名", { exact: true }).fill("欧阳志方")
  await saved(page, () => page.getByRole("button", { name: "保存" }).click())

  // Nothing of it was kept by the pages.
  await grid(page, `/events/${eventId}/people?search=${encodeURIComponent("欧阳志方")}`)
  expect(await next(page)).toMatch(/^撤销：修改欧阳志方的姓名（/)
  await axe(page)
  await page.locator("[data-cell]").first().focus()
  await saved(page, () => page.keyboard.press("Control+z"))
  await page.getByText("已撤销：修改欧阳志方的姓名").waitFor()
  await grid(page, people)
  await page.getByRole("link", { name: "欧阳志远" }).first().waitFor()

  await editor(page, seating)
  // A double click looks at somebody; a click elsewhere afterwards moves nobody.
  const there = await spot(page, EMPTY)
  const elsewhere = await spot(page, "6 排 21 座")
  await page.mouse.dblclick(there.x, there.y)
  await page.getByRole("heading", { name }).waitFor()
  await page.mouse.click(elsewhere.x, elsewhere.y)
  await page.getByRole("heading", { name }).waitFor({ state: "hidden" })
  await sitsThere(page, EMPTY, name)
  expect(await next(page)).toMatch(new RegExp(`^撤销：将${name}安排到16 排 5 座（`))
  await hall(page).focus()
  await saved(page, () => page.keyboard.press("Control+z"))
  await sitsThere(page, A, name)

  await page.goto(`/events/${eventId}/schedule?day=2027-01-12&layout=timeline`)
  await blockIn(page, "第二会议室", title).focus()
  await turned(page, () => page.keyboard.press("Control+z"))
  await block.waitFor()
  await deleteMeeting(page, title)
})

test("a double click takes back one change; the list says who did what, and what cannot be taken back any more", async () => {
  const eventId = await sample.eventId()
  const path = `/events/${eventId}/people?search=${encodeURIComponent("欧阳志远")}`
  const page = await signedIn("zuzhi", path)
  await grid(page, path)
  const columns = await page.getByRole("columnheader").allTextContents()
  const at = columns.findIndex((text) => text.includes("职务") && !text.includes("团"))
  const cell = page.locator(`[data-cell="0-${at}"]`)
  const before = await cell.textContent()
  const type = async (who: Page, text: string) => {
    const own = who.locator(`[data-cell="0-${at}"]`)
    await own.focus()
    await who.keyboard.press("F2")
    await own.getByRole("textbox").fill(text)
    await saved(who, () => who.keyboard.press("Enter"))
    await own.filter({ hasText: text }).waitFor()
  }
  await type(page, "副局长")
  await type(page, "局长")
  await saved(page, () => undo(page).dblclick())
  await cell.filter({ hasText: "副局长" }).waitFor()
  await page.getByText("已撤销：修改欧阳志远的职务").waitFor()
  expect(await page.getByRole("button", { name: "重做", exact: true }).isEnabled()).toBe(true)
  expect(await cell.textContent()).toBe("副局长")

  // A colleague enters something else: mine stays where it is, and the reason is said.
  const other = await signedIn("admin", path)
  await grid(other, path)
  await type(other, "主任")
  await undo(page).click()
  await page.getByText(/未撤销：“欧阳志远”已由.+再次修改/).waitFor()

  await page.getByRole("link", { name: "修改记录" }).click()
  await page.getByRole("heading", { name: "修改记录" }).waitFor()
  const lines = page.getByRole("row").filter({ hasText: "修改欧阳志远的职务" })
  await lines.filter({ hasText: "此后又有修改" }).first().waitFor()
  await axe(page)
  await lines
    .first()
    .getByRole("button", { name: /^撤销：/ })
    .click()
  await lines
    .first()
    .getByText(/已撤销$/)
    .waitFor()
  await lines
    .filter({ hasNotText: "已撤销" })
    .first()
    .getByRole("button", { name: /^撤销：/ })
    .click()
  await expect.poll(() => lines.filter({ hasNotText: "已撤销" }).count()).toBe(0)
  await grid(page, path)
  expect(await cell.textContent()).toBe(before)

  const phone = await signedIn("zuzhi", `/events/${eventId}/history`, { viewport: PHONE })
  await phone.getByRole("heading", { name: "修改记录" }).waitFor()
  await fitsWidth(phone)
  await axe(phone)
})

test("somebody who was deleted comes back with their seats; one that is taken since is named first", async () => {
  const eventId = await sample.eventId()
  const id = await sample.participationId(eventId, "欧阳志远")
  const seatsOf = () =>
    rows<{ planId: string; seatId: string }>(
      'SELECT "planId", "seatId" FROM "SeatAssignment" WHERE "participationId" = $1',
      [id],
    )
  const seats = await seatsOf()
  const page = await signedIn("zuzhi", `/events/${eventId}/people?search=${encodeURIComponent("欧阳志远")}`)
  await page.getByRole("link", { name: "欧阳志远" }).first().click()
  await page.getByRole("button", { name: "删除该人员" }).click()
  await saved(page, () =>
    page.getByRole("dialog", { name: "删除 1 人？" }).getByRole("button", { name: "删除" }).click(),
  )
  await rows(
    'UPDATE "SeatAssignment" SET "seatId" = $2 WHERE id = (SELECT min(id) FROM "SeatAssignment" WHERE "planId" = $1)',
    [seats[0]?.planId, seats[0]?.seatId],
  )
  await grid(page, `/events/${eventId}/people`)
  await undo(page).click()
  await page.getByText(/尚未恢复：部分座位无法复原/).waitFor()
  await lookAt(page, "undo-rows-cannot-return")
  await page.getByRole("button", { name: "恢复其余内容" }).click()
  await page.getByText("已撤销：删除欧阳志远").waitFor()
  expect(seats.length).toBeGreaterThan(1)
  expect(await seatsOf()).toHaveLength(seats.length - 1)
})

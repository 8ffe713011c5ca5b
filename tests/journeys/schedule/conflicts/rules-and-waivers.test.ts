import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { alive, block, boardOf } from "@/tests/journeys/steps/board"
import { sample } from "@/tests/journeys/steps/database"
import { openMoreFields } from "@/tests/journeys/steps/more"
import { fitsWidth, signedIn } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { PHONE, useBrowser } from "@/tests/support/browser"

useBrowser()

const DAY = "2027-01-14"

/** A meeting of the presidium on the evening of the third day. */
async function newMeeting(page: Page, title: string, room: RegExp): Promise<void> {
  await page.getByRole("button", { name: "新建会议" }).click()
  const form = page.getByRole("dialog", { name: "新建会议" })
  await form.getByLabel("会议名称").fill(title)
  await form.getByLabel("日期", { exact: true }).fill(DAY)
  await form.getByLabel("开始", { exact: true }).fill("19:30")
  await form.getByLabel("结束", { exact: true }).fill("20:30")
  const choice = form.getByLabel("会场", { exact: true })
  const wanted = choice.locator("option").filter({ hasText: room }).first()
  await choice.selectOption((await wanted.getAttribute("value")) ?? "")
  await form.getByLabel("参加范围").fill("主席团成员")
  await form.getByRole("button", { name: "保存", exact: true }).click()
  await form.waitFor({ state: "hidden" })
  await block(page, title).waitFor()
}

/** Opens 移动到… of a meeting by keys alone and fills in its hours. */
async function moveTo(page: Page, title: string, from: string, to: string) {
  await block(page, title).focus()
  await page.keyboard.press("m")
  const form = page.getByRole("dialog", { name: `移动“${title}”` })
  await form.getByLabel("开始", { exact: true }).fill(from)
  await form.getByLabel("结束", { exact: true }).fill(to)
  return form
}

async function deleteMeeting(page: Page, title: string): Promise<void> {
  await block(page, title).click()
  await page.getByRole("dialog", { name: title }).getByRole("button", { name: "删除" }).click()
  const sure = page.getByRole("dialog", { name: `删除“${title}”？` })
  await sure.getByRole("button", { name: "删除" }).click()
  await block(page, title).waitFor({ state: "hidden" })
}

const findingOf = (page: Page, title: string, words: string) =>
  page.locator("#conflicts li").filter({ hasText: title }).filter({ hasText: words }).last()

const unfold = (page: Page, rule: string) =>
  page
    .locator("details")
    .filter({ has: page.getByLabel(rule, { exact: true }) })
    .locator("summary")
    .click()

/** Sets how grave a rule is, by keys: the field is reached by its name, the form sent by Enter. */
async function setRule(page: Page, rule: string, severity: string): Promise<void> {
  await page.goto(`/events/${await sample.eventId()}/settings?topic=rules`)
  await unfold(page, rule)
  await page.getByLabel(rule, { exact: true }).selectOption(severity)
  await page.getByRole("button", { name: "保存规则" }).focus()
  await page.keyboard.press("Enter")
  await page.getByText("规则已保存。").waitFor()
}

test("用餐时间不足 set to refuse: what leaves no time for lunch is not saved, and said in words; set back, it is", async () => {
  const page = await boardOf("zuzhi", DAY)
  const title = "午间碰头会"
  await newMeeting(page, title, /第四会议室/)
  await setRule(page, "用餐时间不足", "blocksSaving")
  await axe(page)

  await page.goto(`/events/${await sample.eventId()}/schedule?day=${DAY}`)
  await alive(page)
  const form = await moveTo(page, title, "12:00", "14:00")
  await form.getByText(/午餐时间不足：/).waitFor()
  await axe(page)
  await form.getByRole("button", { name: "移动", exact: true }).focus()
  await page.keyboard.press("Enter")
  await page.getByText(/未保存：用餐时间不足。“午间碰头会”.*此类冲突不能保存。/).waitFor()
  await page.keyboard.press("Escape")
  await form.waitFor({ state: "hidden" })
  await block(page, title).getByText("19:30–20:30").waitFor()

  await setRule(page, "用餐时间不足", "")
  await page.goto(`/events/${await sample.eventId()}/schedule?day=${DAY}`)
  await alive(page)
  const again = await moveTo(page, title, "12:00", "14:00")
  await again.getByRole("button", { name: "移动", exact: true }).click()
  await again.waitFor({ state: "hidden" })
  await block(page, title).getByText("12:00–14:00").waitFor()
  await findingOf(page, title, "午餐时间不足").waitFor()
  await deleteMeeting(page, title)
})

test("a conflict is lived with until a day, by name and with a reason; a change of the meeting opens it again", async () => {
  const page = await boardOf("zuzhi", DAY)
  const title = "小会场碰头会"
  const small = "可容纳"
  await newMeeting(page, title, /贵宾室/)
  await findingOf(page, title, small).getByRole("button", { name: "注明理由" }).focus()
  await page.keyboard.press("Enter")
  const dialog = page.getByRole("dialog", { name: "注明理由并通过" })
  await dialog.getByLabel("理由").fill("已加 20 把椅子")
  await dialog.getByLabel("有效期").selectOption("day")
  expect(await dialog.getByRole("button", { name: "保存", exact: true }).isDisabled()).toBe(true)
  await dialog.getByLabel("有效期至").fill("2026-11-30")
  await axe(page)
  await dialog.getByRole("button", { name: "保存", exact: true }).click()
  // The past is refused in the dialog, and what was written stays.
  await dialog
    .getByRole("alert")
    .or(dialog.getByText(/有效期已过/))
    .first()
    .waitFor()
  expect(await dialog.getByLabel("理由").inputValue()).toBe("已加 20 把椅子")
  await dialog.getByLabel("有效期至").fill(DAY)
  await dialog.getByRole("button", { name: "保存", exact: true }).click()
  await dialog.waitFor({ state: "hidden" })
  const line = findingOf(page, title, small)
  await line.getByText(/✓ 周海燕：已加 20 把椅子（有效期至 1月14日.*）/).waitFor()
  await axe(page)

  // On a phone the same is told, and can be taken back or decided there.
  const phone = await signedIn("zuzhi", `/events/${await sample.eventId()}/schedule?day=${DAY}`, { viewport: PHONE })
  await findingOf(phone, title, small).getByRole("button", { name: "撤回" }).waitFor()
  await fitsWidth(phone)
  await axe(phone)
  await phone.goto(`/events/${await sample.eventId()}/settings?topic=rules`)
  await unfold(phone, "用餐时间不足")
  await phone.getByLabel("用餐时间不足", { exact: true }).waitFor()
  await fitsWidth(phone)

  const form = await moveTo(page, title, "19:40", "20:30")
  await form.getByRole("button", { name: "移动", exact: true }).click()
  await form.waitFor({ state: "hidden" })
  await findingOf(page, title, small).getByRole("button", { name: "注明理由" }).waitFor()

  // Where the plan is published the same dialog offers the same ends.
  await page.goto(`/events/${await sample.eventId()}/publish`)
  await page
    .getByRole("button", { name: new RegExp(`注明理由: .*${title}`) })
    .first()
    .click()
  const there = page.getByRole("dialog", { name: "注明理由并通过" })
  await there.getByLabel("理由").fill("已加 20 把椅子")
  await there.getByLabel("有效期").selectOption("event")
  await axe(page)
  await there.getByRole("button", { name: "保存", exact: true }).click()
  await there.waitFor({ state: "hidden" })
  await page.getByText(/周海燕：已加 20 把椅子（有效期至 1月15日.*）/).waitFor()
  await page.goto(`/events/${await sample.eventId()}/schedule?day=${DAY}`)
  await alive(page)
  await deleteMeeting(page, title)
})

/** Whether bookings of the room wait for somebody's yes. */
async function setApproval(page: Page, room: string, wanted: boolean): Promise<void> {
  await page.goto("/venues")
  await page
    .getByRole("button", { name: `“${room}”的操作` })
    .first()
    .click()
  await page.getByRole("menuitem", { name: "修改" }).click()
  const form = page.getByRole("dialog", { name: `修改“${room}”` })
  await openMoreFields(form)
  await form.getByLabel("预订须审批").setChecked(wanted)
  await form.getByRole("button", { name: "保存", exact: true }).click()
  await form.waitFor({ state: "hidden" })
}

test("a room that needs a yes: asked for from the conflict, given from the meeting with a note, lapsed when it is moved", async () => {
  const page = await signedIn("zuzhi", "/venues")
  const title = "须批准的碰头会"
  const room = "第三会议室"
  await setApproval(page, room, true)
  await page.goto(`/events/${await sample.eventId()}/schedule?day=${DAY}`)
  await alive(page)
  await newMeeting(page, title, new RegExp(room))
  const line = findingOf(page, title, "须经批准")
  // The earlier meetings in this room have the same cause, and stand first.
  await line.waitFor({ state: "attached" })
  for (const summary of await page.locator("#conflicts details").filter({ hasText: title }).locator("> summary").all())
    await summary.click()
  await line.getByRole("button", { name: "处理方式" }).click()
  await line.getByRole("button", { name: "申请会场" }).click()
  await findingOf(page, title, "尚未批准").waitFor()

  await block(page, title).click()
  const panel = page.getByRole("dialog", { name: title })
  await panel.getByText("周海燕已申请，待批准。").waitFor()
  await axe(page)
  await panel.getByLabel("意见（选填）").fill("请自带话筒")
  await panel.getByRole("button", { name: "同意", exact: true }).click()
  await panel.getByText(/周海燕已批准（/).waitFor()
  await panel.getByText("意见：请自带话筒").waitFor()
  await page.keyboard.press("Escape")
  await panel.waitFor({ state: "hidden" })
  expect(await findingOf(page, title, "须经批准").count()).toBe(0)

  const form = await moveTo(page, title, "19:45", "20:30")
  await form.getByRole("button", { name: "移动", exact: true }).click()
  await form.waitFor({ state: "hidden" })
  await findingOf(page, title, "修改后未重新确认").waitFor()
  await block(page, title).click()
  await panel.getByText(/原批准内容为1月14日.*19:30.*第三会议室，修改后须重新申请。/).waitFor()
  await panel.getByRole("button", { name: "不同意" }).click()
  await panel.getByText(/周海燕未批准（/).waitFor()
  await axe(page)
  await page.keyboard.press("Escape")
  await panel.waitFor({ state: "hidden" })
  await deleteMeeting(page, title)
  await setApproval(page, room, false)
})

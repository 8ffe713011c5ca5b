import type { Page } from "playwright-core"
import { expect, inject, test } from "vitest"
import { openTab } from "@/tests/journeys/steps/look"
import { pick } from "@/tests/journeys/steps/pick"
import { saveForReview, submitReview } from "@/tests/journeys/steps/read-back"
import { axe } from "@/tests/support/axe"
import { openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { product } from "@/tests/support/product"
import { rowsWithTokens } from "@/tests/support/stored-tokens"
import {
  DEPUTIES,
  DEPUTY,
  OBSERVERS,
  type OfficeFile,
  observersFile,
  rosterFile,
  SWAPPED,
  scheduleFile,
} from "../steps/office-files"
import { fitsWidth, signedIn } from "../steps/sign-in"

useBrowser()

// Always to come, and never on the days of the sample session: the halls are free.
const YEAR = new Date(inject("sampleSettings").HUIWU_CLOCK).getFullYear() + 1
const FIRST = `${YEAR}-03-02`
const SECOND = `${YEAR}-03-03`
const TITLE = `青石县第十届人民代表大会第三次会议（${YEAR}年）`

async function newEvent(page: Page): Promise<string> {
  await page.getByRole("link", { name: "新建活动" }).click()
  await page.getByLabel("全称").fill(TITLE)
  await page.getByLabel("简称").fill("青石县人大三次会议")
  await page.getByLabel("开始日期").fill(FIRST)
  await page.getByLabel("结束日期").fill(SECOND)
  await axe(page)
  await page.getByRole("button", { name: "新建", exact: true }).click()
  await page.waitForURL(/\/events\/[0-9a-f-]{30,}$/)
  await page.getByRole("heading", { level: 1 }).waitFor()
  await axe(page)
  return new URL(page.url()).pathname
}

async function addChecker(page: Page, event: string): Promise<void> {
  await page.goto(`${event}/settings`)
  await page.getByLabel("添加成员").selectOption("陈国平 · 审核人")
  await page.getByRole("button", { name: "添加", exact: true }).click()
  await page.getByRole("cell", { name: "陈国平", exact: true }).waitFor()
}

async function chooseFile(page: Page, file: OfficeFile): Promise<void> {
  await page.locator('input[type="file"]').setInputFiles(file)
  await page.getByRole("button", { name: /^确认导入/ }).waitFor()
}

async function confirmImport(page: Page, rows: number): Promise<void> {
  await page.getByRole("button", { name: `确认导入 ${rows} 行` }).click()
  await page.getByText("导入完成").waitFor()
}

async function importPeople(page: Page, event: string): Promise<void> {
  await page.goto(`${event}/people/import`)
  await chooseFile(page, await rosterFile())
  await page.getByText("姓名含有 < 或 >，请核对。").waitFor()
  const duty = page.getByLabel("“分管”对应")
  expect(await duty.inputValue()).toBe("*keep")
  await duty.selectOption("团内职务")
  await duty.and(page.locator(":enabled")).waitFor()
  await page.getByText(`新增 ${DEPUTIES + 2}，有误 2`).waitFor()
  await axe(page)
  await page.setViewportSize(PHONE)
  await fitsWidth(page)
  await page.setViewportSize({ width: 1440, height: 900 })
  await confirmImport(page, DEPUTIES + 2)

  await chooseFile(page, observersFile())
  await page.getByRole("cell", { name: OBSERVERS[0] ?? "", exact: true }).waitFor()
  expect(await page.getByRole("cell", { name: "列席", exact: true }).count()).toBe(OBSERVERS.length)
  await confirmImport(page, OBSERVERS.length)
  await page.getByRole("link", { name: "查看名单" }).or(page.locator("main").getByRole("link").first()).first().click()
}

async function importSchedule(page: Page, event: string): Promise<void> {
  await page.goto(`${event}/schedule/import`)
  await chooseFile(page, await scheduleFile(FIRST, SECOND))
  await page.getByText("行：新增 4").waitFor()
  await axe(page)
  await confirmImport(page, 4)
  await page.getByRole("link", { name: "返回日程" }).click()
  await page.waitForURL(/\/schedule$/)
}

/** The two debates in one room: named, and solved by what is offered. */
async function repairConflict(page: Page): Promise<void> {
  const conflicts = page.locator("#conflicts").getByRole("listitem")
  await conflicts.first().waitFor()
  expect(await conflicts.count()).toBe(1)
  const words = (await conflicts.first().textContent()) ?? ""
  for (const part of [
    "云溪宾馆",
    "第四会议室",
    "北岭镇代表团审议工作报告",
    "南河镇代表团审议工作报告",
    "重叠 120 分钟",
  ])
    expect(words).toContain(part)
  await page.getByRole("button", { name: /第一次全体会议.*08:00–11:00.*大礼堂/ }).waitFor()
  await conflicts.getByRole("button", { name: "处理方式" }).click()
  await conflicts
    .getByRole("button", { name: /^“南河镇代表团审议工作报告”改至云溪宾馆/ })
    .first()
    .click()
  const dialog = page.getByRole("dialog")
  await dialog.getByText("解决 1 处冲突").waitFor()
  await dialog.getByText("12 人的日程").waitFor()
  await axe(page)
  await dialog.getByRole("button", { name: "移动", exact: true }).click()
  await page.getByText("没有冲突，可以送审").waitFor()
}

const seatOf = async (page: Page): Promise<string> =>
  (await page
    .locator("dl")
    .filter({ has: page.getByText("座位", { exact: true }) })
    .locator("b")
    .first()
    .textContent()) ?? ""

async function find(page: Page, name: string): Promise<void> {
  await page.getByRole("combobox", { name: "查询人员" }).fill(name)
  await page.getByRole("combobox", { name: "查询人员" }).press("Enter")
  await page.getByRole("heading", { name }).waitFor()
}

const seatWith = (page: Page, name: string) => page.locator(`[role="option"][aria-label*="${name}"]`)

async function settle(page: Page, step: () => Promise<void>): Promise<void> {
  const answer = page.waitForResponse((response) => response.request().method() === "POST")
  await step()
  expect((await answer).status()).toBe(200)
}

async function arrangeSeats(page: Page, event: string, meeting: string): Promise<void> {
  await page.goto(`${event}/seating`)
  await axe(page)
  await page.getByRole("link", { name: new RegExp(meeting) }).click()
  await page.getByRole("button", { name: "开始排座" }).click()
  await page.getByRole("button", { name: "自动排座" }).click()
  await page.getByRole("dialog").getByText("全部人员均有座位").waitFor()
  await axe(page)
  await page.getByRole("button", { name: `确认排座（调整 ${DEPUTIES + OBSERVERS.length} 人）` }).click()
  await page.getByText(`${DEPUTIES + OBSERVERS.length} 人已就座`).waitFor()
  await expect.poll(() => page.getByRole("heading", { name: /^未排座/ }).count()).toBe(0)
}

/** Click, click: two neighbours change places; then both are locked and stay. */
async function swapAndLock(page: Page): Promise<void> {
  const [first, second] = SWAPPED
  await find(page, second)
  const wanted = await seatOf(page)
  await find(page, first)
  const left = await seatOf(page)
  expect(left).not.toBe(wanted)
  await seatWith(page, first).click()
  await page.getByText(`正在安排“${first}”`).waitFor()
  await settle(page, () => seatWith(page, second).click())
  expect(await seatOf(page)).toBe(wanted)
  for (const name of SWAPPED) {
    await find(page, name)
    await settle(page, () => page.getByRole("button", { name: "锁定", exact: true }).last().click())
    await page.getByRole("button", { name: "解除锁定" }).waitFor()
  }
  await page.reload()
  await find(page, second)
  expect(await seatOf(page)).toBe(left)
  await page.getByText("已锁定").waitFor()
  await seatWith(page, second).click()
  await page.locator("span", { hasText: `“${second}”的座位已锁定，请先解除锁定。` }).waitFor()
  await axe(page)
}

async function giveTasks(page: Page, event: string): Promise<void> {
  await page.goto(`${event}/tasks`)
  await page.getByRole("button", { name: "按模板生成" }).click()
  const boxes = page.getByRole("checkbox", { name: /^选中“/ })
  await boxes.nth(5).waitFor()
  for (const box of await boxes.all()) await box.check()
  await pick(page.getByRole("combobox", { name: "将选中的 6 项任务交由" }), "陶慧", "组长")
  await page.getByText("无负责人 0 项").waitFor()
  await axe(page)
}

async function propose(page: Page, event: string): Promise<void> {
  await page.goto(`${event}/publish`)
  await page.getByText("没有须解决的问题").waitFor()
  await page.getByRole("button", { name: "送审" }).click()
  await page.getByRole("dialog").getByRole("button", { name: "送审" }).click()
  await page.getByText("本版由您送审，须由另一位同志审核。").waitFor()
  await axe(page)
}

async function check(checker: Page): Promise<void> {
  await checker.reload()
  await checker.getByRole("button", { name: "审核通过" }).click()
  await checker.getByText(/审核通过，可以发布。$/).waitFor()
  await axe(checker)
}

async function publish(page: Page, number: number): Promise<void> {
  await page.reload()
  await page.getByRole("button", { name: `发布第 ${number} 版` }).click()
  await axe(page)
  await page
    .getByRole("dialog")
    .getByRole("button", { name: `发布第 ${number} 版` })
    .click()
  await page.getByText(new RegExp(`现行第 ${number} 版`)).waitFor()
}

/** UID → SEQUENCE of the entries of a calendar file whose title fits. */
function calendarEntries(text: string, title: string): [uid: string, sequence: number][] {
  const unfolded = text.replace(/\r?\n[ \t]/g, "")
  return unfolded
    .split("BEGIN:VEVENT")
    .slice(1)
    .filter((entry) => entry.includes(title))
    .map((entry) => [/^UID:(.*)$/m.exec(entry)?.[1]?.trim() ?? "", Number(/^SEQUENCE:(\d+)/m.exec(entry)?.[1] ?? 0)])
}

test("an office with its own spreadsheets: from the files to a published session, a leave and a change", async () => {
  const page = await signedIn("zuzhi")
  const event = await newEvent(page)
  await addChecker(page, event)
  await importPeople(page, event)
  await importSchedule(page, event)
  await repairConflict(page)
  await arrangeSeats(page, event, "第一次全体会议")
  await swapAndLock(page)
  await find(page, DEPUTY)
  const seat = (await seatOf(page)).replaceAll(" ", "")
  await arrangeSeats(page, event, "第二次全体会议")
  await giveTasks(page, event)

  const checker = await signedIn("shenhe", `${event}/publish`)
  await propose(page, event)
  await check(checker)
  await publish(page, 1)

  await page.goto(`${event}/people`)
  await page.getByRole("link", { name: DEPUTY }).click()
  await page.getByRole("button", { name: "显示链接" }).click()
  const link = await page.getByLabel(new RegExp(`${DEPUTY}.*链接`)).inputValue()
  await axe(page)

  const phone = await openPage({ viewport: { width: 360, height: 740 } })
  await phone.goto(link)
  await phone.getByRole("heading", { name: `${DEPUTY}代表` }).waitFor()
  await phone.getByRole("heading", { name: "第一次全体会议" }).first().waitFor()
  await phone.getByText(seat, { exact: true }).first().waitFor()
  await phone.getByRole("link", { name: "座位图", exact: true }).waitFor()
  await phone.getByText("8:00–11:00").first().waitFor({ state: "attached" })
  await fitsWidth(phone)
  await axe(phone)
  await openTab(phone, "我的")
  const feed = (await phone.getByRole("link", { name: "添加到日历" }).getAttribute("href")) ?? ""
  const before = calendarEntries(await (await phone.request.get(feed)).text(), "南河镇代表团审议工作报告")

  await openTab(phone, "通知")
  await phone.getByText("第 1 版", { exact: true }).waitFor()
  await phone.getByRole("link", { name: "请假", exact: true }).click()
  await phone.getByLabel("整个会议期间").check()
  await phone.getByLabel("请假原因").fill("赴省里参加培训")
  await phone.getByRole("button", { name: "提交" }).locator("visible=true").click()
  await phone.getByText(/^✓ 请假申请已提交/).waitFor()
  await phone.getByText("请假待审批").first().waitFor()
  await axe(phone)

  await page.goto(`${event}/notices`)
  await page.getByText("请假：赴省里参加培训").waitFor()
  await axe(page)
  // The deputy has a seat, so the request is approved as a late change.
  await page.getByRole("link", { name: `同意: ${DEPUTY}`, exact: true }).click()
  await saveForReview(page)
  await submitReview(page)
  const change = page.url()
  await page.goto(`${event}/notices?tab=receipts`)
  await page.getByText("请假 1 人").waitFor()
  await phone.goto(link)
  await phone.getByText("请假已批准").first().waitFor()
  // Back again: the undo gives the seat back, and the plan can go on.
  await openTab(phone, "通知")
  await phone.getByRole("button", { name: "出席", exact: true }).click()
  await phone.getByText("回执已提交").waitFor()
  await openTab(phone, "通知")
  await phone.getByText("已回执：出席").first().waitFor()
  await page.goto(change)
  await page.getByRole("button", { name: "撤销本次变动" }).click()
  await page.getByRole("dialog").getByRole("button", { name: "确认撤销" }).click()
  await page.getByText("撤销前的变动").waitFor()

  await page.goto(`${event}/schedule`)
  await page.getByRole("button", { name: /^●?\s*南河镇代表团审议工作报告/ }).click()
  await page.getByRole("button", { name: "移动到…" }).click()
  await page.getByRole("dialog").getByLabel("开始").fill("15:00")
  await page.getByRole("dialog").getByLabel("结束").fill("17:00")
  await page.getByText("第 1 版已发布，再次发布时仅通知受影响的人员").waitFor()
  await page.getByRole("dialog").getByRole("button", { name: "移动", exact: true }).click()
  await page.getByRole("button", { name: /南河镇代表团审议工作报告.*15:00–17:00/ }).waitFor()
  await propose(page, event)
  await check(checker)
  await publish(page, 2)

  await phone.goto(link)
  await phone.getByText("安排有 1 处变动").waitFor()
  expect(await phone.locator("s", { hasText: "14:30" }).count()).toBe(1)
  expect(await phone.locator("strong", { hasText: "15:00" }).count()).toBe(1)
  await axe(phone)
  await fitsWidth(phone)
  const after = calendarEntries(await (await phone.request.get(feed)).text(), "南河镇代表团审议工作报告")
  expect(before).toHaveLength(1)
  expect(after.map(([uid]) => uid)).toEqual(before.map(([uid]) => uid))
  expect(after[0]?.[1]).toBeGreaterThan(before[0]?.[1] ?? 0)
  await phone.getByRole("button", { name: "已知悉" }).click()
  await phone.getByText("已记录您知悉以上变动。").waitFor()
  expect(await phone.getByText("安排有 1 处变动").count()).toBe(0)
  expect(await rowsWithTokens(product().databaseUrl), "secret addresses in the database").toEqual([])
}, 900_000)

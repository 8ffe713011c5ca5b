import type { Page } from "playwright-core"
import { beforeAll, expect, test } from "vitest"
import { alive } from "@/tests/journeys/steps/board"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { openMoreFields } from "@/tests/journeys/steps/more"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { phoneOf, staffId } from "@/tests/journeys/steps/staff"
import { openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { product } from "@/tests/support/product"

useBrowser({ clock: "2027-01-12T01:02:00Z" })

let eventId = ""
beforeAll(async () => {
  eventId = await sample.eventId()
})

/** "01-15 09:00" by title. */
async function deadlines(...titles: string[]): Promise<Record<string, string>> {
  const found = await rows<{ title: string; due: string }>(
    `select title, to_char("dueAt" at time zone 'Asia/Shanghai', 'MM-DD HH24:MI') as due from "Task" where title = any($1)`,
    [titles],
  )
  return Object.fromEntries(found.map(({ title, due }) => [title, due]))
}

/** The page of tasks, after these lines were added. */
async function withLines(...lines: [title: string, rest: string][]) {
  const page = await signedIn("zuzhi", `/events/${eventId}/tasks`)
  for (const [title, rest] of lines) {
    await page.getByLabel("一句话添加任务").pressSequentially(`${title} ${rest}`)
    await lookAt(page, "line-with-lead")
    await page.keyboard.press("Enter")
    await page.getByRole("button", { name: `修改“${title}”` }).waitFor()
  }
  return page
}

/** Copies the group's text with this sentence, ticks it, and undoes the tick, without leaving the page. */
async function postAndUndo(page: Page, sentence: string, picture: string): Promise<void> {
  const panel = page.locator("section", { has: page.getByRole("heading", { name: "发到群里" }), hasText: sentence })
  await panel.waitFor()
  await lookInBoth(page, picture)
  await page.evaluate(() =>
    document.addEventListener("copy", ({ target }) => {
      document.body.dataset.copied = (target as HTMLTextAreaElement).value
    }),
  )
  await panel.getByRole("button", { name: /^复制群发文字/ }).click()
  await seeText(page, "已复制")
  expect(await page.evaluate(() => document.body.dataset.copied)).toContain(sentence)
  const tick = panel.getByRole("button", { name: /^已发到群（\d+ 人）/ })
  const count = (await tick.innerText()).replace(/\D/g, "")
  await tick.click()
  await panel.waitFor({ state: "detached" })
  await pressButton(page, new RegExp(`^撤销“已发到群”（.+:\\d\\d，${count} 人）`))
  expect(await tick.innerText()).toBe(`已发到群（${count} 人）`)
}

test("a meeting is moved late: the desk names whose deadlines move, they move, and the phone shows it", async () => {
  const meetingId = await sample.meetingId(eventId, "7")
  const page = await withLines(
    ["收回文件", "蒋毅 会后30分钟 @第二次全体会议"],
    ["借用钥匙", "贾蓉 会前1个工作日 @第二次全体会议"],
  )
  await pressButton(page, "新建任务")
  await openMoreFields(page)
  const form = page.getByRole("dialog")
  await form.getByLabel("所属会议").selectOption(meetingId)
  await form.getByLabel("期限确定方式").selectOption("hours")
  await form.getByLabel("会前小时数").fill("2")
  await form.getByText(/即 1月14日.*06:30/).waitFor()
  await lookAt(page, "form-with-lead")
  await sendDialog(page, { title: "开门通风", ownerId: await staffId("田思旭") })
  const titles = ["收回文件", "借用钥匙", "开门通风"]
  expect(await deadlines(...titles)).toEqual({
    收回文件: "01-14 11:30",
    借用钥匙: "01-13 17:30",
    开门通风: "01-14 06:30",
  })

  // Everybody has had the first notice, so the move is news.
  await rows(`update "HandMessage" set "toldAt" = "createdAt", how = 'direct' where "toldAt" is null`)
  await page.goto(`/events/${eventId}/schedule?day=2027-01-14`)
  await alive(page)
  await page.locator(`[data-board] [data-meeting="${meetingId}"]`).click()
  await page.getByRole("dialog").getByRole("button", { name: "修改", exact: true }).click()
  const meetingForm = page.getByRole("dialog", { name: "修改会议" })
  await meetingForm.getByLabel("开始", { exact: true }).fill("09:00")
  await meetingForm.getByLabel("结束", { exact: true }).fill("11:30")
  await meetingForm.getByRole("button", { name: "保存并核对" }).click()
  // The key tasks of the plenary keep their time of day, and a working day before it is still the same day.
  await seeText(page, "2 项任务的期限随会议时间调整")
  const owners = page.getByText(/涉及负责人/)
  expect((await owners.innerText()).split("：").at(-1).split("、").sort()).toEqual(["蒋毅", "田思旭"].sort())
  await owners.scrollIntoViewIfNeeded()
  await lookAt(page, "deadlines-move")
  const { phone, path } = await phoneOf(eventId, await staffId("田思旭"))
  await phone.goto(`${path}/tasks`)
  await seeText(phone, /1月14日.*06:30 · 第二次全体会议/)
  await pressButton(page, "送审")
  await page.getByRole("dialog").getByRole("button", { name: "送审" }).click()
  await seeText(page, "本版由您送审")
  const checker = await signedIn("shenhe", `/events/${eventId}/publish`)
  await seeText(checker, /“第二次全体会议”由 0?8:30.* 改为 0?9:00/)
  await pressButton(checker, "审核通过")
  await seeText(checker, /审核通过，可以发布。$/)
  await page.reload()
  await pressButton(page, /^发布第 \d+ 版$/)
  await page
    .getByRole("dialog")
    .getByRole("button", { name: /^发布第/ })
    .click()
  await page.getByRole("link", { name: "第二次全体会议：知悉情况和重印材料" }).click()
  expect(await deadlines(...titles)).toEqual({
    收回文件: "01-14 12:00",
    借用钥匙: "01-13 17:30",
    开门通风: "01-14 07:00",
  })
  const sentence = "第二次全体会议由8:30推迟至9:00，地点不变。"
  await postAndUndo(page, sentence, "change-untold")
  await page.goto(`/events/${eventId}/notices`)
  await postAndUndo(page, sentence, "notices-untold")

  await phone.goto(`${path}/tasks`)
  await seeText(phone, /1月14日.*07:00 · 第二次全体会议/)
  expect(await (await phone.request.get(`${path}/tasks.ics`)).text()).toContain("DTEND:20270113T230000Z")
}, 300_000)

test("the task of a cancelled meeting is folded away, and can be given to another meeting", async () => {
  const page = await withLines(["汇总议案", "郭勇 会后2小时 @议案审查委员会"])
  await rows(`update "Meeting" set "cancelledAt" = now() where title = '议案审查委员会会议'`)
  await page.reload()
  const edit = page.getByRole("button", { name: "修改“汇总议案”" })
  const fold = page.getByText("因会议取消暂停办理的任务 1 项")
  await fold.waitFor()
  expect(await edit.count()).toBe(0)
  await lookInBoth(page, "called-off")
  await fold.click()
  await lookAt(page, "called-off-open")
  await page.context().addCookies([{ name: "huiwu-locale", value: "en", url: product().baseUrl }])
  await page.setViewportSize(PHONE)
  await page.reload()
  const foldInEnglish = page.getByText("1 task of cancelled meetings")
  await foldInEnglish.click()
  await page.getByRole("button", { name: /汇总议案/ }).click()
  await page.getByRole("dialog").getByLabel("Hours after the end").scrollIntoViewIfNeeded()
  await lookAt(page, "form-on-phone")
  await sendDialog(page, { meetingId: await sample.meetingId(eventId, "11") })
  await foldInEnglish.waitFor({ state: "detached" })
  expect(await deadlines("汇总议案")).toEqual({ 汇总议案: "01-15 13:30" })
})

test.each([true, false])(
  "a photograph is handed in from the personal link (scripts: %s)",
  async (javaScriptEnabled) => {
    const title = javaScriptEnabled ? "查看会标" : "查看旗帜"
    const ownerId = await staffId("崔雨英")
    const page = await signedIn("zuzhi", `/events/${eventId}/tasks`)
    await pressButton(page, "新建任务")
    await openMoreFields(page)
    await sendDialog(page, { title, ownerId, proof: "photo" })
    const { path } = await phoneOf(eventId, ownerId)
    const phone = await openPage({ viewport: PHONE, javaScriptEnabled })
    const task = phone.locator("section", { hasText: title })
    const send = async (buffer: Buffer) => {
      await phone.goto(`${path}/tasks`)
      await task.locator("summary", { hasText: "办结" }).click()
      await task.getByLabel(/^照片/).setInputFiles({ name: "现场.png", mimeType: "image/png", buffer })
      await task.getByRole("button", { name: "办结" }).click()
    }
    const picture = await page.screenshot()
    await send(Buffer.from("no picture"))
    await seeText(phone, "该任务须附照片")
    await send(Buffer.concat([picture], 9 * 2 ** 20))
    await seeText(phone, "文件超过 8 MB")
    if (javaScriptEnabled) await lookAt(phone, "hand-in")
    const large = Buffer.concat([picture], 3 * 2 ** 20)
    await send(large)
    await seeText(phone, "任务已办结")
    const [kept] = await rows<{ id: string }>(
      `select f.id from "TaskFile" f join "Task" t on t.id = "taskId" where title = $1`,
      [title],
    )
    expect((await (await page.request.get(`/api/events/${eventId}/files/${kept?.id}`)).body()).equals(large)).toBe(true)
  },
)

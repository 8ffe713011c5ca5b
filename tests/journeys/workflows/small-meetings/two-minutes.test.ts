import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { useBrowser } from "@/tests/support/browser"
import { countClicks } from "@/tests/support/clicks"

useBrowser()

const NAMES = [..."钱孔程康崔徐黎孟余方诸曹刘马姚高谢何任罗"].map(
  (surname, index) => `${surname}思${"远明"[index % 2]}`,
)
const JARGON = /活动|草稿|版本|第\s*\d+\s*版/
const ROOM = "常委会议室"
const MAKE = "确定，订会场并排座"
const textOfPage = (page: Page) =>
  page
    .locator("main")
    .innerText()
    .then((text) => text.replaceAll("会议与活动", ""))

/** As a user does it: a click into the field, then typing. */
async function typeInto(page: Page, label: string, text: string): Promise<void> {
  const field = page.getByLabel(label, { exact: true })
  await field.click({ position: { x: 12, y: 12 } })
  await field.fill(text)
}

/** From Today, on a page without the clipboard interface as on plain http: two presses, then one person again by herself. */
async function tellTheGroup(page: Page): Promise<void> {
  const meeting = page.url()
  await page.goto("/today")
  await lookAt(page, "untold-today")
  await page.evaluate(() => {
    Object.defineProperty(navigator, "clipboard", { value: undefined })
    document.addEventListener(
      "copy",
      ({ target }) => (document.body.dataset.copied = (target as HTMLTextAreaElement).value),
    )
  })
  await pressButton(page, /^复制群发文字 · 财经委/)
  await seeText(page, "已复制")
  expect(await page.evaluate(() => document.body.dataset.copied)).toMatch(/^【财经委.*4月8日/s)
  await pressButton(page, /^已发到群（\d+ 人） · 财经委/)
  await seeText(page, /已记录：告知 \d+ 人/)
  await page.goto("/today/untold")
  await page.getByRole("link", { name: /^查看记录 · 财经委/ }).click()
  await pressButton(page, `撤销 · ${NAMES[19]}`)
  await seeText(page, "还有 1 人不知道")
  await lookInBoth(page, "untold-people")
  await pressButton(page, `复制给本人 · ${NAMES[19]}`)
  await seeText(page, "请只发给本人")
  await pressButton(page, `已告知 · ${NAMES[19]}`)
  await seeText(page, /私信告知/)
  await page.goto(meeting)
}

test("the form adds a room in place, shows errors at their field, and keeps what was typed", async () => {
  const page = await signedIn("zuzhi", "/meetings/new")
  await pressButton(page, "添加会场")
  await sendDialog(page, { name: ROOM, capacity: 24 })
  await page.getByRole("radio", { name: ROOM, checked: true }).waitFor()
  await page.getByLabel("会议名称").fill("党组会")
  await page.getByLabel("粘贴名单").fill("王伟、欧阳志远、查无此、另一人")
  await pressButton(page, MAKE)
  await seeText(page, "请选择日期。")
  await page.getByLabel("日期", { exact: true }).fill("2027-04-07")
  await page.reload()
  await seeText(page, "已恢复上次填写的内容")
  expect(await page.getByLabel("会议名称").inputValue()).toBe("党组会")
  await seeText(page, "有多人同名")
  await lookInBoth(page, "meeting-questions", "text=查无此 >> nth=1")
  await page.getByLabel("粘贴名单").fill("欧阳志远")
  await seeText(page, "共 1 人")
  await page.getByRole("button", { name: MAKE }).dblclick()
  await seeText(page, "尚未发出")
  expect(await rows(`select 1 from "Meeting" where title = '党组会'`)).toHaveLength(1)

  await page.locator(".page-head summary").click()
  await page.getByRole("link", { name: "照此再开一次" }).click()
  await page.getByLabel("会议名称").fill("座谈会")
  await page.getByLabel("日期", { exact: true }).fill("2027-04-07")
  await seeText(page, /已由“党组会”占用/)
  await seeText(page, "另有安排：党组会")
  await lookAt(page, "meeting-room-taken")
  await pressButton(page, /^改到/)
  await page.getByRole("radio", { name: /空闲/, checked: true }).waitFor()
})

test("a meeting of 20 from pasted names is sent and printed in at most 8 clicks", async () => {
  const page = await signedIn("zuzhi", "/")
  await page.waitForURL(/\/today$/)
  const clicks = await countClicks(page)
  await page.getByRole("link", { name: "开一个会" }).first().click()
  await page.locator("#meeting-form input:focus").waitFor()
  await page.keyboard.insertText("财经委预算审查座谈会")
  await typeInto(page, "日期", "2027-04-08")
  await typeInto(
    page,
    "粘贴名单",
    NAMES.map((name, index) => (index < 17 ? `${name} p${index}@example.cn` : name)).join("\n"),
  )
  await pressButton(page, /均作为新人员/)
  await page.getByRole("radio", { name: ROOM }).click()
  await seeText(page, "共 20 人")
  await seeText(page, /其余按名单原顺序就座/)
  await lookAt(page, "meeting-form")
  await pressButton(page, MAKE)
  await seeText(page, "尚未发出")
  await lookAt(page, "meeting-unsent")
  await pressButton(page, "发送通知（20 人）")
  await seeText(page, "通知已发布，共 20 人")
  const asked = page.context().waitForEvent("response", (answer) => answer.url().endsWith("/papers"))
  await page.getByRole("link", { name: /^印制座次图/ }).click()
  expect((await asked).headers()["content-type"]).toBe("application/pdf")
  expect(await clicks()).toBeLessThanOrEqual(8)

  const paper = await readPaper(page, "印制座次图", "meeting-papers")
  for (const name of NAMES) expect(paper.split(name).length, name).toBeGreaterThan(3)
  expect(paper).not.toMatch(JARGON)
  expect(await textOfPage(page)).not.toMatch(JARGON)
  await lookInBoth(page, "meeting-sent")

  await tellTheGroup(page)
  await page.getByRole("link", { name: "更正", exact: true }).click()
  await page.getByLabel("结束时间").fill("11:30")
  await pressButton(page, "核对并通知")
  await page
    .getByRole("dialog")
    .getByText(/改为.*11:30/)
    .first()
    .waitFor()
  await lookAt(page, "meeting-review")
  await page.getByRole("button", { name: /^保存并通知 \d+ 人/ }).click()
  await seeText(page, /^变更通知/)
  await rows(`insert into "Place" (id, name) values ('a', '机关大院'), ('b', '会议中心')`)
  await rows(
    `insert into "CarRequest" (id, "fromId", "toId", shape, at, "groupName", "groupCount", "meetingId", "originKind", state, "askedById", "askedByName", "createdAt")
     select 'ride', 'a', 'b', 'ONE_WAY', "startsAt", '财经委', 3, id, 'meeting', 'APPROVED', '', '', now() from "Meeting" where title = '财经委预算审查座谈会'`,
  )
  await page.locator(".page-head summary").click()
  await pressButton(page, "取消会议")
  await pressButton(page, "确认取消会议")
  await seeText(page, /财经委.*不再需要用车/)
  await lookAt(page, "meeting-consequences")
  await pressButton(page, "一并办理")
  await seeText(page, /现已取消/)
  expect(await rows(`select state from "CarRequest" where id = 'ride'`)).toEqual([{ state: "CANCELLED" }])
})

test("the next meeting of the standing committee is sent in at most 5 clicks", async () => {
  await rows(
    `with body as (insert into "Body" (id, name, kind) values (gen_random_uuid(), '县人大常委会', 'standing') returning id),
       keeper as (insert into "BodyKeeper" select body.id, u.id from body, "User" u where "loginName" = 'zuzhi')
     insert into "BodyMember" (id, "bodyId", "personId", rank)
     select gen_random_uuid(), body.id, "personId", rank from body, "Participation" where rank between 1 and 12
       and "eventId" in (select id from "Event" where kind = 'event')`,
  )
  const page = await signedIn("zuzhi", "/meetings")
  const next = page.getByRole("link", { name: "开下一次 · 县人大常委会", exact: true })
  await next.click()
  await page.getByLabel("会议名称").fill("县人大常委会第八次会议")
  await page.getByLabel("日期", { exact: true }).fill("2027-04-09")
  await page.getByRole("radio", { name: ROOM }).click()
  await pressButton(page, MAKE)
  await seeText(page, "尚未发出")

  await page.goto("/today")
  const clicks = await countClicks(page)
  await page
    .getByRole("navigation", { name: "主导航" })
    .getByRole("link", { name: /^会议与活动/ })
    .click()
  await next.click()
  await typeInto(page, "日期", "2027-06-08")
  await pressButton(page, MAKE)
  await pressButton(page, "发送通知（12 人）")
  await seeText(page, "通知已发布，共 12 人")
  expect(await clicks()).toBeLessThanOrEqual(5)
  expect(await page.locator("h1").innerText()).toBe("县人大常委会第九次会议")
  await page.goto("/meetings")
  await lookInBoth(page, "meetings")
})

test("a booking becomes a meeting with one click", async () => {
  const [booking] = await rows<{ id: string }>(
    `insert into "Booking" (id, "roomId", title, "startsAt", "endsAt", "bookedById", "bookedByName")
     select gen_random_uuid(), r.id, '法工委会议', $1::timestamptz, $1::timestamptz + '1 hour', u.id, u."displayName"
     from "Room" r, "User" u where r.name = $2 and "loginName" = 'zuzhi' returning id`,
    ["2027-04-12T06:00Z", ROOM],
  )
  const page = await signedIn("zuzhi", `/rooms/bookings/${booking.id}`)
  await lookAt(page, "meeting-from-booking")
  await pressButton(page, "转为会议")
  await seeText(page, "尚无参加人员")
  expect(await textOfPage(page)).toContain(ROOM)
})

test("pasted names give a chart and cards without a meeting", async () => {
  const page = await signedIn("zuzhi", "/today")
  await page.getByRole("link", { name: "快速座次图" }).click()
  await page.getByRole("textbox", { name: /^名单/ }).fill(NAMES.join("\n"))
  await seeText(page, "20 人已就座")
  const download = page.waitForEvent("download")
  await pressButton(page, "下载座次图和桌牌")
  expect(await (await download).failure()).toBeNull()
})

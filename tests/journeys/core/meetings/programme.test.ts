import { readFileSync } from "node:fs"
import type { Page } from "playwright-core"
import { afterAll, beforeAll, expect, test } from "vitest"
import { readTables } from "@/lib/platform/xlsx"
import { rows, sample } from "@/tests/journeys/steps/database"
import { fitsWidth, signedIn } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { openPage, PHONE, useBrowser } from "@/tests/support/browser"
import {
  backwardsCalendar,
  calendarFile,
  frabFile,
  LINKED,
  type ProgrammeFile,
  REHEARSAL,
  TALK,
  TALK_WITHOUT_ROOM,
} from "@/tests/support/programmes"
import { clickUnderMore } from "../../steps/more"

useBrowser()

const NEW_ROOM = "地下一层排练厅"
let eventId: string

// An event of its own, in a week in which nobody else holds rooms; with all that came in it is taken away afterwards.
beforeAll(async () => {
  const [made] = await rows<{ id: string }>(
    `insert into "Event" (id, title, "shortTitle", "startsOn", "endsOn")
     values (gen_random_uuid()::text, '春季交流活动', '春季交流', '2027-03-08', '2027-03-12') returning id`,
  )
  eventId = made?.id ?? ""
  await rows(
    `insert into "EventMember" (id, "eventId", "userId") select gen_random_uuid()::text, $1, id from "User" where "loginName" = 'zuzhi'`,
    [eventId],
  )
})
afterAll(async () => {
  await rows(`delete from "Occupancy" where "eventId" = $1`, [eventId])
  await rows(`delete from "Event" where id = $1`, [eventId])
  await rows(`delete from "Room" where name = $1`, [NEW_ROOM])
})

/** The event's meetings as the database has them, in Beijing time. */
const meetings = async (): Promise<string[]> =>
  (
    await rows<{ line: string }>(
      `select m.title || ' ' || to_char(m."startsAt" at time zone 'Asia/Shanghai', 'MM-DD HH24:MI') || '-'
              || to_char(m."endsAt" at time zone 'Asia/Shanghai', 'HH24:MI') || ' ' || coalesce(r.name, '—') as line
         from "Meeting" m left join "Room" r on r.id = m."roomId" where m."eventId" = $1 order by m."startsAt", m.title`,
      [eventId],
    )
  ).map(({ line }) => line)

const importing = (options?: Parameters<typeof signedIn>[2]) =>
  signedIn("zuzhi", `/events/${eventId}/schedule/import`, options)
async function give(page: Page, file: ProgrammeFile): Promise<void> {
  const another = page.getByRole("button", { name: "更换文件" })
  if (await another.isVisible()) await another.click()
  await page.locator("main input[type=file]").setInputFiles(file)
  await page.getByText(`${file.name} · 共`).waitFor()
}
const confirm = (page: Page, count: number) => page.getByRole("button", { name: `确认导入 ${count} 行` })

const CALLS = [
  `${LINKED} 03-09 16:30-17:15 第一会议室`,
  `${LINKED} 03-10 16:30-17:15 第一会议室`,
  `${LINKED} 03-12 17:00-17:45 第一会议室`,
]

test("a calendar with a recurring meeting in another zone: previewed, the unknown room made by keyboard, taken in once", async () => {
  const page = await importing()
  await give(page, calendarFile())
  await page.getByText("新增 3，待确认 1").waitFor()
  await page.getByText(`“${LINKED}”为例会，读取为 2 场会议`).waitFor()
  expect(await page.getByRole("button", { name: "回答 1 个问题后导入" }).isDisabled()).toBe(true)
  await axe(page)
  expect(await meetings()).toEqual([])

  await page.getByRole("button", { name: "新建该会场" }).press("Enter")
  await page
    .getByRole("group", { name: /属于哪一场馆/ })
    .getByRole("button")
    .first()
    .press("Enter")
  await page
    .getByRole("group", { name: /属于哪一场馆/ })
    .getByRole("button", { pressed: true })
    .waitFor()
  await page
    .getByRole("group", { name: /的座位数/ })
    .getByRole("textbox")
    .focus()
  await page.keyboard.type("40")
  await page.keyboard.press("Tab")
  await page.keyboard.press("Enter")
  await page.getByText("共 4 行：新增 4").waitFor()
  await axe(page)
  await confirm(page, 4).focus()
  await page.keyboard.press("Enter")
  await page.getByText("导入完成").waitFor()
  const taken = [...CALLS.slice(0, 1), `${REHEARSAL} 03-10 09:00-10:00 ${NEW_ROOM}`, ...CALLS.slice(1)]
  expect(await meetings()).toEqual(taken)

  await give(page, calendarFile())
  await page.getByText("共 4 行：不变 4").waitFor()
  expect(await page.getByRole("button", { name: "没有需要导入的内容" }).isDisabled()).toBe(true)
  await give(page, calendarFile("彩排（改名）"))
  await page.getByText("更新 1，不变 3").waitFor()
  await confirm(page, 1).click()
  await page.getByText("导入完成").waitFor()
  expect(await meetings()).toEqual(taken.map((line) => line.replace(REHEARSAL, "彩排（改名）")))
  await page.getByRole("link", { name: "返回日程" }).click()
  await page.getByText(LINKED).first().waitFor()
})

test("a new question is never shown before its buttons work", async () => {
  const page = await importing()
  await page.evaluate(() => {
    const seen = new Map<string, boolean>()
    Object.assign(window, { seen })
    new MutationObserver(() => {
      for (const button of document.querySelectorAll<HTMLButtonElement>("main li fieldset button"))
        if (!seen.has(button.innerText)) seen.set(button.innerText, button.disabled)
    }).observe(document.body, { childList: true, subtree: true })
  })
  await give(page, frabFile())
  await page.getByRole("button", { name: "新建该会场" }).press("Enter")
  await page.getByRole("group", { name: /属于哪一场馆/ }).waitFor()
  const disabled = await page.evaluate<boolean[]>("[...seen.values()]")
  expect(disabled.length).toBeGreaterThan(2)
  expect(disabled).not.toContain(true)
})

test("a programme in XML, on a phone: an unknown room is left open by choice, and again changes nothing", async () => {
  const page = await importing({ viewport: PHONE })
  await give(page, frabFile())
  await page.getByText("新增 1，待确认 1").waitFor()
  await fitsWidth(page)
  await axe(page)
  await page.getByRole("button", { name: "暂不确定会场" }).click()
  await confirm(page, 2).click()
  await page.getByText("导入完成").waitFor()
  const held = (await meetings()).filter((line) => line.startsWith(TALK) || line.startsWith(TALK_WITHOUT_ROOM))
  expect(held).toEqual([`${TALK} 03-09 14:00-15:00 第二会议室`, `${TALK_WITHOUT_ROOM} 03-09 15:30-16:15 —`])
  await give(page, frabFile())
  await page.getByText("共 2 行：不变 2").waitFor()
  await fitsWidth(page)
})

const ENTITIES = `<!DOCTYPE schedule [<!ENTITY a "会会会会会会会会"><!ENTITY b "&a;&a;&a;&a;&a;&a;&a;&a;">]>\n`

test("a file that cannot be read: a sentence with its line, and nothing of it is taken in", async () => {
  const before = await meetings()
  const page = await importing()
  await give(page, frabFile({ name: "实体.xml", prolog: ENTITIES }))
  await page.getByText(/文件含有 DOCTYPE/).waitFor()
  await page.getByRole("row", { name: /^2 有误/ }).waitFor()
  expect(await page.getByRole("button", { name: /确认导入/ }).count()).toBe(0)
  await axe(page)
  expect(await meetings()).toEqual(before)
})

test("an entry that cannot be read is named with its line and can be saved; the other one can be taken in", async () => {
  const page = await importing()
  await give(page, backwardsCalendar())
  await page.getByRole("row", { name: /^13 有误/ }).waitFor()
  await page.getByText(/结束时间应晚于开始时间（倒着开的会）/).waitFor()
  await page.getByRole("button", { name: "下载未导入的 1 行" }).waitFor()
  await confirm(page, 1).waitFor()
  await axe(page)
})

const FORMATS = [
  ["frab/Pentabarf（XML）", "xml", "<schedule"],
  ["frab（JSON）", "json", '"schedule"'],
  ["日历（.ics）", "ics", "BEGIN:VCALENDAR"],
] as const

test("the plan goes out in four formats, the draft named as one", async () => {
  const page = await signedIn("zuzhi", `/events/${await sample.eventId()}/schedule`)
  await clickUnderMore(page, "导出与订阅")
  await page.getByRole("heading", { name: "导出与订阅", level: 1 }).waitFor()
  await axe(page)
  // Name and contents as the server sends them: what a browser makes of the name is its own affair.
  const download = async (panel: number, label: string) => {
    const link = page.getByRole("link", { name: label, exact: true }).nth(panel)
    const answer = await page.request.get((await link.getAttribute("href")) ?? "")
    expect(answer.status()).toBe(200)
    const [, name = ""] = /filename\*=UTF-8''(.+)$/.exec(answer.headers()["content-disposition"] ?? "") ?? []
    return { name: decodeURIComponent(name), bytes: await answer.body() }
  }
  const [clicked] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: "日历（.ics）", exact: true }).first().click(),
  ])
  expect(readFileSync(await clicked.path(), "utf8")).toContain("BEGIN:VCALENDAR")
  for (const [label, ending, begins] of FORMATS)
    for (const [panel, edition] of [/第\d+版/, /草稿/].entries()) {
      const { name, bytes } = await download(panel, label)
      expect(name).toMatch(new RegExp(`^.+日程-(${edition.source})\\.${ending}$`))
      const text = bytes.toString("utf8")
      expect([text.includes(begins), text.includes("第二次全体会议"), text.includes("草稿")]).toEqual([
        ...[true, true],
        panel === 1,
      ])
    }
  const sheet = await download(1, "表格（.xlsx）")
  expect(sheet.name).toMatch(/日程-草稿\.xlsx$/)
  expect(JSON.stringify(await readTables(sheet))).toContain("第二次全体会议")
})

test("a calendar to subscribe to: made, read without an account, revoked, gone", async () => {
  const page = await signedIn("zuzhi", `/events/${await sample.eventId()}/schedule/export`)
  await page.getByRole("button", { name: "新建链接" }).focus()
  await page.keyboard.press("Enter")
  const address = await page.getByLabel(/生成$/).inputValue()
  await axe(page)
  const outside = await openPage()
  const read = () => outside.request.get(new URL(address).pathname)
  const answer = await read()
  expect([answer.status(), answer.headers()["content-type"]]).toEqual([200, "text/calendar; charset=utf-8"])
  const text = await answer.text()
  expect(text).toContain("SUMMARY:第二次全体会议")
  expect(text).toMatch(/UID:[\w-]+@huiwu/)
  await page.getByRole("button", { name: "作废…" }).click()
  await page.getByRole("button", { name: "确认作废" }).click()
  await page.getByText("暂无链接。").waitFor()
  expect((await read()).status()).toBe(404)
})

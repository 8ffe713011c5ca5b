import type { Locator, Page } from "playwright-core"
import { beforeAll, describe, expect, test } from "vitest"
import { useBrowser } from "@/tests/support/browser"
import { product } from "@/tests/support/product"
import { rows, sample } from "../steps/database"
import { seeText } from "../steps/look"
import { signedIn } from "../steps/sign-in"

useBrowser()

let eventId = ""
beforeAll(async () => {
  eventId = await sample.eventId()
})

const openEvent = (path: string): Promise<Page> => signedIn("zuzhi", `/events/${eventId}/${path}`)
const button = (page: Page, name: string | RegExp): Locator => page.getByRole("button", { name, exact: true })

async function expectVoid(page: Page, confirm: Locator): Promise<void> {
  await expect.poll(() => confirm.count()).toBe(0)
  await seeText(page, "原预览已失效")
}

/** Presses a button, and expects that no action is called and that the field has the focus and the reason. */
async function expectStopped(submit: Locator, field: Locator, reason: string): Promise<void> {
  const sent: string[] = []
  submit.page().on("request", (request) => request.headers()["next-action"] && sent.push(request.url()))
  await submit.press("Enter")
  await expect.poll(() => field.evaluate((own) => own === document.activeElement)).toBe(true)
  expect(await field.evaluate((own: HTMLInputElement) => own.validationMessage)).toContain(reason)
  expect(sent).toEqual([])
}

describe("a preview is void once a field changes", () => {
  async function openMove(): Promise<{ page: Page; meetingId: string; from: Locator }> {
    const [{ id }] = await rows<{ id: string }>(
      `select id from "Meeting" where "eventId" = $1 and title = '第二次全体会议'`,
      [eventId],
    )
    const page = await openEvent("change?what=time")
    await page.getByLabel("会议", { exact: true }).selectOption(id)
    return { page, meetingId: id, from: page.getByLabel("新的开始时间") }
  }

  test("a late change whose preview arrives after the time was corrected cannot be confirmed", async () => {
    const { page, from } = await openMove()
    let answer = (): void => {}
    const held = new Promise<void>((resolve) => {
      answer = resolve
    })
    await page.route(/from=03/, (route) => held.then(() => route.continue()).catch(() => {}))
    await from.fill("3:00")
    await button(page, "查看涉及的会议").click()
    await from.fill("15:00")
    answer()
    await page.waitForURL(/from=03/)
    await page.locator("main [aria-busy=false]").waitFor()
    await expectVoid(page, button(page, "保存并核对"))
  })

  test("a late change is saved with the corrected time, after a new preview", async () => {
    const { page, meetingId, from } = await openMove()
    const confirm = button(page, "保存并核对")
    await from.fill("3:00")
    await button(page, "查看涉及的会议").click()
    await confirm.waitFor()
    await from.fill("9:05")
    await expectVoid(page, confirm)
    await button(page, "查看涉及的会议").click()
    await confirm.click()
    await page.waitForURL(/publish\?only=/)
    expect(await rows(`select "startsAt" from "Meeting" where id = $1`, [meetingId])).toEqual([
      { startsAt: new Date("2027-01-14T09:05+08:00") },
    ])
  })

  test("a duty roster cannot be adopted for days that the form no longer shows", async () => {
    await rows(
      `insert into "DutyMember" ("participationId", role)
       select id, case when row_number() over () <= 3 then 'leader' else 'staff' end
       from (select id from "Participation" where "eventId" = $1 order by id limit 6) chosen`,
      [eventId],
    )
    const page = await openEvent("duty/plan?from=2027-01-12&to=2027-01-13&leader=08:00&staff=08:00")
    const adopt = button(page, "采用并通知")
    await adopt.waitFor()
    await page.getByLabel("截止日期").fill("2027-01-14")
    await expectVoid(page, adopt)
    await button(page, "生成方案").click()
    await page.waitForURL(/to=2027-01-14/)
    await adopt.waitFor()
  })

  test("a proposal for the buses goes when a box is ticked, and is back when it is cleared", async () => {
    const page = await openEvent("buses/propose")
    const proposal = page.getByRole("heading", { name: "排车方案" })
    const anew = page.getByLabel("已有车的人员也重新安排")
    await anew.check()
    await expectVoid(page, proposal)
    await anew.uncheck()
    await proposal.waitFor()
  })

  test("an automatic arrangement is withdrawn when the lost room's day changes", async () => {
    const page = await openEvent("schedule/arrange")
    await page.getByRole("radio", { name: /^会场停用/ }).check()
    await page.getByLabel("会场", { exact: true }).selectOption({ label: "大礼堂" })
    await page.getByLabel("日期").selectOption("2027-01-12")
    await button(page, "开始安排").click()
    const accepting = page.getByRole("heading", { name: "采用前核对" })
    await accepting.waitFor()
    await page.getByLabel("日期").selectOption("2027-01-13")
    await expectVoid(page, accepting)
  })

  test("an import waits for a correction that is typed into a row", async () => {
    const page = await openEvent("people/import")
    const buffer = Buffer.from("姓名,性别\n司马青,男\n")
    await page.locator("input[type=file]").setInputFiles({ name: "名单.csv", mimeType: "text/csv", buffer })
    await button(page, /^修改第/).click()
    const name = page.locator("tbody form").getByLabel("姓名")
    await name.fill("司马清")
    await expect.poll(() => button(page, "采用修改后导入").isDisabled()).toBe(true)
    await name.press("Enter")
    await page.getByRole("cell", { name: /^司马清/ }).waitFor()
    expect(await button(page, "采用修改后导入").count()).toBe(0)
  })
})

/** One meeting for one person, which needs no second check. */
const UNPUBLISHED_EVENT = `
  insert into "Event" (id, title, "shortTitle", "startsOn", "endsOn", settings)
    values ('spring', 'Spring forum', 'Forum', '2027-03-08', '2027-03-08', '{"secondCheck": false}');
  insert into "EventMember" (id, "eventId", "userId") select 'spring', 'spring', id from "User" where "loginName" = 'zuzhi';
  insert into "Person" (id, name) values ('spring', 'Ada Okafor');
  insert into "Participation" (id, "eventId", "personId", category) values ('spring', 'spring', 'spring', 'DEPUTY');
  insert into "Meeting" (id, "eventId", title, kind, "roomId", "startsAt", "endsAt")
    select 'spring', 'spring', 'Opening', 'OTHER', id, '2027-03-08 09:00+08', '2027-03-08 10:00+08' from "Room" where name = '大礼堂';
  insert into "MeetingScope" (id, "meetingId", role, kind, "participationId") values ('spring', 'spring', 'ATTEND', 'PERSON', 'spring')`

describe("an invalid field stops the submission", () => {
  test("a dialog opens the collapsed section that holds the field", async () => {
    const page = await openEvent("schedule")
    await button(page, "新建会议").click()
    const dialog = page.getByRole("dialog")
    await dialog.getByRole("textbox").first().fill("临时碰头会")
    const fold = dialog.locator("[data-more-fields] > summary")
    await fold.click()
    const person = dialog.locator("[data-more-fields] [data-picker] [role=combobox]").first()
    await person.fill("查无此人")
    await fold.press("Enter")
    await expectStopped(button(page, "保存"), person, "请从列表中选定")
  })

  test("a single meeting is not created while its time cannot be read", async () => {
    const page = await signedIn("zuzhi", "/meetings/new")
    const from = page.getByLabel("开始时间")
    await from.fill("25:00")
    await page.locator("#meeting-form [type=submit]").press("Enter")
    await expect.poll(() => from.evaluate((own) => own === document.activeElement)).toBe(true)
    expect(await page.locator("[aria-invalid=true]:not(:invalid), [data-refused]").count()).toBe(0)
  })

  test("a search for an arrangement does not start with hours that cannot be read", async () => {
    const page = await openEvent("schedule/arrange")
    await page.getByRole("radio", { name: /^会场停用/ }).check()
    await page.getByLabel("会场", { exact: true }).selectOption({ label: "大礼堂" })
    const from = page.getByLabel("每日最早开始")
    await from.fill("25:00")
    await expectStopped(button(page, "开始安排"), from, "无法识别该时间")
  })

  test("a list of members is not read while their first day cannot be", async () => {
    await rows(`insert into "Body" (id, name, kind) values ('board', '理事会', 'committee')`)
    const page = await signedIn("admin", "/directory/bodies/board/import")
    const day = page.getByLabel("新成员的任职起始日期")
    await day.fill("2月30日")
    await expectStopped(button(page, "粘贴内容"), day, "无法识别该日期")
    await day.blur()
    const buffer = Buffer.from("姓名\n司马青\n")
    await page.locator("input[type=file]").setInputFiles({ name: "名单.csv", mimeType: "text/csv", buffer })
    await expect.poll(() => day.evaluate((own) => own === document.activeElement)).toBe(true)
  })

  test("invitations wait for a readable deadline, and a date alone means the end of that day", async () => {
    await rows(UNPUBLISHED_EVENT)
    const page = await signedIn("zuzhi", "/events/spring/publish")
    await page.context().addCookies([{ name: "huiwu-locale", value: "en", url: product().baseUrl }])
    await page.reload()
    const deadline = page.getByLabel("RSVP by")
    const publish = button(page, /^Publish and notify/)
    await deadline.fill("32 Feb")
    await expectStopped(publish, deadline, "Enter a date")
    await deadline.fill("12 Feb")
    await publish.focus()
    expect(await deadline.inputValue()).toBe("2027-02-12 23:59")
    await publish.click()
    await seeText(page, "Everything is published.")
    expect(await rows(`select "answerBy" from "Notice" where "eventId" = 'spring'`)).toEqual([
      { answerBy: new Date("2027-02-12T23:59+08:00") },
    ])
  })
})

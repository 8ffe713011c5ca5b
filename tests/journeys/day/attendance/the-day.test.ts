import type { Page } from "playwright-core"
import QRCode from "qrcode"
import { expect, test } from "vitest"
import { BEFORE_OPENING, doorSays, sampleOpening, scanWithGun } from "@/tests/journeys/steps/check-in"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { fillField } from "@/tests/journeys/steps/pick"
import { phoneOf } from "@/tests/journeys/steps/read-back"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { expectPageConsole, openPage, PHONE, useBrowser } from "@/tests/support/browser"

useBrowser({ clock: BEFORE_OPENING })
type Opening = Awaited<ReturnType<typeof sampleOpening>>

async function pairedPhone(office: Page, { base, deputy }: Opening): Promise<Page> {
  await office.goto(`${base}/devices`)
  await pressButton(office, "登记签到卡")
  await fillField(office.getByRole("dialog").locator("[name=participationId]"), deputy(2).id)
  await office.getByLabel("卡号").pressSequentially("0012345678\n")
  await seeText(office, "已登记签到卡 1 张")
  await office.keyboard.press("Escape")
  await pressButton(office, "添加设备")
  await office.getByLabel("适用会议").selectOption("1月13日 周三")
  await office.getByLabel(/第一次全体会议/).check()
  await lookAt(office, "device-form")
  await sendDialog(office, { door: "东门", name: "苏波的手机" })
  const phone = await openPage({ viewport: PHONE })
  await phone.goto("/check-in")
  await phone.getByLabel("配对码").pressSequentially(`${await office.locator("output").innerText()}\n`)
  await seeText(phone, "本门已签")
  await office.reload()
  await lookInBoth(office, "devices")
  expect(await readPaper(office, "印制会议证件", "badges")).toContain(deputy(0).code)
  return phone
}

/** The first request of a reloaded page may start before the browser's offline mode applies, so its calls to the API fail too. */
async function setOffline(page: Page, isOffline: boolean): Promise<void> {
  await page.evaluate((value) => sessionStorage.setItem("offline", value), isOffline ? "yes" : "")
  if (isOffline)
    await page.addInitScript(`{
      const send = fetch
      const isCut = (url) => sessionStorage.getItem("offline") && String(url).startsWith("/api/")
      window.fetch = (url, init) => (isCut(url) ? Promise.reject(new TypeError("offline")) : send(url, init))
    }`)
  await page.context().setOffline(isOffline)
}

async function arriveOneByOne(east: Page, west: Page, { deputy }: Opening): Promise<void> {
  const checkedIn = (door: Page, place: number) => doorSays(door, new RegExp(`已签到.*${deputy(place).name}`))
  await scanWithGun(west, deputy(9).code, [])
  await checkedIn(west, 9)
  await pressButton(west, "扫码")
  await west.getByRole("textbox").focus()
  await scanWithGun(west, deputy(9).code, ["Tab"])
  await doorSays(west, /由西门签到/)
  await pressButton(west, "撤销上一条")
  await doorSays(west, /已撤销/)
  await seeText(west, "本门已签 0")
  await pressButton(west, "扫码")
  await scanWithGun(west, deputy(0).code)
  await checkedIn(west, 0)
  await scanWithGun(east, deputy(0).code)
  await doorSays(east, /由西门签到/)
  await pressButton(east, "非本人")
  await east.getByLabel("持码人").pressSequentially("司机小刘\n")
  await doorSays(east, /已撤销/)

  await east.waitForFunction(() => navigator.serviceWorker.controller !== null)
  await expect
    .poll(() => east.evaluate(async () => (await caches.match(location.href, { ignoreVary: true }))?.ok), {
      timeout: 60_000,
    })
    .toBe(true)
  await seeText(east, "在线 · 0 条待上传")
  await setOffline(east, true)
  await scanWithGun(east, "0012345678")
  await checkedIn(east, 2)
  await east.reload()
  await seeText(east, "离线 · 1 条待上传")
  await scanWithGun(east, "FFFFFFFFFFFFFF")
  await doorSays(east, /无效的签到码/)
  await pressButton(east, "扫码")
  await east
    .locator("[type=file]")
    .setInputFiles({ name: "code.png", mimeType: "image/png", buffer: await QRCode.toBuffer(deputy(1).code) })
  await checkedIn(east, 1)
  await pressButton(east, "姓名或座号")
  await east.keyboard.type("王伟\n")
  expect(await east.getByRole("button", { name: /^王伟（/ }).count()).toBeGreaterThan(1)
  await lookAt(east, "door-search")
  await east.getByRole("textbox").fill(deputy(3).phone.slice(-4))
  await pressButton(east, deputy(3).name)
  await checkedIn(east, 3)
  await pressButton(east, "姓名或座号")
  await lookAt(east, "door")

  await pressButton(west, "座位图")
  for (const place of [4, 9]) {
    await pressButton(west, deputy(place).name)
    await checkedIn(west, place)
  }
  await pressButton(west, "撤销上一条")
  await doorSays(west, /已撤销/)
  const own = await phoneOf(deputy(5).id)
  await own.getByRole("link", { name: "签到码" }).click()
  await west.getByRole("checkbox", { name: "自助签到" }).check()
  await own.getByLabel("6 位数字").pressSequentially(`${await west.getByText(/^\d{6}$/).innerText()}\n`)
  await seeText(own, "您已签到")
  await seeText(own, deputy(5).code)
  await lookAt(own, "own-code")
  await lookAt(west, "door-seats")
}

/** All delegations report, without these people. */
async function arriveByDelegation(door: Page, except: readonly string[]): Promise<void> {
  await pressButton(door, "按名单")
  for (const { name } of await rows<{ name: string }>(`select name from "Group" where kind = 'DELEGATION'`)) {
    await pressButton(door, new RegExp(`^${name}`))
    await door.getByRole("button", { name: "人全部签到" }).waitFor()
    for (const box of await door.getByRole("checkbox", { name: new RegExp(except.join("|")) }).all())
      await box.uncheck()
    await pressButton(door, "人全部签到")
  }
  await seeText(door, "在线 · 0 条待上传")
}

test("the first plenary: doors, board, report, vote, reconciliation", async () => {
  expectPageConsole(/401|ERR_INTERNET_DISCONNECTED|ERR_FAILED/)
  const opening = await sampleOpening()
  const { base, register, deputy, eventId, meetingId } = opening
  const office = await signedIn("zuzhi", base)
  await lookAt(office, "meetings")
  const east = await pairedPhone(office, opening)
  const west = await signedIn("mengang", base)
  await pressButton(west, /用本机签到 · 第一次全体会议/)
  await sendDialog(west, { door: "西门" })
  await seeText(west, "本门已签")
  await arriveOneByOne(east, west, opening)
  await arriveByDelegation(
    west,
    [1, 2, 3, 6, 9].map((place) => deputy(place).name),
  )

  await office.goto(`${register}/calls`)
  await pressButton(office, `查看电话 · ${deputy(9).name}`)
  await seeText(office, deputy(9).phone)
  await pressButton(office, `联系不上 · ${deputy(9).name}`)
  await lookInBoth(office, "calls", "main h2")
  await office.goto(register)
  await pressButton(office, "补签")
  const [{ name: group = "" } = {}] = await rows<{ name: string }>(
    `select g.name from "Group" g join "Participation" p on p."groupId" = g.id where p.id = $1`,
    [deputy(6).id],
  )
  await office.getByRole("dialog").getByRole("combobox").selectOption(group)
  await office.getByRole("checkbox", { name: deputy(6).name }).check()
  await sendDialog(office)
  await office.goto(`/board/${eventId}/${meetingId}`)
  await seeText(east, "离线 · 3 条待上传")
  await expect.poll(() => office.locator("body").innerText()).toContain("缺席4人")
  await seeText(office, "联系不上")
  await setOffline(east, false)
  const sentence = await office.getByText(/^应出席代表233人.*缺席1人，符合法定人数。$/).innerText()
  await pressButton(office, "定格并打印")
  expect(await readPaper(office, "出席情况报告单（第1号）", "head-count")).toContain(sentence)

  await pressButton(east, /^离场$/)
  for (const place of [10, 11, 12, 13]) {
    await scanWithGun(east, deputy(place).code)
    await doorSays(east, new RegExp(`已登记离场.*${deputy(place).name}`))
  }
  const present = Number(/实到(\d+)/.exec(sentence)?.[1]) - 4
  await seeText(office, `场内 ${present} 人`)
  await seeText(office, /以上为实时人数.*最近一次为第1号/)
  await lookInBoth(office, "board", "dl")
  await east.getByRole("link", { name: "English" }).click()
  await seeText(east, "At this door")
  await scanWithGun(east, deputy(1).code)
  await doorSays(east, /Already in/)
  await lookAt(east, "door-en")
  await east.close()

  await office.goto(`${register}/votes`)
  await pressButton(office, "登记表决结果")
  await sendDialog(office, { title: "大会选举办法（草案）", yes: present, no: 3, abstain: 1 }, "相差 4")
  await sendDialog(office, { yes: present - 4 })
  expect(await readPaper(office, "表决结果报告单", "vote")).toContain("反对3票，弃权1票。通过。")
  await lookInBoth(office, "votes")

  await office.goto(`${register}?person=${deputy(0).id}`)
  await pressButton(office, "登记散会")
  await seeText(office, "将记为缺席")
  await lookAt(office, "closing")
  await sendDialog(office)
  await seeText(west, /本场会议已于.*散会/)
  await scanWithGun(west, deputy(9).code)
  await doorSays(west, /已散会，不再签到/)
  await lookAt(west, "door-closed")
  await west.close()
  await lookInBoth(office, "register")
  expect(await readPaper(office, "签到统计单 PDF", "statistics")).toContain("早退")
  await office.goto(`${register}/reconcile`)
  await lookInBoth(office, "reconcile")
  expect(await readPaper(office, "会后核对表 PDF", "reconciliation")).toContain("司机小刘")
  const ways = await rows<{ way: string }>(`select distinct way from "RegisterEntry" where kind = 'IN' order by 1`)
  expect(ways.map(({ way }) => way)).toEqual(["card", "code", "list", "name", "paper", "seat", "self"])
}, 600_000)

test("a member's third absence without leave leads to a statement of facts", async () => {
  const { eventId, deputy, base } = await sampleOpening()
  const { name } = deputy(30)
  const page = await signedIn("zuzhi", `${base}/rules`)
  await page.getByLabel("允许的请假事由").fill("住院\n党校学习")
  await pressButton(page, "保存")
  await seeText(page, "已保存")
  await lookAt(page, "rules")
  await page.goto(`/events/${eventId}/absences`)
  await pressButton(page, "缺席规则")
  await page.getByLabel(/南宫/).check()
  await sendDialog(page)
  await page.getByRole("link", { name: "导入考勤表" }).click()
  await page.getByRole("heading", { name: "导入考勤表" }).waitFor()
  const headings = [1, 2, 3, 4].map((number) => `第${number}次（${2 * number}月20日）`)
  const lines = ["县人大常委会2026年考勤表", `姓名,${headings.join()},联系电话`, `${name},×,√,×,√,`]
  await page.locator("[type=file]").setInputFiles({
    name: "考勤.csv",
    mimeType: "text/csv",
    buffer: Buffer.from(lines.join("\n")),
  })
  await seeText(page, "根据表格标题按常委会会议计")
  await lookAt(page, "absences-imported")
  await pressButton(page, "确认导入 4 行")
  await seeText(page, "考勤.csv · 新增 4")
  await page.getByRole("link", { name: "返回考勤" }).click()
  await seeText(page, "没有达到规定情形的人员")
  await page.getByRole("link", { name }).click()
  await page.getByRole("heading", { name }).waitFor()
  await pressButton(page, "登记出席情况")
  await sendDialog(page, { date: "2026-10-20", meeting: "常委会第5次会议", category: "committee", standing: "absent" })
  await pressButton(page, "登记陈述和决定")
  await sendDialog(page, { statement: "在外地处理企业事务，未及请假。", outcome: "advise" }, "须写明决定人")
  await sendDialog(page, { deciders: "李秋实、陈国平" })
  await lookInBoth(page, "absences-person")
  expect(await readPaper(page, "印制情况说明", "statement")).toMatch(
    /未写明是否请假.*联系电话.*2026年2月20日.*2026年6月20日.*2026年10月20日.*未及请假.*李秋实/,
  )
  await page.goto(`/events/${eventId}/absences?period=2026-1`)
  await lookInBoth(page, "absences")
  expect(await readPaper(page, "印制通报", "half-year")).toContain("33.3")
})

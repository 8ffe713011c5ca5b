import type { Page } from "playwright-core"
import { expect, inject, test } from "vitest"
import { rows, sample } from "@/tests/journeys/steps/database"
import { openTab } from "@/tests/journeys/steps/look"
import { fitsWidth } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { DESK, expectPageConsole, openPage, useBrowser } from "@/tests/support/browser"

useBrowser()

const SMALL = { width: 360, height: 740 }

function link(): string {
  const path = inject("demo").delegateLink
  if (!path) throw new Error("the sample has no delegate's link")
  return path
}

/** The entry of a meeting in the list; the form for leave names meetings too. */
const entry = (page: Page, meeting: string) => page.getByRole("listitem").filter({ hasText: meeting })

const openLastDay = (page: Page) => page.locator(".link-days > label").last().click()

test("the page says what comes next and where, and the seat in each meeting; large letters and English fit a phone", async () => {
  const page = await openPage({ viewport: SMALL })
  await page.goto(link())
  await page.getByText(/^(正在进行|下一场) · /).waitFor()
  await axe(page)
  await fitsWidth(page)
  await entry(page, "预备会议")
    .first()
    .getByText(/\d+排\d+座/)
    .first()
    .waitFor()

  const letters = () => page.locator("main").evaluate((main) => Number.parseFloat(getComputedStyle(main).fontSize))
  expect(await letters()).toBe(16)
  await page.getByText("字号").click()
  await page.getByRole("link", { name: "特大" }).click()
  await page.locator('a[aria-current="true"]', { hasText: "特大" }).waitFor({ state: "attached" })
  expect(await letters()).toBe(25)
  await fitsWidth(page)
  await axe(page)

  await page.getByRole("link", { name: "English" }).click()
  await page.getByText(/^(Now|Next) · /).waitFor()
  expect(await page.locator("html").getAttribute("lang")).toBe("en")
  await fitsWidth(page)
  await axe(page)
  await page.setViewportSize(DESK)
  await fitsWidth(page)

  // The choice is the person's, so it holds in another browser too.
  const other = await openPage({ viewport: SMALL })
  await other.goto(link())
  await other.getByRole("link", { name: "中文" }).click()
  await other.getByRole("link", { name: "English" }).waitFor()
})

test("without scripts everything can be read and answered", async () => {
  const page = await openPage({ viewport: SMALL, javaScriptEnabled: false })
  await page.goto(link())
  await entry(page, "预备会议").first().waitFor()
  await openLastDay(page)
  await entry(page, "第三次全体会议（选举、闭幕）").first().waitFor()
  expect(await entry(page, "预备会议").count()).toBe(0)
  const wide = await page.locator("main").boundingBox()
  expect(wide?.width).toBeLessThanOrEqual(SMALL.width)
  await fitsWidth(page)
  await page.getByRole("link", { name: "请假", exact: true }).click()
  await page.getByLabel("请假原因").fill("赴省里参加培训")
  await page.getByLabel("1月12日全天").check()
  await page.getByRole("button", { name: "提交" }).locator("visible=true").click()
  await page.getByText(/请假申请已提交/).waitFor()
  const first = page.getByRole("region", { name: "2027-01-12" })
  await first.getByText("请假待审批").waitFor()
  await first.getByRole("button", { name: "撤回请假" }).click()
  await page.getByText(/请假申请已撤回/).waitFor()
  expect(await page.getByText("请假待审批").count()).toBe(0)
})

test("every meeting with a seat has its door and a large plan with the way to it", async () => {
  const page = await openPage({ viewport: SMALL })
  await page.goto(link())
  await openLastDay(page)
  const meeting = entry(page, "第三次全体会议（选举、闭幕）")
  await meeting.getByRole("link", { name: /^座位图/ }).click()
  await page.getByRole("heading", { name: "第三次全体会议（选举、闭幕）" }).waitFor()
  await page.getByText(/入场，第 \d+ 排，面向主席台/).waitFor()
  // The own seat is in view without a script that scrolls, with the seats around it.
  await expect
    .poll(() =>
      page.locator("#me").evaluate((mark) => {
        const { left, right, top, bottom } = mark.getBoundingClientRect()
        const plan = mark.closest("section")
        const before = Math.min(left, plan?.scrollLeft ?? 0)
        const after = plan ? plan.scrollWidth - plan.clientWidth - plan.scrollLeft : 0
        return (
          (left >= 120 || before === 0) &&
          (right <= window.innerWidth - 120 || after < 1) &&
          top >= 0 &&
          bottom <= window.innerHeight
        )
      }),
    )
    .toBe(true)
  await page.locator("polyline").waitFor()
  await fitsWidth(page)
  await axe(page)
})

test("a post that does not arrive says so in its form, keeps what was typed, and can be sent again", async () => {
  expectPageConsole(/Failed to load resource|Failed to fetch|Service Worker registration blocked/)
  const page = await openPage({ viewport: SMALL, serviceWorkers: "block" })
  await page.goto(link())
  await page.getByRole("link", { name: /^请假：/ }).click()
  const form = page.locator("form[data-form=leave]")
  expect(await form.locator("[name=scope]:checked").inputValue()).toMatch(/^meeting:/)
  await form.getByLabel("请假原因").fill("出差")
  await page.route("**/p/**", (route) => (route.request().method() === "POST" ? route.abort() : route.continue()))
  await form.getByRole("button", { name: "提交" }).click()
  await form
    .getByRole("alert")
    .getByText(/未能确认提交成功，填写的内容已保留/)
    .waitFor()
  expect(await form.getByLabel("请假原因").inputValue()).toBe("出差")
  await axe(page)
  await page.unroute("**/p/**")
  await form.getByRole("button", { name: "提交" }).click()
  await page.getByText("请假待审批").first().waitFor()
  await axe(page)
})

test("a notice is read by whoever scrolls it, not by a program that fetches its page", async () => {
  const page = await openPage({ viewport: SMALL })
  await page.goto(link())
  await openTab(page, "通知")
  const notice = page.getByRole("region", { name: "通知" }).getByRole("link").first()
  const href = (await notice.getAttribute("href")) ?? ""
  const id = href.split("/").at(-1)
  const readAt = async () =>
    (await rows<{ readAt: Date | null }>(`select "readAt" from "NoticeRecipient" where id = $1`, [id]))[0]?.readAt
  // Whoever has answered a notice has read it, as this delegate may have by now.
  await rows(`update "NoticeRecipient" set "readAt" = null where id = $1`, [id])
  await page.request.head(href)
  await page.request.get(href)
  expect(await readAt()).toBeNull()
  await notice.click()
  await page.waitForURL(/\/n\//)
  await page.waitForFunction(() => [...document.styleSheets].some(({ href }) => href?.endsWith("rare.css")))
  expect(await readAt()).toBeNull()
  await page.mouse.wheel(0, 50)
  await expect.poll(readAt, { timeout: 60_000 }).toBeInstanceOf(Date)
})

test("without a connection the last state is shown, and says how old it is", async () => {
  expectPageConsole(/Failed to load resource|ERR_INTERNET_DISCONNECTED/)
  const page = await openPage({ viewport: SMALL })
  await page.goto(link())
  const kept = () => page.evaluate(async () => (await caches.match(window.location.pathname)) !== undefined)
  await expect.poll(kept, { timeout: 60_000 }).toBe(true)
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => null))
  await page.context().setOffline(true)
  await page.reload()
  await page.getByText(/^▲ 当前无网络连接，以下为 .* 保存的内容。$/).waitFor()
  await page.getByText(/^(正在进行|下一场) · /).waitFor()
  await page.context().setOffline(false)
  await page.reload()
  await page.getByText(/^(正在进行|下一场) · /).waitFor()
  expect(await page.getByText("当前无网络连接").isVisible()).toBe(false)
})

test("on a phone the page needs no font of ours before it is shown, and little besides", async () => {
  const page = await openPage({ viewport: SMALL, hasTouch: true, isMobile: true })
  const bodies: Promise<Buffer | string>[] = []
  const fonts: string[] = []
  page.on("response", (answer) => {
    if (answer.url().includes("woff2")) fonts.push(answer.url())
    bodies.push(answer.body().catch(() => ""))
  })
  await page.goto(link())
  await page.waitForFunction(() => [...document.styleSheets].some(({ href }) => href?.endsWith("rare.css")))
  // Laying the page out asks for the fonts that it needs.
  await page.evaluate(() => document.body.offsetHeight && document.fonts.ready.then(() => true))
  // The rules of the font for rare characters are added by a script, when the page is shown.
  const sent = await (await page.request.get(link())).text()
  const blocking = [...sent.matchAll(/<link rel="stylesheet" href="([^"]+)"/g)].map(([, href]) => href ?? "")
  expect(blocking.length).toBeGreaterThan(0)
  const sheets = await Promise.all(blocking.map(async (href) => (await page.request.get(href)).text()))
  expect(sheets.filter((text) => /@font-face[^}]*url\(/.test(text))).toEqual([])
  expect(fonts).toEqual([])
  expect((await Promise.all(bodies)).reduce((sum, body) => sum + body.length, 0)).toBeLessThan(200_000)
})

test("a wrong link is a page that is not there, with a sentence what to do", async () => {
  expectPageConsole(/404/)
  const page = await openPage({ viewport: SMALL })
  const answer = await page.goto(`${link().slice(0, -6)}AAAAAA`)
  expect(answer?.status()).toBe(404)
  await page.getByText("链接无效").locator("visible=true").first().waitFor()
  await page.getByText("请联系会务组获取您的专属链接").waitFor()
  await axe(page)
})

test("nobody else is on the page: no other deputy's name, no telephone number, also not in what the browser was sent", async () => {
  const page = await openPage({ viewport: SMALL })
  const answer = await page.goto(link())
  // Only whom to ring is named.
  const sent = ((await answer?.text()) ?? "").replace(/<a href="tel:.*?<\/a>/g, "")
  const heading = (await page.getByRole("heading", { level: 1 }).textContent()) ?? ""
  const people = await rows<{ name: string; phone: string }>(
    `select q.name, q.phone from "Participation" p join "Person" q on q.id = p."personId"
     where p."eventId" = $1 and p.category = 'DEPUTY'`,
    [await sample.eventId()],
  )
  expect(people.length).toBeGreaterThan(200)
  const others = people.filter(({ name }) => !heading.includes(name))
  expect(others.filter(({ name, phone }) => sent.includes(name) || (phone !== "" && sent.includes(phone)))).toEqual([])
})

test("the calendar is a calendar, with an entry for each of the person's meetings", async () => {
  const page = await openPage({ viewport: SMALL })
  await page.goto(link())
  await openTab(page, "我的")
  const href = (await page.getByRole("link", { name: "添加到日历" }).getAttribute("href")) ?? ""
  const answer = await page.request.get(href)
  expect(answer.status()).toBe(200)
  expect(answer.headers()["content-type"]).toContain("text/calendar")
  const text = await answer.text()
  expect(text.startsWith("BEGIN:VCALENDAR")).toBe(true)
  expect(text).toContain("第一次全体会议（开幕）")
  const uids = [...text.matchAll(/^UID:(.*)$/gm)].map(([, uid]) => uid)
  expect(uids.length).toBeGreaterThan(5)
  expect(new Set(uids).size).toBe(uids.length)
})

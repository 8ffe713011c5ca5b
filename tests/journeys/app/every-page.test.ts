import type { Page } from "playwright-core"
import { describe, expect, inject, test } from "vitest"
import { DEMO_SETTINGS } from "@/lib/platform/demo-mailbox"
import { messagesOf } from "@/lib/platform/messages"
import { grantToProgram } from "@/lib/platform/postgres/grants"
import { axe } from "@/tests/support/axe"
import { DESK, openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { makeDatabase } from "@/tests/support/clone"
import { runScript, said } from "@/tests/support/crash"
import { product } from "@/tests/support/product"
import { ALL_ROUNDS } from "@/tests/support/rounds"
import { addressOf, ELSEWHERE } from "@/tests/support/routes/page-addresses"
import { pageRoutes } from "@/tests/support/routes/page-routes"
import { expectWholeTitles, LAPTOP } from "../steps/calendar"
import { doorOf } from "../steps/door"
import { lookAt, seeText } from "../steps/look"
import { fitsWidth, signedIn } from "../steps/sign-in"

let link = ""

// The office of `huiwu demo` has something to show on every page.
useBrowser({
  settings: () => DEMO_SETTINGS,
  database: async () => {
    const demo = await makeDatabase(null)
    const settings = {
      ...inject("sampleSettings"),
      ...DEMO_SETTINGS,
      DATABASE_URL: demo.url,
      HUIWU_URL: "http://localhost",
    }
    const run = runScript("tests/support/scripts/load-living-demo.ts", [], settings)
    ;[, link = ""] = await said(run, /"delegateLink":"\/p\/([^"]+)"/)
    await run.ended
    await grantToProgram(demo.url, demo.programUrl)
    return demo
  },
})

/** What next-intl shows when it has no words: "people.import.title". */
const MISSING = new RegExp(
  `\\b(?:${Object.keys(messagesOf("zh-CN")).join("|")})\\.(?!(?:xlsx|csv|json|ics)\\b)[a-z][A-Za-z_]+`,
)

const EVENT = "/events/[eventId]"

/** Views of a page that its plain address does not show. */
const VIEWS = [
  ...["week", "people", "list"].map((view) => `${EVENT}/schedule?view=${view}`),
  ...["customs", "limits", "rules", "end"].map((topic) => `${EVENT}/settings?topic=${topic}`),
  "/rooms/settings?topic=areas",
  ...["view=week", "view=month", "view=room"].map((view) => `/rooms?${view}`),
  ...["ownDays", "kindNames", "privacy", "severities", "phones"].map((topic) => `/rooms/settings?topic=${topic}`),
]

const ADDRESSES = [...pageRoutes().filter((route) => !ELSEWHERE[route]), ...VIEWS]

async function open(page: Page, route: string, language: string): Promise<void> {
  const answer = await page.goto(await addressOf(route, product().databaseUrl, { link }))
  expect(answer?.status()).toBe(200)
  expect(await page.locator("html").getAttribute("lang")).toBe(language)
  await page.locator("h1").first().waitFor()
  // The text of scripts does not count, only what is seen.
  expect(MISSING.exec(await page.locator("body").innerText())?.[0], "missing words").toBeUndefined()
  const rows = await page.locator(".page-tabs").all()
  expect(rows.length, "rows of tabs").toBeLessThanOrEqual(1)
  for (const row of rows)
    expect((await row.boundingBox()).y, "tabs below the heading").toBeGreaterThan(
      (await page.locator("h1").first().boundingBox()).y,
    )
}

test("the pages that are looked at elsewhere exist", () => {
  expect(pageRoutes()).toEqual(expect.arrayContaining(Object.keys(ELSEWHERE)))
})

// The other journeys speak Chinese. English has the same keys, and the longer words.
describe.each(ALL_ROUNDS ? ["en", "zh-CN"] : ["en"])("in %s, on a phone and on a desk", (language) => {
  const PART = 30
  const parts = Array.from({ length: Math.ceil(ADDRESSES.length / PART) }, (_, at) =>
    ADDRESSES.slice(at * PART, (at + 1) * PART),
  )

  test.each(parts.map((part) => [part[0], part.at(-1), part] as const))(
    "the pages from %s to %s have their words, fit the window and pass axe",
    async (_first, _last, part) => {
      const page = await signedIn("admin", "/my-account")
      await page.context().addCookies([{ name: "huiwu-locale", value: language, url: product().baseUrl }])
      // Looks at every page before it complains: one run names all faults.
      const faults: string[] = []
      const look = async (address: string): Promise<void> => {
        await open(page, address, language)
        await fitsWidth(page)
        if (ALL_ROUNDS) await axe(page)
        // The next page opens at this size, so outside the drill axe sees the two sizes by turns.
        await page.setViewportSize(page.viewportSize()?.width === PHONE.width ? DESK : PHONE)
        await fitsWidth(page)
        await axe(page)
      }
      for (const address of part)
        await look(address).catch((fault: Error) => faults.push(`${address}: ${fault.message}`))
      expect(faults).toEqual([])
    },
    900_000,
  )
})

test("the first screen of the demo says what to try, and each step leads to its page", async () => {
  const page = await signedIn("zuzhi", "/today")
  await lookAt(page, "demo")
  for (const [step, heading] of [
    ["开一个会", "开一个会"],
    ["查看大会座次", "座次"],
    ["办理临时变动", "临时变动"],
  ]) {
    await page.goto("/today")
    await page.getByRole("status").filter({ hasText: "示例数据" }).getByRole("link", { name: step }).click()
    await page.getByRole("heading", { level: 1, name: heading }).waitFor()
  }
  const phone = await openPage({ viewport: PHONE })
  await phone.goto(`/p/${link}`)
  await lookAt(phone, "zh-phone")
  await seeText(await signedIn("mengang", "/today"), "建议以会务负责人的账号登录")
})

test("the page at a door speaks the language of its tablet, on screens of any width", async () => {
  const door = await doorOf("第一会议室")
  for (const [language, word] of [
    ["zh-CN", "下一场"],
    ["en", "Next"],
  ] as const) {
    const page = await openPage({ viewport: { width: 800, height: 480 } })
    await page.context().addCookies([{ name: "huiwu-locale", value: language, url: product().baseUrl }])
    await page.goto(door)
    expect(await page.locator("html").getAttribute("lang")).toBe(language)
    await page.getByRole("heading", { name: word }).waitFor()
    expect(MISSING.exec((await page.locator("main").textContent()) ?? "")?.[0]).toBeUndefined()
    for (const viewport of [DESK, PHONE]) {
      await page.setViewportSize(viewport)
      await fitsWidth(page)
    }
  }
})

test("no title in the calendar of the demo's session is cut", async () => {
  await expectWholeTitles(await signedIn("zuzhi", "/today", LAPTOP), "calendar")
})

import { mkdirSync } from "node:fs"
import path from "node:path"
import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { MANUAL_PAGES, type ManualPage } from "@/lib/kernel/manual"
import { axe } from "@/tests/support/axe"
import { PHONE, useBrowser } from "@/tests/support/browser"
import { labelsIn, manualSource, showsPicture } from "@/tests/support/manual"
import { product } from "@/tests/support/product"
import { rows, sample } from "../steps/database"
import { pressButton, seeText } from "../steps/look"
import { fitsWidth, signedIn } from "../steps/sign-in"

useBrowser()

const PICTURES = process.env.HUIWU_PICTURES
const helpLink = (page: Page) =>
  page.getByRole("navigation", { name: "主导航" }).getByRole("link", { name: "帮助", exact: true })

/** A standing committee of the sample's twelve highest ranks. */
async function addCommittee(): Promise<string> {
  const [{ bodyId }] = await rows<{ bodyId: string }>(
    `with body as (insert into "Body" (id, name, kind) values (gen_random_uuid(), '云溪县人大常委会', 'standing') returning id),
       keeper as (insert into "BodyKeeper" select body.id, u.id from body, "User" u where "loginName" = 'zuzhi')
     insert into "BodyMember" (id, "bodyId", "personId", rank)
     select gen_random_uuid(), body.id, "personId", rank from body, "Participation" where rank between 1 and 12
     returning "bodyId"`,
  )
  return bodyId
}

test("each pictured screen shows a label of its page, and 帮助 leads to that page", async () => {
  const [bodyId, eventId] = await Promise.all([addCommittee(), sample.eventId()])
  const opening = await sample.meetingId(eventId, "4")
  const page = await signedIn("zuzhi", `/meetings/new?body=${bodyId}`, { viewport: { width: 1440, height: 900 } })
  if (PICTURES) mkdirSync(PICTURES, { recursive: true })
  const seen: ManualPage[] = []
  async function visit(name: ManualPage, address?: string, label = labelsIn(name)[0], help = name): Promise<void> {
    if (address) await page.goto(address)
    expect(labelsIn(name)).toContain(label)
    await page.locator("main").getByText(label).filter({ visible: true }).first().waitFor()
    expect(await helpLink(page).getAttribute("href"), name).toBe(`/help/${help}`)
    seen.push(name)
    if (!PICTURES) return
    // On a busy machine the network is idle before the menu has asked for its numbers.
    await page.getByText("项待办", { exact: true }).first().waitFor({ state: "attached" })
    await page.waitForLoadState("networkidle")
    await page.evaluate(() => window.scrollTo(0, 0))
    await page.screenshot({ path: path.join(PICTURES, `${name}.png`) })
  }

  await seeText(page, "共 12 人")
  await page.getByLabel("会议名称").fill("云溪县人大常委会第八次会议")
  // The day of the sample's clock, so that Today has a meeting to show.
  await page.getByLabel("日期", { exact: true }).fill("2026-12-01")
  await page.getByLabel("开始时间").fill("15:00")
  await page.getByLabel("结束时间").fill("16:30")
  await page.getByRole("radio", { name: /主席团会议室.*空闲/ }).check()
  await visit("small-meeting")
  await pressButton(page, "确定，订会场并排座")
  await seeText(page, "尚未发出")
  await visit("meeting-page")
  await visit("next-meeting", "/meetings")
  await visit("directory", `/directory/bodies/${bodyId}`)
  await visit("rooms", "/rooms?day=2027-01-13")
  await visit("start", "/start")
  await visit("schedule", `/events/${eventId}/schedule?day=2027-01-13`)
  await visit("seats", `/events/${eventId}/seating/${opening}`)
  await visit("printing", `/events/${eventId}/print?meeting=${opening}`)
  await visit("conflicts", `/events/${eventId}/schedule?day=2027-01-13`, "冲突", "schedule")
  await visit("people", `/events/${eventId}/people`, "导入名单")
  await visit("notices", `/events/${eventId}/publish`, "变动事项")
  await visit("tasks", `/events/${eventId}/tasks`)
  await visit("today", "/today")
  expect(seen.toSorted()).toEqual(MANUAL_PAGES.filter((name) => showsPicture(name)).toSorted())

  await helpLink(page).click()
  await page.getByRole("heading", { name: "撤销方法" }).waitFor()
  expect(`# ${await page.locator("h1").innerText()}`).toBe(manualSource("today").split("\n")[0])
  for (const picture of await page.locator("article img").all()) {
    const answer = await page.request.get((await picture.getAttribute("src")) ?? "")
    expect(answer.headers()["content-type"]).toBe("image/png")
  }
  await page.getByRole("link", { name: "手册目录" }).click()
  await page.getByRole("heading", { name: "使用手册" }).waitFor()
  await axe(page)
})

test("in English and on a phone help is in English, links to the Chinese manual, and knows only its own pages", async () => {
  const page = await signedIn("zuzhi", "/help", { viewport: PHONE })
  await page.context().addCookies([{ name: "huiwu-locale", value: "en", url: product().baseUrl }])
  await page.goto("/help/seats")
  await page.getByRole("heading", { name: "Seating and printing" }).waitFor()
  await page.getByRole("link", { name: "Full manual (in Chinese)" }).click()
  await seeText(page, "The manual is in Chinese")
  expect(await page.locator("article").getAttribute("lang")).toBe("zh-CN")
  await fitsWidth(page)
  expect((await page.request.get("/help/README/picture")).status()).toBe(404)
})

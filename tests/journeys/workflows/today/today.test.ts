import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { BEFORE_OPENING } from "@/tests/journeys/steps/check-in"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, seeText } from "@/tests/journeys/steps/look"
import { saveForReview, submitReview } from "@/tests/journeys/steps/read-back"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { useBrowser } from "@/tests/support/browser"

useBrowser({ clock: BEFORE_OPENING })

const menuOf = (page: Page) => page.getByRole("navigation", { name: "主导航" })
const heightOf = (page: Page) => page.evaluate(() => document.documentElement.scrollHeight)

test("the first screen shows the day, and its request for leave is approved as a late change", async () => {
  const eventId = await sample.eventId()
  const deputy = await sample.participationId(eventId, "欧阳志远")
  await rows(
    `insert into "Presence" (id, "participationId", answer, reason, "saidAt", "saidById", "saidByName", decision)
     values (gen_random_uuid(), $1, 'LEAVE', '住院', now(), 'link', '欧阳志远', 'PENDING')`,
    [deputy],
  )
  const page = await signedIn("zuzhi", "/")
  await page.waitForURL(/\/today$/)
  await seeText(page, "事由：住院")
  await menuOf(page)
    .getByRole("link", { name: /^今日\s*\d+/ })
    .waitFor()
  await lookInBoth(page, "today")
  await page.getByRole("link", { name: /^批准 · 欧阳志远请假/ }).click()
  await seeText(page, "保存后即批准该申请。")
  await lookAt(page, "change-request")
  await saveForReview(page)
  await submitReview(page)
  expect(await rows(`select decision from "Presence" where "participationId" = $1`, [deputy])).toEqual([
    { decision: "APPROVED" },
  ])
  await pressButton(page, "撤销本次变动")
  await page.getByRole("dialog").getByRole("button", { name: "确认撤销" }).click()
  await seeText(page, "撤销前的变动")
  await menuOf(page)
    .getByRole("link", { name: /办公室/ })
    .click()
  await page.getByRole("link", { name: /^批准 · 欧阳志远请假/ }).waitFor()

  // Leave that nobody has asked for needs an approver.
  await page.goto(new URL(`/events/${eventId}/change?what=leave&who=${deputy}`, page.url()).href)
  await page.getByLabel("原因").fill("住院")
  await pressButton(page, "保存并核对")
  await page.getByRole("combobox", { name: "批准人" }).and(page.locator(":focus")).waitFor()
  await lookAt(page, "field-error")
})

test("an event has its own menu, with parts as tabs, short pages of settings and a way back", async () => {
  const page = await signedIn("admin", `/events/${await sample.eventId()}`)
  await menuOf(page).getByRole("link", { name: /^现场/ }).click()
  await page.getByRole("main").getByRole("link", { name: "签到" }).click()
  await page.waitForURL(/\/attendance$/)
  await lookAt(page, "menu-event")
  await menuOf(page).getByRole("link", { name: /^通知/ }).click()
  await seeText(page, "变动事项")
  await seeText(page, "后续工作")
  await lookAt(page, "publish")
  expect(await heightOf(page)).toBeLessThan(2000)
  await menuOf(page).getByRole("link", { name: "设置" }).click()
  await page.getByLabel("添加成员").waitFor()
  await lookAt(page, "settings-event")
  await page.getByRole("link", { name: "检查规则" }).click()
  await page.getByRole("button", { name: "保存规则" }).waitFor()
  await lookAt(page, "settings-rules")
  expect(await heightOf(page)).toBeLessThan(2000)
  await menuOf(page)
    .getByRole("link", { name: /办公室/ })
    .click()
  await page.waitForURL(/\/today$/)
  await menuOf(page).getByRole("link", { name: "设置" }).click()
  await page.getByLabel("单位名称").waitFor()
  await lookInBoth(page, "settings-office")
})

import type { Locator, Page } from "playwright-core"
import { beforeAll, expect, test } from "vitest"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, seeText } from "@/tests/journeys/steps/look"
import { pick } from "@/tests/journeys/steps/pick"
import { saveForReview, sendAndCheck } from "@/tests/journeys/steps/read-back"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { useBrowser } from "@/tests/support/browser"
import { countClicks } from "@/tests/support/clicks"
import { runScript, said } from "@/tests/support/crash"
import { textOf } from "@/tests/support/pdf-text"
import { product } from "@/tests/support/product"

useBrowser()
beforeAll(async () => {
  const run = runScript("tests/support/scripts/add-logistics.ts", [], { DATABASE_URL: product().databaseUrl })
  await said(run, /loaded/)
  await run.ended
})

/** Whether somebody has a bed, and a seat on a bus. */
async function holdings(name: string): Promise<boolean[]> {
  const [found] = await rows<{ has: boolean[] }>(
    `select array[exists (select from "Stay" where "participationId" = p.id), exists (select from "BusRider" where "participationId" = p.id)] as has
     from "Participation" p join "Person" q on q.id = p."personId" where q.name = $1 order by p."createdAt" desc`,
    [name],
  )
  return found?.has ?? []
}

/** A choice from a list costs the click that opens it. */
async function choose(field: Locator, option: Parameters<Locator["selectOption"]>[0]): Promise<void> {
  await field.dispatchEvent("pointerdown")
  await field.selectOption(option)
}

/** The text of a PDF. Its reader takes Chinese punctuation that is set close for an overlap, so the rules' tests hold the layout. */
async function paperBehind(page: Page, link: string): Promise<string> {
  const address = await page.getByRole("link", { name: link }).first().getAttribute("href")
  const answer = await page.request.get(address ?? "", { maxRetries: 2 })
  const pages = await textOf(new Uint8Array(await answer.body()))
  return pages
    .flatMap(({ boxes }) => boxes.map(({ text }) => text))
    .join("")
    .replace(/\s/g, "")
}

test("a late name is complete in seven clicks, her absence leaves nothing behind, and the handbook gets its slip", async () => {
  const event = `/events/${await sample.eventId()}`
  const page = await signedIn("zuzhi", `${event}/handbook`)
  await lookInBoth(page, "handbook")
  expect(await paperBehind(page, "拼版装订（A4）")).toMatch(/云溪宾馆/)

  await page.goto(event)
  const clicks = await countClicks(page)
  await page.getByRole("link", { name: "临时变动" }).first().click()
  await pressButton(page, "新增人员")
  await page.getByLabel("姓名", { exact: true }).fill("韩雪梅")
  await choose(page.getByLabel("代表团、工作组"), { index: 3 })
  await choose(page.getByLabel("性别"), "FEMALE")
  await saveForReview(page)
  await seeText(page, /韩雪梅.*云溪宾馆/)
  await lookAt(page, "late-name")
  await sendAndCheck(page, "韩雪梅：新增人员")
  expect(await clicks()).toBeLessThanOrEqual(7)
  expect(await holdings("韩雪梅")).toEqual([true, true])
  await page.goto(`${event}/coverage`)
  await lookAt(page, "coverage-after-change")
  expect(await page.getByRole("link", { name: "韩雪梅" }).count()).toBe(0)

  await page.goto(`${event}/handbook`)
  expect(await paperBehind(page, "印勘误表")).toMatch(/增加韩雪梅/)

  await rows(
    `delete from "Stay" where "participationId" in (select p.id from "Participation" p join "Person" q on q.id = p."personId" where q.name = '韩雪梅')`,
  )
  await rows(`update "Event" set "draftRevision" = "draftRevision" + 1`)
  await page.goto(`${event}/coverage`)
  await page.getByRole("link", { name: "韩雪梅" }).press("Enter")
  await seeText(page, /云溪宾馆 ?\d{3}/)
  await lookInBoth(page, "coverage")
  await page.getByRole("button", { name: "落实此项" }).press("Enter")
  await seeText(page, "此人没有缺项")

  await page.goto(`${event}/change`)
  await pick(page.getByRole("combobox", { name: "人员" }), "韩雪梅")
  await page.getByLabel("原因").fill("因病住院")
  await pick(page.getByRole("combobox", { name: "批准人" }), "李秋实", "李秋实")
  await sendAndCheck(page, "韩雪梅：请假")
  expect(await holdings("韩雪梅")).toEqual([false, false])
  await page.goto(`${event}/coverage`)
  expect(await page.locator("main").innerText()).not.toContain("韩雪梅")
})

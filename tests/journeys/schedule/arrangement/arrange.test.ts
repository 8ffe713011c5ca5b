import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { rows, sample } from "@/tests/journeys/steps/database"
import { clickUnderMore } from "@/tests/journeys/steps/more"
import { fitsWidth, signedIn } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { PHONE, useBrowser } from "@/tests/support/browser"

useBrowser()

type Spot = { code: string; room: string | null; from: string | null }

/** Where the event's meetings are. */
const spots = async (eventId: string): Promise<Spot[]> =>
  rows<Spot>(
    `select m.code, r.name as room, m."startsAt"::text as "from" from "Meeting" m left join "Room" r on r.id = m."roomId"
     where m."eventId" = $1 order by m.position, m.id`,
    [eventId],
  )

/** Meetings whose set-up, time or clear-away lies in the hall on the morning of 12 January, Shanghai time. */
const inTheHall = async (eventId: string): Promise<string[]> =>
  (
    await rows<{ code: string }>(
      `select m.code from "Meeting" m join "Room" r on r.id = m."roomId" where m."eventId" = $1 and r.name = '大礼堂'
       and m."cancelledAt" is null and m."startsAt" - r."setUpMinutes" * interval '1 minute' < '2027-01-12T12:00+08:00'
       and m."endsAt" + r."clearAwayMinutes" * interval '1 minute' > '2027-01-12T08:00+08:00'`,
      [eventId],
    )
  ).map((row) => row.code)

const closures = async (): Promise<number> =>
  (await rows(`select id from "Occupancy" where cause = 'CLOSURE' and title = '会场停用'`)).length

const accepting = (page: Page) => page.getByRole("heading", { name: "采用前核对" })
const ticks = (page: Page) => page.getByRole("checkbox", { name: /^采用“/ })

/** The hall is lost for a morning: said by keyboard alone, on the page that the schedule leads to. */
async function loseTheHall(page: Page, { close }: { close: boolean }): Promise<void> {
  await page.getByRole("radio", { name: /^仅调整有冲突的会议/ }).focus()
  await page.getByRole("radio", { name: /^会场停用/ }).focus()
  await page.keyboard.press("Space")
  await page.getByLabel("会场", { exact: true }).selectOption({ label: "大礼堂" })
  await page.getByLabel("日期").selectOption("2027-01-12")
  await page.getByText("影响 2 场会议：预备会议、主席团第一次会议").waitFor()
  await page.getByLabel(/采用方案时登记该会场停用/).setChecked(close)
  await page.getByRole("button", { name: /^(开始|重新)安排$/ }).focus()
  await page.keyboard.press("Enter")
  await accepting(page).waitFor()
}

test("the hall is lost for a morning: proposed, a part accepted and taken back, all accepted and taken back", async () => {
  const eventId = await sample.eventId()
  const before = await spots(eventId)
  expect(await inTheHall(eventId)).toEqual(["2", "2.1"])
  const page = await signedIn("zuzhi", `/events/${eventId}/schedule`)
  await clickUnderMore(page, "自动安排…")
  await page.getByRole("heading", { name: "自动安排", level: 1 }).waitFor()
  await axe(page)

  await loseTheHall(page, { close: false })
  // Only what was in the hall moves, keeps its room and its distance, and says why.
  await page.getByText("会议均已安排，调整 2 场会议").waitFor()
  const all = await ticks(page).count()
  const lost = "人民会堂·大礼堂 1月12日 周二 08:00–12:00 停用"
  for (const [title, times] of [
    ["预备会议", "12:45–13:25"],
    ["主席团第一次会议", "13:25–13:55"],
  ] as const) {
    const row = await page.getByRole("row", { name: new RegExp(`采用“${title}”`) }).textContent()
    expect(row).toContain(times)
    expect(row).toContain(lost)
  }
  await page.getByText(`“预备会议”、“主席团第一次会议”：${lost}`).waitFor()
  await axe(page)
  await page.getByRole("button", { name: "前后对照" }).click()
  await page.getByRole("figure", { name: /调整后/ }).waitFor()
  await axe(page)
  await page.getByRole("button", { name: "清单" }).click()
  // Nothing is written by looking.
  expect(await spots(eventId)).toEqual(before)

  await ticks(page).first().focus()
  await page.keyboard.press("Space")
  await page.getByRole("button", { name: `采用所选 ${all - 1} 场` }).click()
  await page.getByText(`已采用，调整 ${all - 1} 场会议`).waitFor()
  const after = await spots(eventId)
  expect(after.filter((spot, index) => JSON.stringify(spot) !== JSON.stringify(before[index]))).toHaveLength(all - 1)
  await page.getByRole("button", { name: "撤销本次安排" }).click()
  await page.getByText(`已撤销，${all - 1} 场会议恢复原安排`).waitFor()
  expect(await spots(eventId)).toEqual(before)

  await loseTheHall(page, { close: true })
  await page.getByRole("button", { name: /^全部采用/ }).click()
  await page.getByText("已采用，调整 2 场会议，已登记会场停用").waitFor()
  expect(await inTheHall(eventId)).toEqual([])
  expect(await closures()).toBe(1)
  await page.goto(`/events/${eventId}/schedule/arrange`)
  await page.getByRole("button", { name: "撤销本次安排" }).click()
  await page.getByText(/已撤销/).waitFor()
  // The hall is open again, too.
  expect(await closures()).toBe(0)
  expect(await spots(eventId)).toEqual(before)
})

test("the conflicts of a schedule that was just read are mended with as few changes as possible", async () => {
  const eventId = await sample.eventId()
  const before = await spots(eventId)
  const page = await signedIn("zuzhi", `/events/${eventId}/schedule/arrange`)
  await page.getByRole("button", { name: "开始安排" }).click()
  await page.getByText("调整 4 场会议，可消除全部须解决的冲突").waitFor()
  await page.getByRole("button", { name: /^全部采用/ }).click()
  await page.getByText("已采用，调整 4 场会议").waitFor()
  await page.goto(`/events/${eventId}/schedule`)
  await page.getByText("无冲突").first().waitFor()
  await page.goto(`/events/${eventId}/schedule/arrange`)
  await page.getByRole("button", { name: "撤销本次安排" }).click()
  await page.getByText(/已撤销/).waitFor()
  expect(await spots(eventId)).toEqual(before)
})

test("on a phone and in English; a search that is stopped keeps what it has", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/schedule/arrange?what=all`)
  await page.getByRole("button", { name: "语言: English" }).click()
  await page.getByRole("button", { name: "Language: 中文" }).waitFor()
  await page.setViewportSize(PHONE)
  await fitsWidth(page)
  await page.getByRole("button", { name: "Start", exact: true }).click()
  await page.getByRole("button", { name: "Stop and use the current proposal" }).click()
  await page
    .getByText(/^[\d.]+ s, .* steps$/)
    .first()
    .waitFor()
  await fitsWidth(page)
  await axe(page)
  await page.getByRole("button", { name: "Arrange again" }).waitFor()
})

test("whoever may not change the schedule finds neither the way nor the page", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("shenhe", `/events/${eventId}/schedule`)
  expect(await page.getByRole("link", { name: "自动安排…", includeHidden: true }).count()).toBe(0)
  const answer = await page.request.get(`/events/${eventId}/schedule/arrange`)
  expect(answer.status()).toBe(404)
})

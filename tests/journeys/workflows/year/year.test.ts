import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { useBrowser } from "@/tests/support/browser"

useBrowser()

/** The journeys' server lives in December 2026. */
const NEXT = 2027
const follow = (page: Page, name: string | RegExp) =>
  page.locator("main").getByRole("link", { name }).first().press("Enter")

/** A standing committee of five deputies, which the organiser keeps and which has a usual room. */
const makeCommittee = () =>
  rows(
    `with body as (insert into "Body" (id, name, kind, settings)
       select 'committee', '县人大常委会', 'standing', jsonb_build_object('roomId', id) from "Room" order by name limit 1),
     keeper as (insert into "BodyKeeper" select 'committee', id from "User" where "loginName" = 'zuzhi')
     insert into "BodyMember" (id, "bodyId", "personId")
       select id, 'committee', "personId" from "Participation" where category = 'DEPUTY' order by "listNumber" limit 5`,
  )

test("next year's plan is proposed, and a line becomes a meeting", async () => {
  await makeCommittee()
  const page = await signedIn("zuzhi", "/year")
  await follow(page, `${NEXT}年 →`)
  await seeText(page, `${NEXT}年度工作要点`)
  await follow(page, "生成计划建议")
  await page.getByLabel("政府债务").press("Space")
  await lookAt(page, "year-proposal")
  await pressButton(page, "列入计划")
  await seeText(page, "全年一览")
  expect(await page.locator("main").getByText("政府债务").count()).toBe(0)

  await pressButton(page, "添加事项")
  await sendDialog(page, { title: "加强民生领域监督", unit: "教科文卫工委" })
  await page.getByRole("button", { name: "修改 · 加强民生领域监督" }).waitFor()
  await pressButton(page, "添加事项")
  await sendDialog(
    page,
    { title: "代表座谈会", kind: "meeting", span: "day", day: `${NEXT + 1}-10-01` },
    `⚠ 日期须在 ${NEXT} 年内`,
  )
  await lookAt(page, "year-line")
  await sendDialog(page, { day: `${NEXT}-10-01` })
  await seeText(page, "国庆节假期")
  await pressButton(page, "转为督办 · 加强民生领域监督")
  await seeText(page, "查看督办事项")
  await lookInBoth(page, "year")
  expect(await readPaper(page, "打印全年一览", "year-sheet")).toMatch(/^(?=.*加强民生领域监督).*审查和批准上年度决算/)

  await follow(page, /^8月$/)
  await seeText(page, `${NEXT}年8月工作安排`)
  await lookInBoth(page, "year-month")
  expect(await readPaper(page, "打印清单", "year-list")).toContain("监督法第十九条")
  await page.getByRole("button", { name: "建立会议 · 县人大常委会会议" }).press("Enter")
  await page.getByRole("heading", { name: "县人大常委会第四次会议" }).waitFor()
  await page.goto(`/year?span=month&day=${NEXT}-08-01`)
  await seeText(page, "县人大常委会第四次会议")
  expect(await page.getByText("已安排").count()).toBe(4)
})

test("a session leaves a lesson, and is archived with one press", async () => {
  const [{ id: eventId }] = await rows<{ id: string }>(`select id from "Event" where kind = 'event'`)
  await rows(
    `insert into "Incident" (id, "eventId", title, place, "reportMinutes") values ('power-cut', $1, '停电', '大礼堂', 10)`,
    [eventId],
  )
  const page = await signedIn("zuzhi", `/events/${eventId}/archive`)
  await follow(page, /去办理 · .*经验教训尚未取舍/)
  await page.getByRole("button", { name: "保留 · 检查防范措施：停电", exact: true }).press("Enter")
  await seeText(page, "1 条待转入下次会议")
  await lookInBoth(page, "lessons")

  await page.goto(`/events/${eventId}/archive`)
  await page.getByRole("button", { name: "整理归档" }).press("Enter")
  await page.getByRole("progressbar").waitFor()
  await lookAt(page, "archive-progress")
  await page.reload()
  await page.getByRole("heading", { name: "归档文件目录" }).waitFor({ timeout: 120_000 })
  await lookInBoth(page, "archive")
  expect(await rows(`select title from "ArchiveItem" where form <> 'archival'`)).toEqual([])
  expect(await readPaper(page, "打印目录", "archive-catalogue")).toMatch(/Y-0001.*名单.*D30-0001.*经验教训/)
  const zip = await page.request.get(
    (await page.getByRole("link", { name: "下载全部档案" }).getAttribute("href")) ?? "",
  )
  expect(zip.headers()["content-type"]).toBe("application/zip")

  await follow(page, "会议档案")
  await pressButton(page, "档号和保管期限")
  await sendDialog(page, { fonds: "0012" })
  await seeText(page, /已整理 \d+ 件/)
  await lookAt(page, "archives")
  await page.goto(`/events/${eventId}/archive`)
  await seeText(page, /0012-WS·\d{4}-Y-0001/)
})

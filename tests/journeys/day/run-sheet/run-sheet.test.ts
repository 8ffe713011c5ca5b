import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, openTab, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { phoneOf, staffId } from "@/tests/journeys/steps/staff"
import { expectPageConsole, useBrowser } from "@/tests/support/browser"
import { serveToo } from "@/tests/support/product"

useBrowser({ clock: "2027-01-13T00:30:00Z" })

const onStep = (page: Page, name: string) => page.getByRole("heading", { level: 2, name }).waitFor()
const OFFLINE = /ERR_INTERNET_DISCONNECTED|ERR_CONNECTION|ERR_EMPTY_RESPONSE|ERR_INCOMPLETE|ERR_SOCKET/

/** By keyboard, as soon as the button takes it. */
async function next(page: Page, step: string): Promise<void> {
  await page.locator("button[aria-disabled=false]").press("Space")
  await onStep(page, step)
}

async function drafted(code: string) {
  const eventId = await sample.eventId()
  const meetingId = await sample.meetingId(eventId, code)
  const page = await signedIn("zuzhi", `/events/${eventId}/run-sheets/${meetingId}`)
  await pressButton(page, "生成流程单")
  await sendDialog(page)
  return { page, eventId, live: `/live/${eventId}/${meetingId}` }
}

async function fillIn(page: Page, helper: string): Promise<void> {
  const backup = await staffId("蒋毅")
  const posts = await Promise.all(["陆翔", "郭勇", "贾蓉"].map(staffId))
  const [speaker] = await rows<{ id: string }>(`select id from "Participation" where rank = 2`)
  const edits: [string, Record<string, string>][] = [
    ["清点人数", { "step.cues.0.personId": backup }],
    ["奏唱国歌", { "step.cues.0.personId": posts[1] ?? "" }],
    ["听取政府工作报告", { "step.whoId": speaker?.id ?? "" }],
    ["宣读草案", { "step.whoId": helper }],
    ["散会后的安排", { "waiting.0.title": "南坪代表团班车", "waiting.0.personId": helper }],
    ["颁奖名单", { lines: "东山镇代表团，先进集体，陆翔\n西河镇代表团，先进集体，郭勇" }],
    [
      "现场岗位",
      Object.fromEntries(
        posts.flatMap((id, at) => [
          [`crew.${at}.personId`, id],
          [`crew.${at}.backupId`, backup],
        ]),
      ),
    ],
  ]
  for (const [part, fields] of edits) {
    await page.reload()
    await pressButton(page, `修改 · ${part}`)
    if (part === "清点人数") await lookAt(page, "step-form")
    await sendDialog(page, fields)
  }
}

test("the opening is written, printed and called to its end, through an overrun and a lost network", async () => {
  const { page, eventId, live } = await drafted("4")
  const helper = await staffId("苏波")
  await seeText(page, "缺少人员或手中材料的环节")
  await fillIn(page, helper)
  expect(await readPaper(page, "主持词", "script")).toMatch(
    /第十九届人民代表大会第二次会议开幕.*有三项议程.*请主席团常务主席徐兰毅作政府工作报告.*第二次全体会议定于1月14日上午8时30分/,
  )
  expect(await readPaper(page, "流程单", "run-sheet")).toContain("08:37听取政府工作报告80")
  expect(await readPaper(page, "领奖顺序和证书", "awards")).toMatch(/荣誉证书东山镇.*荣誉证书西河镇/)
  await lookInBoth(page, "sheet")
  expect(await page.getByText("检查发现的问题").count()).toBe(0)

  const { phone } = await phoneOf(eventId, helper)
  await phone.locator(".link-tabs").waitFor()
  await lookAt(phone, "worker-phone")
  await openTab(phone, "我的")
  for (const name of ["会议进程、值班和应急", "第一次全体会议"]) await phone.getByRole("link", { name }).click()
  await page.goto(live)
  await next(page, "清点人数")
  await onStep(phone, "清点人数")
  expectPageConsole(OFFLINE)
  await page.context().setOffline(true)
  for (const step of ["宣布开幕", "奏唱国歌"]) await next(page, step)
  await seeText(page, "2 次操作待同步")
  await page.goto("about:blank")
  await page.context().setOffline(false)
  await page.goto(live)
  await onStep(phone, "奏唱国歌")
  for (const step of ["宣布议程", "听取政府工作报告"]) await next(page, step)

  await pressButton(page, "调整后续")
  await page.getByLabel("听取政府工作报告").fill("105")
  await sendDialog(page)
  await seeText(phone, /散会推迟到/)
  await pressButton(page, "通知相关负责人")
  await seeText(page, /待通知.*苏波/)
  await seeText(phone, "已通报")
  await seeText(phone, "我的提示")
  await lookAt(phone, "live-phone")
  await lookInBoth(page, "live")
  for (const step of ["审查计划草案", "宣读草案", "表决大会选举办法", "宣布散会"]) await next(page, step)
  await pressButton(page, "登记散会")
  await seeText(page, "尚无人签到")
  await lookAt(page, "closing-live")
  await sendDialog(page)
  await onStep(phone, "会议已结束")
  await pressButton(page, "重新开启")
  await sendDialog(page, { reason: "补充一项表决" })
  await onStep(phone, "宣布散会")
  await seeText(phone, "已重新开启")
  await lookAt(page, "reopened")
})

test("the server is killed in the middle of a meeting: another knows the step", async () => {
  const { page, live } = await drafted("7")
  const { child, baseUrl } = await serveToo()
  expectPageConsole(OFFLINE)
  try {
    await page.goto(baseUrl + live)
    for (const step of ["清点人数", "宣布开会"]) await next(page, step)
    await expect
      .poll(() => rows(`select from "RunMark" where "meetingId" = $1`, [live.slice(-36)]), { timeout: 30_000 })
      .toHaveLength(2)
  } finally {
    child.kill("SIGKILL")
  }
  await seeText(page, "连接中断")
  await page.goto(live)
  await onStep(page, "宣布开会")
})

test("a deputy returns from leave on the second day", async () => {
  const eventId = await sample.eventId()
  await rows(
    `insert into "Presence" (id, "participationId", answer, reason, decision, "saidAt", "beginsAt", "saidById", "saidByName")
    select 'ill', id, 'LEAVE', '发烧', 'APPROVED', '2027-01-12T06:00Z', '2027-01-12T06:00Z', '', '' from "Participation" p
    where "eventId" = $1 and category = 'DEPUTY'
      and not exists (select from "Presence" where "participationId" = p.id and (answer <> 'ATTEND' or coalesce("meetingId", "noticeId") is null))
    order by id desc limit 1`,
    [eventId],
  )
  const page = await signedIn("zuzhi", `/events/${eventId}/notices`)
  await seeText(page, "请假和名单变动")
  await lookInBoth(page, "leave-periods")
  await page
    .getByRole("listitem")
    .filter({ hasText: /请假：.*14:00至活动结束/ })
    .getByRole("button", { name: /^销假/ })
    .click()
  await lookAt(page, "leave-return")
  await sendDialog(page)
  await expect.poll(() => rows(`select from "Presence" where id = 'ill' and "returnedAt" is not null`)).toHaveLength(1)
})

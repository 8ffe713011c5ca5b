import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { enterAttendance } from "@/lib/day/attendance/store/enter"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { closeDb } from "@/lib/platform/db"
import { sampleOpening } from "@/tests/journeys/steps/check-in"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { PHONE, refuseNextQuestion, useBrowser } from "@/tests/support/browser"
import { product } from "@/tests/support/product"

/** Ten minutes before the sample's last plenary. */
const NOW = "2027-01-15T00:50:00Z"
useBrowser({ clock: NOW })

const POST = "县人大常委会副主任"
const ROSTRUM = 20

/** Checks in all deputies who have not asked for leave, and says how many they are. */
async function everybodyArrives(eventId: string, meetingId: string): Promise<number> {
  const deputies = await rows<{ id: string }>(`select id from "Participation" p where category = 'DEPUTY'
    and not exists (select from "Presence" where "participationId" = p.id and answer <> 'ATTEND')`)
  const participationIds = deputies.map(({ id }) => id)
  process.env.DATABASE_URL = product().databaseUrl
  const input = {
    eventId,
    meetingId,
    participationIds,
    kind: "IN",
    way: "paper",
    time: "08:45",
    reason: "签到表",
  } as const
  expect(await enterAttendance(THE_PROGRAM, input, new Date(NOW)).finally(closeDb)).toMatchObject({ ok: true })
  return deputies.length
}

async function setUp(office: Page, names: readonly string[]): Promise<void> {
  await pressButton(office, "新建选举")
  const form = office.getByRole("dialog")
  await form.getByLabel("职务名称").fill(POST)
  await form.getByLabel("差额规定").selectOption("vice")
  await form.getByLabel("应选名额").fill("2")
  await form.getByLabel("差额数").fill("1")
  const candidates = form.getByRole("combobox", { name: "候选人", exact: true })
  await candidates.fill("王伟")
  await candidates.press("Enter")
  expect(await form.getByRole("button", { name: /^移除王伟/ }).count()).toBe(0)
  await lookAt(office, "election-namesakes")
  await form.getByRole("option", { name: /^王伟（东山/ }).click()
  await candidates.fill([...names, "闫芳"].join("、"))
  await candidates.press("Enter")
  await pressButton(office, "改为预选")
  await form.getByRole("combobox", { name: "计票人" }).pressSequentially("苏波\n")
  for (const [at, box] of (await form.locator('[name^="setup.boxOfBlock"]').all()).entries())
    await box.fill(at === 0 ? "1" : "2")
  await lookAt(office, "election-form")
  await sendDialog(office, { title: "大会选举" })
  await seeText(office, "不是在任代表：闫芳")
  await lookAt(office, "election-problems")
  expect(await readPaper(office, "票样", "sample")).toContain("票样")
  await pressButton(office, /^修改$/)
  await pressButton(office, "移除闫芳")
  await sendDialog(office)
}

/** The fields of a count sheet. The ballots returned are filled in already. Two abstain on each candidate. */
function sheetOf(returned: number, votes: readonly number[]): Record<string, number> {
  const marks = votes.flatMap((yes, place) =>
    Object.entries({ for: yes, against: returned - yes - 2, abstain: 2 }).map(([mark, value]) => [
      `posts.0.candidates.${place}.${mark}`,
      value,
    ]),
  )
  return { "posts.0.valid": returned, "posts.0.void": 0, ...Object.fromEntries(marks) }
}

async function issueAndCollect(office: Page, present: number): Promise<void> {
  await pressButton(office, "大会已通过名单")
  await pressButton(office, "登记发出选票")
  await sendDialog(office, { received: 240, issued: present })
  await pressButton(office, "登记收回选票")
  await sendDialog(office, { "returned.0": ROSTRUM, "returned.1": present - ROSTRUM })
  await seeText(office, "收回的选票等于发出的选票")
}

/** Both type both boxes. Each candidate has 5 of these votes from the rostrum. */
async function countAndConfirm(office: Page, checker: Page, present: number, votes: readonly number[]): Promise<void> {
  const sheets = [
    sheetOf(
      ROSTRUM,
      votes.map(() => 5),
    ),
    sheetOf(
      present - ROSTRUM,
      votes.map((all) => all - 5),
    ),
  ]
  await checker.reload()
  for (const typist of [checker, office])
    for (const [at, sheet] of sheets.entries()) {
      await pressButton(typist, `录入计票单 · ${at + 1}号票箱`)
      await sendDialog(typist, sheet)
    }
  await pressButton(office, "确认选举结果")
  await sendDialog(office)
  await office.getByRole("button", { name: "确认选举结果" }).waitFor({ state: "detached" })
}

async function nextRound(office: Page, title: string): Promise<void> {
  await pressButton(office, "准备下一轮投票")
  await sendDialog(office)
  await office.getByRole("heading", { name: title }).waitFor()
}

/** Every way out of a half-typed sheet asks first. */
async function keepsTypedFigures(page: Page): Promise<void> {
  await page.getByRole("link", { name: "表决", exact: true }).click()
  await seeText(page, "本场会议尚无表决记录")
  await page.getByRole("link", { name: "选举", exact: true }).click()
  await pressButton(page, "录入计票单 · 1号票箱")
  await sendDialog(page, { ...sheetOf(ROSTRUM, [5, 5, 5, 5]), returned: 22 }, "开箱清点收回 20 张")
  await lookAt(page, "count-sheet")
  const address = page.url()
  const ways = [
    ["confirm", () => page.keyboard.press("Escape")],
    ["confirm", () => pressButton(page, "关闭")],
    ["confirm", () => page.mouse.click(2, 2)],
    ["confirm", () => page.evaluate(() => history.back())],
    ["beforeunload", () => page.evaluate(() => void setTimeout(() => location.reload()))],
  ] as const
  for (const [kind, leave] of ways) {
    const [asked] = await Promise.all([refuseNextQuestion(page), leave()])
    expect([asked, await page.locator("[name=returned]").inputValue()]).toEqual([kind, "22"])
  }
  expect(page.url()).toBe(address)
  await page.keyboard.press("Escape")
  await page.getByRole("dialog").waitFor({ state: "detached" })
}

async function writeScript(office: Page): Promise<void> {
  await pressButton(office, "生成流程单")
  await sendDialog(office)
  await seeText(office, "待补：该会议尚无议程")
  await lookAt(office, "script-gaps")
  expect(await readPaper(office, "主持词", "script-draft")).toMatch(/草稿.*待补：该会议尚无议程/)
  await pressButton(office, "填写议程")
  const form = office.getByRole("dialog")
  for (const [at, title] of [`选举${POST}`, "表决关于政府工作报告的决议"].entries()) {
    await form.getByRole("button", { name: "添加" }).click()
    await form.getByLabel(new RegExp(`^${at + 1}\\. `)).fill(title)
  }
  await pressButton(office, "保存")
  await form.waitFor({ state: "detached" })
  await pressButton(office, "按现状更新")
  await office.getByRole("link", { name: "打开选举" }).click()
}

test("an election with a preliminary vote, a tie and a run-off, with its papers and its script", async () => {
  const { eventId, base } = await sampleOpening()
  const meetingId = await sample.meetingId(eventId, "11")
  const present = await everybodyArrives(eventId, meetingId)
  const script = `/events/${eventId}/run-sheets/${meetingId}`
  const elections = `${base}/${meetingId}/elections`
  const office = await signedIn("zuzhi", script)
  await writeScript(office)
  await setUp(office, ["贺天波", "汤家洁", "丁雨伟"])

  await issueAndCollect(office, present)
  const checker = await signedIn("shenhe", elections, { viewport: PHONE })
  await keepsTypedFigures(checker)
  await countAndConfirm(office, checker, present, [150, 130, 120, 40])
  expect(await readPaper(office, "宣布词", "preliminary-announcement")).toMatch(
    /丁雨伟、王伟（东山）、汤家洁为县人大常委会副主任的正式候选人/,
  )

  await nextRound(office, `${POST}正式选举`)
  await issueAndCollect(office, present)
  await lookAt(office, "election-counting")
  const paper = (name: string, file: string) => readPaper(office, name, `election-${file}`)
  expect(await paper("候选人和监票人名单", "1-lists")).toMatch(/候选人名单.*总监票人、监票人名单/)
  const ballot = await paper("选票", "2-ballot")
  expect(ballot).toMatch(/应选2名，候选人3名，差额.*盖章处/)
  expect(ballot).not.toMatch(/票样|第1页/)
  expect(await paper("投票路线", "3-route")).toContain("2号票箱")
  expect(await paper("清点人数报告单", "4-heads")).toContain(`应到233人，实到${present}人`)
  expect(await paper("分发选票报告单", "5-issue")).toContain(`剩余${240 - present}张`)
  expect(await paper("收回选票报告单", "6-returned")).toMatch(/本次投票有效.*总监票人/)
  expect(await paper("计票单", "7-sheets")).toContain("2号票箱计票单")
  await countAndConfirm(office, checker, present, [200, 118, 118])
  expect(await paper("计票结果报告单", "8-result")).toContain("得票相等")
  expect(await paper("总监票人报告词", "9-report")).toContain(`赞成200票，反对${present - 204}票，弃权4票`)
  expect(await paper("主持人宣布词", "10-announcement")).toContain(`丁雨伟当选为${POST}`)
  expect(await paper("全套文件", "all")).toMatch(/候选人名单.*盖章处.*收回选票报告单.*报告完毕.*现在宣布/)

  await nextRound(office, `${POST}再次投票`)
  await issueAndCollect(office, present)
  expect(await readPaper(office, "选票", "run-off-ballot")).toContain("不另选他人")
  await countAndConfirm(office, checker, present, [90, 100])
  expect(await readPaper(office, "宣布词", "run-off-announcement")).toContain(`王伟（东山）90票。汤家洁当选为${POST}`)
  await seeText(office, `汤家洁当选为${POST}`)
  await lookInBoth(office, "election")

  await office.goto(`${base}/${meetingId}/votes`)
  await pressButton(office, "登记表决结果")
  await sendDialog(office, { title: "关于政府工作报告的决议（草案）", yes: present - 3, no: 2, abstain: 1 })
  await office.goto(script)
  await lookInBoth(office, "election-script")
  const said = await readPaper(office, "主持词", "election-script")
  expect(said).toMatch(
    /担任总监票人.*正式候选人.*得票相等.*汤家洁当选.*请丁雨伟、汤家洁到宣誓台前.*请丁雨伟领誓.*我宣誓：忠于.*反对2票，弃权1票。通过。.*闭幕/,
  )
  expect(said).not.toMatch(/待补|【/)

  await (await signedIn("jingban", elections)).getByText("请会务负责人在活动设置").waitFor()
}, 600_000)

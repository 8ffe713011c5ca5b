import { execFile } from "node:child_process"
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import type { Page } from "playwright-core"
import { expect, onTestFinished, test, vi } from "vitest"
import { OPERATOR } from "@/lib/cli/account"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import { clock } from "@/lib/platform/clock"
import { closeDb } from "@/lib/platform/db"
import { finishNoticeTasks } from "@/lib/session/tasks/store/auto-finish"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { clickUnderMore, openMoreFields, underMore } from "@/tests/journeys/steps/more"
import { fillField } from "@/tests/journeys/steps/pick"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { phoneOf, staffId } from "@/tests/journeys/steps/staff"
import { useBrowser } from "@/tests/support/browser"
import { noticeOf } from "@/tests/support/holiday-notices"
import { product } from "@/tests/support/product"

const EVE = "2027-01-12T01:02:00Z"
useBrowser({ clock: EVE })
const HEADS = ["陆翔", "苏波", "田思旭", "郭勇", "贾蓉"]

async function applyWithOwners(page: Page, base: string): Promise<void> {
  await page.goto(`${base}/tasks/templates`)
  for (const at of WORK_AREAS.keys()) {
    await fillField(page.locator(`[name="leads.${at}.ownerId"]`), await staffId(HEADS[at % HEADS.length]))
    await fillField(page.locator(`[name="leads.${at}.backupId"]`), await staffId("蒋毅"))
  }
  await pressButton(page, "保存分工")
  await seeText(page, "分工已保存")
  await pressButton(page, "生成任务")
  await page.getByLabel("生成全部任务").check()
  await page.getByRole("dialog").locator("[type=submit]").click()
  await seeText(page, /已生成 \d{3} 项任务/)
  await page.reload()
  await lookInBoth(page, "templates")
}

test("tasks come from a template and from a line, are handed over, printed and accepted on a phone", async () => {
  const eventId = await sample.eventId()
  const base = `/events/${eventId}`
  const page = await signedIn("zuzhi")
  await applyWithOwners(page, base)
  await page.goto(`${base}/tasks`)
  await page.getByLabel("一句话添加任务").pressSequentially("每周五下午3点前 苏波 报简报")
  await seeText(page, "未能确定时间：每周五下午3点前")
  await lookAt(page, "task-line-unread")
  await pressButton(page, "不作为期限")
  await page.getByText("未能确定时间").waitFor({ state: "detached" })
  await page.getByLabel("一句话添加任务").clear()
  await page.getByLabel("一句话添加任务").pressSequentially("今天下午3点前 苏波 擦净备用桌牌 @第一次全体会议")
  await lookAt(page, "task-line")
  await page.keyboard.press("Enter")
  const added = () => rows(`select "ownerId", "dueAt" from "Task" where title = '擦净备用桌牌'`)
  await expect
    .poll(added, { timeout: 30_000 })
    .toEqual([{ ownerId: await staffId("苏波"), dueAt: new Date("2027-01-12T07:00:00Z") }])
  await clickUnderMore(page, "移交任务")
  await page.getByRole("dialog").locator("form").waitFor()
  await lookAt(page, "hand-over")
  const toId = await staffId("崔雨英")
  await sendDialog(page, { fromId: await staffId("苏波"), toId, reason: "生病住院" })
  expect(await added()).toMatchObject([{ ownerId: toId }])
  await underMore(page, "分派表")
  for (const [at, paper] of ["会务工作任务分解表", "分派表", "随身任务本"].entries())
    expect(await readPaper(page, paper, `tasks-${at}`)).toContain("擦净备用桌牌")
  for (const view of ["table", "board", "calendar", "load", "path"]) {
    await page.goto(`${base}/tasks?view=${view}`)
    await lookInBoth(page, `tasks-${view}`)
  }
  const { phone, path } = await phoneOf(eventId, toId)
  await phone.goto(`${path}/tasks`)
  await lookAt(phone, "own-tasks")
  await pressButton(phone, "全部收到")
  await expect
    .poll(() => rows(`select from "Task" where "ownerId" = $1 and status = 'OPEN'`, [toId]), { timeout: 30_000 })
    .toEqual([])
  expect(await (await phone.request.get(`${path}/tasks.ics`)).text()).toContain("擦净备用桌牌")
}, 300_000)

test("a wrong banner is mended from the board, and a gate is signed with a reason", async () => {
  const eventId = await sample.eventId()
  const meetingId = await sample.meetingId(eventId, "4")
  const page = await signedIn("zuzhi")
  await page.goto(`/events/${eventId}/readiness/wordings`)
  await pressButton(page, "添加文稿")
  await sendDialog(page, { meetingId, kind: "banner", text: "云溪县第十九届人民代表大会第三次会议" })
  await seeText(page, "发现 1 处不一致")
  await seeText(page, "已比对：届次 1 处")
  await seeText(page, "未比对：日期、时间、地点")
  await lookInBoth(page, "wordings")
  await page.goto(`/events/${eventId}/readiness?row=${meetingId}&area=venue`)
  await lookInBoth(page, "readiness")
  await pressButton(page, "采用更正")
  await page.getByRole("button", { name: "采用更正" }).waitFor({ state: "detached" })
  expect(await rows(`select text from "Wording"`)).toEqual([{ text: "云溪县第十九届人民代表大会第二次会议" }])
  await page.getByText("起方可关闭").first().waitFor()
  // It is the eve: the gate of two hours before cannot be closed yet.
  expect(await page.getByRole("button", { name: "签字关闭" }).count()).toBe(1)
  await pressButton(page, "签字关闭")
  await page.getByRole("dialog").locator("form").waitFor()
  await lookAt(page, "gate")
  await sendDialog(page, { reason: "桌牌今晚印制" })
  await seeText(page, "桌牌今晚印制")
  expect(await readPaper(page, "印制检查表", "readiness")).toContain("桌牌今晚印制")
})

test("the same slip in nine agendas is one card that opens them all, each with its meeting and its mend", async () => {
  const eventId = await sample.eventId()
  await rows(
    `insert into "AgendaItem" (id, "meetingId", position, title) select gen_random_uuid(), id, 99, '1月13日（星期五）的安排'
    from "Meeting" where "eventId" = $1 and kind = 'DELEGATION' and "startsAt" = '2027-01-12T07:00Z'`,
    [eventId],
  )
  await rows(`update "Event" set "draftRevision" = "draftRevision" + 1 where id = $1`, [eventId])
  const page = await signedIn("zuzhi")
  const cards = page.locator("#details").getByRole("listitem").filter({ hasText: "星期五" })
  await page.goto(`/events/${eventId}/readiness`)
  await page.getByRole("link", { name: /^主持词 未就绪 9/ }).click()
  await cards.getByRole("link", { name: "同类另有 8 项" }).waitFor()
  expect(await cards.count()).toBe(1)
  await lookInBoth(page, "readiness-cause")
  expect(await readPaper(page, "印制检查表", "readiness-cause")).toContain("（同类另有8项）")
  await cards.getByRole("link", { name: "同类另有 8 项" }).click()
  await expect.poll(() => cards.count(), { timeout: 30_000 }).toBe(9)
  await cards.getByRole("button", { name: "采用更正" }).first().click()
  await expect.poll(() => cards.count(), { timeout: 30_000 }).toBe(8)
  await lookAt(page, "readiness-alike")
  expect(await rows(`select from "AgendaItem" where title = '1月13日（星期三）的安排'`)).toHaveLength(1)
  await cards.getByRole("link", { name: "打开" }).first().click()
  await page.getByRole("dialog").getByText("1月13日（星期五）的安排").waitFor()
})

test("a meeting's row turns green when its check list is done, with the photograph that it asks for", async () => {
  const eventId = await sample.eventId()
  const meetingId =
    (
      await rows<{ id: string }>(`select id from "Meeting" where "eventId" = $1 and title = '主席团第二次会议'`, [
        eventId,
      ])
    )[0]?.id ?? ""
  const page = await signedIn("zuzhi")
  await page.goto(`/events/${eventId}/tasks`)
  await pressButton(page, "新建任务")
  await openMoreFields(page)
  await sendDialog(page, { title: "做好会议记录", meetingId, ownerId: await staffId("贾蓉"), area: "people" })
  await pressButton(page, "新建任务")
  await openMoreFields(page)
  await sendDialog(page, {
    title: "查看安全出口",
    meetingId,
    ownerId: await staffId("郭勇"),
    area: "security",
    proof: "photo",
    day: "2027-01-12",
    time: "08:00",
  })
  await page.goto(`/events/${eventId}/readiness?row=${meetingId}&area=security`)
  const cell = page.locator("#details")
  await cell.getByText("郭勇逾期未办结").waitFor()
  await pressButton(page, "办结 · 查看安全出口")
  const attach = (buffer: Buffer) =>
    page.getByRole("dialog").locator("[name=file]").setInputFiles({ name: "出口.png", mimeType: "image/png", buffer })
  await attach(Buffer.from("no picture"))
  await page.getByRole("dialog").locator("[type=submit]").click()
  await page.getByRole("dialog").getByRole("alert").getByText(/照片/).waitFor()
  const picture = await page.screenshot()
  await attach(picture)
  await sendDialog(page)
  await page.goto(`/events/${eventId}/readiness?row=${meetingId}&area=security`)
  await cell.getByText("通过", { exact: true }).waitFor()
  const [kept] = await rows<{ id: string }>(`select id from "TaskFile"`)
  const address = `/api/events/${eventId}/files/${kept?.id}`
  expect((await (await page.request.get(address)).body()).equals(picture)).toBe(true)
  expect((await (await signedIn("mengang")).request.get(address)).status()).toBe(404)

  // Its own tasks, and those that they wait for.
  const open = () =>
    rows<Record<"row" | "area" | "title" | "proof", string>>(
      `select coalesce("meetingId", 'event') as row, area, title, proof from "Task" where status <> 'DONE'
      and ("meetingId" = $1 or id in (select unnest("afterIds") from "Task" where "meetingId" = $1))`,
      [meetingId],
    )
  for (const task of await open()) {
    const { row, area, title, proof } = task
    await page.goto(`/events/${eventId}/readiness?row=${row}&area=${area}`)
    await pressButton(page, `办结 · ${title}`)
    if (proof === "photo") await attach(picture)
    if (proof !== "tick") await sendDialog(page, { result: "12" })
    await expect.poll(open, { timeout: 30_000 }).not.toContainEqual(task)
  }
  // The notice is done only when it has reached everybody.
  await rows(`update "NoticeRecipient" set "mailedAt" = now()`)
  await page.reload()
  const lights = await page.getByRole("row", { name: "主席团第二次会议" }).locator(".sr-only").allTextContents()
  expect(lights.filter((light) => !/通过|无任务或数据/.test(light))).toEqual([])
  expect(lights).toHaveLength(WORK_AREAS.length)
}, 300_000)

test("a pasted holiday notice is previewed with what it changes, and ends the provisional mark", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("admin")
  const tasks = `/events/${eventId}/tasks`
  await page.goto(tasks)
  await page.getByLabel("一句话添加任务").pressSequentially("第一次全体会议前3个工作日 苏波 封装文件袋")
  await page.keyboard.press("Enter")
  const due = async () =>
    (await rows<{ dueAt: Date }>(`select "dueAt" from "Task" where title = '封装文件袋'`))[0]?.dueAt
  await expect.poll(due, { timeout: 30_000 }).toEqual(new Date("2027-01-08T17:30+08:00"))
  await page.reload()
  await seeText(page, "暂定：2027 年")
  await lookAt(page, "tasks-provisional")
  await page.goto("/rooms/settings")
  await page.getByRole("link", { name: "节假日安排" }).click()
  await page.getByLabel("通知全文").fill(noticeOf(2027).replace("共8天", "共9天"))
  await pressButton(page, "预览")
  await seeText(page, "天数与日期不符")
  await page.getByLabel("通知全文").fill(noticeOf(2027))
  await pressButton(page, "预览")
  await seeText(page, "封装文件袋")
  await lookInBoth(page, "holidays-preview")
  expect(await due()).toEqual(new Date("2027-01-08T17:30+08:00"))
  await page.getByLabel("通知全文").fill(noticeOf(2027))
  await pressButton(page, "预览")
  await pressButton(page, "确认录入")
  await seeText(page, "2027 年放假安排已录入")
  await lookAt(page, "holidays-entered")
  expect(await due()).toEqual(new Date("2027-01-09T17:30+08:00"))
  await page.goto(tasks)
  await seeText(page, "封装文件袋")
  expect(await page.getByText("暂定：2027 年").count()).toBe(0)
}, 300_000)

/** Runs a command away from the journey's database, expects its exit code, and gives what it printed. */
async function huiwu(code: number, ...words: string[]): Promise<string> {
  const env = { ...process.env, DATABASE_URL: undefined }
  const ended = await new Promise<{ code: unknown; out: string; said: string }>((done) =>
    execFile(process.execPath, ["bin/huiwu.mjs", ...words, "--lang", "zh-CN"], { env }, (error, out, said) =>
      done({ code: error?.code ?? 0, out, said }),
    ),
  )
  expect(ended.code, ended.said).toBe(code)
  return ended.out
}

test("the file of an event gives the same findings on an empty installation", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi")
  const folder = mkdtempSync(path.join(tmpdir(), "huiwu-file-"))
  chmodSync(folder, 0o711)
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = path.join(folder, "event.zip")
  process.env.DATABASE_URL = product().databaseUrl
  const stopped = vi.spyOn(clock, "now").mockReturnValue(new Date(EVE))
  onTestFinished(() => stopped.mockRestore())
  // The server does this every five minutes, which must not change the event after its export.
  await finishNoticeTasks(clock.now())
  writeFileSync(file, await (await page.request.get(`/api/events/${eventId}/documents/event-file`)).body())
  const { event } = (await eventFor(OPERATOR, eventId)) as EventAccess
  const open = (await findingStream(event).finally(closeDb)).findings.filter(({ waived }) => !waived)
  const again = path.join(folder, "again.json")
  const empty = ["--data", path.join(folder, "data")]
  await huiwu(0, "event", "import", file, ...empty)
  await huiwu(0, "event", "export", event.title, "-o", again, ...empty)
  const checked = JSON.parse(await huiwu(1, "check", again, "--json")) as { text: string }[]
  expect(checked.map(({ text }) => text).sort()).toEqual(open.map(findingWords("zh-CN", event.zone).finding).sort())
  await huiwu(2, "check", "package.json")

  await page.goto("/events")
  await pressButton(page, "导入活动")
  await page.getByRole("dialog").locator("[name=file]").setInputFiles(file)
  await lookAt(page, "event-import")
  await sendDialog(page, { title: "下一次会议" })
  await page.getByRole("dialog", { name: "下一次会议" }).waitFor()
  await lookAt(page, "event-imported")
}, 300_000)

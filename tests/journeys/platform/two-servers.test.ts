import { afterAll, beforeAll, expect, test } from "vitest"
import { stopServing } from "@/lib/cli/serve"
import { useBrowser } from "@/tests/support/browser"
import { externalSample } from "@/tests/support/external-database"
import { serveToo } from "@/tests/support/product"
import { type MailServer, startMailServer } from "../../store/core/notices/mail/mail-server"
import { block, blockIn, boardOf } from "../steps/board"
import { rows } from "../steps/database"

let mail: MailServer
// Before the web servers start: they read where mails go.
beforeAll(async () => {
  mail = await startMailServer()
  process.env.SMTP_URL = mail.url
})
afterAll(async () => {
  delete process.env.SMTP_URL
  await mail.stop()
})
useBrowser({ database: externalSample })

let second: Awaited<ReturnType<typeof serveToo>>
beforeAll(async () => {
  second = await serveToo()
})
afterAll(() => stopServing(second.child))

const TALL = { viewport: { width: 1440, height: 1100 } }

test("both talk to the database encrypted, as the program that may only add to the audit log", async () => {
  const found = await rows<{ user: string; encrypted: boolean }>(
    `SELECT DISTINCT usename AS user, ssl AS encrypted FROM pg_stat_activity JOIN pg_stat_ssl USING (pid)
     WHERE datname = current_database() AND pid <> pg_backend_pid()`,
  )
  expect(found).toEqual([{ user: "huiwu_app", encrypted: true }])
})

test("whoever sits at one server sees what is done at the other", async () => {
  const one = await boardOf("zuzhi", "2027-01-12", TALL)
  const two = await boardOf("admin", "2027-01-12", { ...TALL, baseURL: second.baseUrl })
  const title = "两台服务器碰头会"
  await one.getByRole("button", { name: "新建会议" }).click()
  const form = one.getByRole("dialog", { name: "新建会议" })
  await form.getByLabel("会议名称").fill(title)
  await form.getByLabel("日期", { exact: true }).fill("2027-01-12")
  await form.getByLabel("开始", { exact: true }).fill("19:30")
  await form.getByLabel("结束", { exact: true }).fill("20:30")
  await form.getByLabel("会场", { exact: true }).selectOption({ label: "第一会议室（55 座）" })
  await form.getByRole("button", { name: "保存", exact: true }).click()
  await two.getByText(`周海燕刚刚修改了“${title}”`).waitFor()
  await block(two, title).focus()
  await two.keyboard.press("Enter")
  await two.keyboard.press("ArrowDown")
  await two.keyboard.press("Enter")
  await blockIn(one, "第二会议室", title).waitFor()
})

test("each mail leaves once, whichever server sends it", async () => {
  await rows(
    `INSERT INTO "OutboxMessage" (id, kind, "dedupeKey", payload)
     SELECT 'shared' || n, 'test', 'shared' || n, jsonb_build_object('to', 'a@example.cn', 'subject', 's', 'text', 't', 'eventId', '', 'name', 'n',
       'content', '{"locale": "en", "title": "s", "body": "t"}'::jsonb)
     FROM generate_series(1, 400) n`,
  )
  const left = `SELECT count(*)::int AS n FROM "OutboxMessage" WHERE "sentAt" IS NULL AND "failedAt" IS NULL AND kind = 'test'`
  await expect.poll(async () => (await rows<{ n: number }>(left))[0]?.n, { timeout: 120_000 }).toBe(0)
  const ours = mail.received.map(({ messageId }) => messageId).filter((id) => id.startsWith("<shared"))
  expect(ours).toHaveLength(400)
  expect(new Set(ours).size).toBe(400)
})

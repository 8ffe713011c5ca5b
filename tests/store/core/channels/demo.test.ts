import { mkdtempSync, readdirSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { expect, it, onTestFinished, vi } from "vitest"
import { testChannelInput } from "@/lib/core/channels/schema"
import { testChannel } from "@/lib/core/channels/store"
import { sendWebhooks } from "@/lib/core/webhooks/store/send"
import { CHANNEL_KINDS, SENDING_CHANNELS } from "@/lib/kernel/channels"
import { db } from "@/lib/platform/db"
import { DEMO_SETTINGS } from "@/lib/platform/demo-mailbox"
import { readOfficeMailbox } from "@/lib/session/invitations/store/receive"
import { startImapServer } from "@/tests/store/core/notices/mail/imap-server"
import { startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { freshDatabase } from "@/tests/support/database"
import { localServer } from "@/tests/support/local-server"
import { phoneOf, queue, queueWebhook } from "./queue"
import { minute, pumpAt, switchOn } from "./sending"

freshDatabase()

it("a demo reaches no server and writes no file, whatever is saved in its settings", async () => {
  const called = vi.fn((response) => response.end("{}"))
  const [web, smtp, imap] = await Promise.all([localServer(called), startMailServer(), startImapServer("x")])
  const folder = mkdtempSync(path.join(tmpdir(), "huiwu-demo-out-"))
  onTestFinished(async () => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
    await smtp.stop().finally(imap.stop)
  })
  for (const [name, value] of Object.entries(DEMO_SETTINGS)) vi.stubEnv(name, value)
  const app = { url: web.url, account: "a", secret: "x", agent: "1", sign: "会务" }
  const own = {
    mail: { url: smtp.url, sign: "huiwu@example.cn" },
    mailbox: { url: imap.url, account: "a", secret: "x", allowPlain: true },
    folder: { url: folder },
    robot: { provider: "wecom", secret: web.url },
  }
  const admin = await switchOn(...CHANNEL_KINDS.map((kind) => ({ kind, ...(own[kind] ?? app) })))
  for (const channel of SENDING_CHANNELS) await queue(channel, [0])
  await queueWebhook(admin, web.url)

  await pumpAt(minute(0))
  await sendWebhooks(() => minute(0))
  await readOfficeMailbox(minute(0))
  const tests = []
  for (const kind of CHANNEL_KINDS)
    tests.push(await testChannel(admin, testChannelInput.parse({ kind, to: phoneOf(0) })))

  expect([called.mock.calls.length, smtp.asked(), imap.signIns, readdirSync(folder)]).toEqual([0, 0, [], []])
  expect(tests).toEqual(CHANNEL_KINDS.map(() => ({ ok: false, refusal: { code: "demo_sends_nothing" } })))
  expect(await db().outboxMessage.count({ where: { sentAt: null } })).toBe(0)
})

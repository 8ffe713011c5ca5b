import { afterAll, beforeEach, expect, it, onTestFinished, vi } from "vitest"
import { SEALED_AS } from "@/lib/core/channels/queries"
import { db } from "@/lib/platform/db"
import { seal } from "@/lib/platform/sealed"
import { readOfficeMailbox } from "@/lib/session/invitations/store/receive"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { startImapServer } from "@/tests/store/core/notices/mail/imap-server"
import { startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { freshDatabase } from "@/tests/support/database"
import { expectConsole } from "@/tests/support/quiet"
import { MAILBOX, OAUTH_CLIENT, startTokenServer } from "@/tests/support/token-server"
import { downFor, emptyChannels, firstPeople, queue, tally } from "./queue"
import { minute, pumpAt, switchOn } from "./sending"

// The servers of these tests are on this computer, and count as being on another.
vi.hoisted(() => vi.resetModules())
vi.mock("@/lib/kernel/link-address", async (original) => ({ ...(await original()), isLoopback: () => false }))
afterAll(() => {
  vi.resetModules()
})

freshDatabase()
beforeEach(async () => {
  await emptyChannels()
  expectConsole(/mail_server/)
  return () => void vi.unstubAllEnvs()
})

async function plainServer() {
  const signIn = vi.fn(() => 250)
  const smtp = await startMailServer({ signIn })
  onTestFinished(smtp.stop)
  return { ...smtp, signIn }
}

const storeUnasked = (kind: string, settings: object) =>
  db().channel.create({ data: { kind, sealed: seal(JSON.stringify({ on: true, ...settings }), SEALED_AS) } })

async function onToday(later: number): Promise<string[]> {
  const items = await waitingFor(await switchOn(), minute(later), "en")
  return items.map(({ sentence, detail }) => `${sentence}. ${detail}`)
}

it.each<[string, (url: string) => unknown]>([
  ["SMTP_URL with a password", (url) => vi.stubEnv("SMTP_URL", url.replace("//", "//huiwu:open-sesame@"))],
  ["SMTP_URL without one", (url) => vi.stubEnv("SMTP_URL", url)],
  ["stored settings that never asked", (url) => storeUnasked("mail", { url, account: "huiwu", secret: "x" })],
  ["a relay that is saved without a user", (url) => switchOn({ kind: "mail", url, sign: MAILBOX })],
])("%s gives a server without TLS nothing; the mail waits, and Today says why", async (_, setUp) => {
  const smtp = await plainServer()
  await setUp(smtp.url)
  await queue("mail", firstPeople(2))
  for (const later of [0, 11, 3 * 24 * 60]) await pumpAt(minute(later))
  expect([smtp.signIn.mock.calls, smtp.received, await tally("mail")]).toEqual([[], [], { waiting: 2 }])
  expect(await onToday(3 * 24 * 60)).toEqual([expect.stringMatching(/2 messages are waiting.*offers no encryption/)])

  await switchOn({ kind: "mail", url: smtp.url, sign: MAILBOX, allowPlain: true })
  await pumpAt(minute(3 * 24 * 60 + 11))
  expect([smtp.received.length, await onToday(3 * 24 * 60 + 11)]).toEqual([2, []])
})

it.each(["requireTLS=false", "ignoreTLS=true"])("SMTP_URL allows it with ?%s", async (option) => {
  const smtp = await plainServer()
  vi.stubEnv("SMTP_URL", `${smtp.url.replace("//", "//huiwu:open-sesame@")}?${option}`)
  await queue("mail", firstPeople(1))
  await pumpAt(minute(0))
  expect([smtp.signIn.mock.calls.length, await tally("mail")]).toEqual([1, { sent: 1 }])
})

it("a mailbox without TLS gets no password from stored settings that never asked, and Today says why", async () => {
  const imap = await startImapServer("open-sesame")
  onTestFinished(() => void imap.stop())
  await storeUnasked("mailbox", { url: imap.url, account: MAILBOX, secret: "open-sesame" })
  await readOfficeMailbox(minute(0))
  expect(imap.signIns).toEqual([])
  expect(await onToday(1)).toEqual([expect.stringMatching(/Replies and bounces are not being read.*no encryption/)])
})

it("a token server without TLS gets no client secret", async () => {
  const [tokens, imap] = await Promise.all([startTokenServer(), startImapServer("x")])
  onTestFinished(() => void [tokens.stop(), imap.stop()])
  const tokenUrl = `${tokens.url}/token`
  await storeUnasked("mailbox", { ...OAUTH_CLIENT, signIn: "oauth", account: MAILBOX, tokenUrl, url: imap.url })
  await readOfficeMailbox(minute(0))
  expect([tokens.asked, await downFor("mailbox")]).toEqual([[], expect.stringMatching(/^no_tls/)])
})

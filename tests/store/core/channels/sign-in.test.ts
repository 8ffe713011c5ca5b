import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest"
import { checkMailEnvironment } from "@/lib/cli/doctor/channels"
import { channelsFor, SEALED_AS } from "@/lib/core/channels/queries"
import { saveChannelInput, testChannelInput } from "@/lib/core/channels/schema"
import { saveChannel, testChannel } from "@/lib/core/channels/store"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { seal } from "@/lib/platform/sealed"
import { readOfficeMailbox } from "@/lib/session/invitations/store/receive"
import { startImapServer } from "@/tests/store/core/notices/mail/imap-server"
import { startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { localServer } from "@/tests/support/local-server"
import { expectConsole } from "@/tests/support/quiet"
import { MAILBOX, OAUTH_CLIENT, REFRESH_TOKEN, startTokenServer } from "@/tests/support/token-server"
import { downFor, emptyChannels, firstPeople, queue, tally } from "./queue"
import { minute, pumpAt, switchOn } from "./sending"

freshDatabase()
beforeEach(async () => {
  await emptyChannels()
  expectConsole(/mail_server/)
})

/** A token server, and a mail server and a mailbox that take its tokens. `refusal`: the mail server's reply to any other. */
async function provider(refusal = "535 5.7.3 Authentication unsuccessful") {
  const tokens = await startTokenServer()
  const smtp = await startMailServer({
    token: (token, user) => (tokens.valid.has(token) && user === MAILBOX ? 250 : refusal),
  })
  const imap = await startImapServer(tokens.valid)
  onTestFinished(() => smtp.stop().finally(imap.stop).finally(tokens.stop))
  const shared = { ...OAUTH_CLIENT, signIn: "oauth", account: MAILBOX, scope: "mail", allowPlain: true }
  const tokenUrl = `${tokens.url}/token`
  const mail = { ...shared, tokenUrl, kind: "mail", url: smtp.url, sign: MAILBOX }
  return { tokens, smtp, imap, mail, mailbox: { ...shared, tokenUrl, kind: "mailbox", url: imap.url } }
}

/** The reason why a test fails; "" when it succeeds. */
async function tested(admin: UserActor, kind: string): Promise<string> {
  const outcome = await testChannel(admin, testChannelInput.parse({ kind, to: "a@example.org" }))
  return outcome.ok ? "" : String(outcome.refusal.reason)
}

const shown = async (admin: UserActor, kind: string) => (await channelsFor(admin))?.find((one) => one.kind === kind)

describe("OAuth2", () => {
  it.each([
    ["client_credentials", {}],
    ["refresh_token", { refreshToken: REFRESH_TOKEN }],
  ])("with %s, one token serves four connections and the mailbox", async (grant, more) => {
    const { tokens, smtp, imap, mail, mailbox } = await provider()
    await switchOn({ ...mail, ...more }, { ...mailbox, ...more })
    await queue("mail", firstPeople(80))
    await pumpAt(minute(0))
    await readOfficeMailbox(minute(0))
    expect([await tally("mail"), await downFor("mailbox")]).toEqual([{ sent: 80 }, null])
    expect([smtp.asked(), imap.signIns]).toEqual([4, ["AUTHENTICATE"]])
    expect(tokens.asked).toMatchObject([{ grant_type: grant }])
  })

  it("renews a token before it expires", async () => {
    const { tokens, mail } = await provider()
    const admin = await switchOn(mail)
    const start = clock.now().getTime()
    const now = vi.spyOn(clock, "now")
    onTestFinished(() => now.mockRestore())
    const requests: number[] = []
    for (const minutes of [0, 40, 55]) {
      now.mockReturnValue(new Date(start + minutes * 60_000))
      expect(await tested(admin, "mail")).toBe("")
      requests.push(tokens.asked.length)
    }
    expect(requests).toEqual([1, 1, 2])
  })

  it.each(["mail", "mailbox"] as const)("does not offer a token again that %s has refused", async (kind) => {
    const servers = await provider()
    const admin = await switchOn(servers[kind])
    expect(await tested(admin, kind)).toBe("")
    servers.tokens.valid.clear()
    expect(await tested(admin, kind)).toMatch(/^token_refused: /)
    expect(await tested(admin, kind)).toBe("")
  })

  it("takes a new token at once when the mail server challenges the old one", async () => {
    const { tokens, mail } = await provider("challenge")
    const admin = await switchOn(mail)
    await tested(admin, "mail")
    tokens.valid.clear()
    expect([await tested(admin, "mail"), tokens.asked.length]).toEqual(["", 2])
  })

  it.each([
    [{ secret: "old secret" }, "oauth_client: invalid_client Invalid client secret …"],
    [{ refreshToken: "1//old" }, "oauth_grant: invalid_grant Token … has been expired or revoked."],
    [{ scope: "calendar" }, "oauth_request: invalid_scope"],
  ])("names what is wrong with %o, without the secret", async (wrong, reason) => {
    const { mail, mailbox } = await provider()
    const admin = await switchOn({ ...mail, ...wrong }, { ...mailbox, ...wrong })
    expect([await tested(admin, "mail"), await tested(admin, "mailbox")]).toEqual([reason, reason])
  })

  it("does not follow a token server's redirect with the secret", async () => {
    const { tokens, mail } = await provider()
    const moved = await localServer((response) => response.writeHead(307, { Location: mail.tokenUrl }).end())
    const admin = await switchOn({ ...mail, tokenUrl: moved.url })
    expect([await tested(admin, "mail"), tokens.asked]).toEqual(["token_server: HTTP 307", []])
  })

  it("blames the token when Exchange takes it but refuses the mailbox", async () => {
    const { tokens, mailbox } = await provider()
    const imap = await startImapServer(tokens.valid, { SELECT: "User is authenticated but not connected." })
    onTestFinished(() => void imap.stop())
    expect(await tested(await switchOn({ ...mailbox, url: imap.url }), "mailbox")).toMatch(/^token_refused: /)
  })

  it("keeps its secrets sealed and unseen, and only for the same servers", async () => {
    const { mail } = await provider()
    const whole = { ...mail, refreshToken: REFRESH_TOKEN }
    const admin = await switchOn(whole)
    const save = async (more: object) =>
      accepted(await saveChannel(admin, saveChannelInput.parse({ ...mail, secret: "", ...more })))
    await save({ on: true, sign: "office@example.org" })
    expect(await tested(admin, "mail")).toBe("")
    const visible = [await channelsFor(admin), await db().channel.findMany(), await db().auditEntry.findMany()]
    expect(JSON.stringify(visible, (_, value) => (typeof value === "bigint" ? 0 : value))).not.toMatch(
      /client~secret|refresh-token/,
    )
    expect(await shown(admin, "mail")).toMatchObject({ hasSecret: true, hasRefreshToken: true })
    for (const change of [{ url: "smtp://127.0.0.1:1" }, { tokenUrl: "http://127.0.0.1:1" }, { signIn: "password" }]) {
      await save(whole)
      await save(change)
      expect(await shown(admin, "mail")).toMatchObject({ hasSecret: false, hasRefreshToken: false })
    }
  })

  it("can be set in the environment", async () => {
    const { smtp, mail } = await provider()
    onTestFinished(() => void vi.unstubAllEnvs())
    vi.stubEnv("SMTP_URL", smtp.url.replace("//", `//${encodeURIComponent(MAILBOX)}@`))
    vi.stubEnv("SMTP_OAUTH_TOKEN_URL", mail.tokenUrl)
    vi.stubEnv("SMTP_OAUTH_CLIENT_ID", mail.clientId)
    vi.stubEnv("SMTP_OAUTH_CLIENT_SECRET", mail.secret)
    vi.stubEnv("SMTP_OAUTH_REFRESH_TOKEN", REFRESH_TOKEN)
    expect([await tested(await switchOn(), "mail"), smtp.received.length]).toEqual(["", 1])
  })
})

describe("a refused sign-in", () => {
  it("is tried by one of four connections, once in ten minutes", async () => {
    const smtp = await startMailServer({ signIn: () => "550 5.7.30 Basic authentication is not supported" })
    onTestFinished(smtp.stop)
    await switchOn({ kind: "mail", url: smtp.url, sign: MAILBOX, account: MAILBOX, secret: "x", allowPlain: true })
    await queue("mail", firstPeople(80))
    const asked: number[] = []
    for (const later of [0, 1, 9, 11]) asked.push(await pumpAt(minute(later)).then(smtp.asked))
    expect([asked, await tally("mail")]).toEqual([[1, 1, 1, 2], { waiting: 80 }])
  })

  it("pauses the mailbox for ten minutes, or until it is saved", async () => {
    const imap = await startImapServer("open-sesame")
    onTestFinished(() => void imap.stop())
    const settings = { kind: "mailbox", url: imap.url, account: MAILBOX, allowPlain: true }
    await switchOn({ ...settings, secret: "wrong" })
    for (const later of [0, 1, 9, 11, 12]) await readOfficeMailbox(minute(later))
    expect(imap.signIns).toHaveLength(2)
    await switchOn({ ...settings, secret: "open-sesame" })
    await readOfficeMailbox(minute(13))
    expect([imap.signIns.length, await downFor("mailbox")]).toEqual([3, null])
  })
})

describe("servers without TLS", () => {
  async function plainServers() {
    const signIn = vi.fn(() => 250)
    const [smtp, imap] = await Promise.all([startMailServer({ signIn }), startImapServer("open-sesame")])
    onTestFinished(() => smtp.stop().finally(imap.stop))
    const user = { on: true, account: MAILBOX, secret: "open-sesame" }
    return {
      signIns: () => signIn.mock.calls.length + imap.signIns.length,
      mail: { ...user, kind: "mail", url: smtp.url, sign: MAILBOX },
      mailbox: { ...user, kind: "mailbox", url: imap.url },
    }
  }

  it.each(["mail", "mailbox"] as const)("get no password from a newly saved %s, unless it is allowed", async (kind) => {
    const servers = await plainServers()
    const admin = await switchOn(servers[kind])
    expect([await tested(admin, kind), servers.signIns()]).toEqual([expect.stringMatching(/^no_tls: /), 0])
    const allowed = saveChannelInput.parse({ ...servers[kind], allowPlain: true })
    accepted(await saveChannel(admin, { ...allowed, on: false, secret: "" }))
    expect(await shown(admin, kind), "a password stored for TLS is not handed on").toMatchObject({ hasSecret: false })
    accepted(await saveChannel(admin, allowed))
    expect(await tested(admin, kind)).toBe("")
  })

  it.each(["mail", "mailbox"] as const)("on this machine serve a %s of an earlier release", async (kind) => {
    const sealed = seal(JSON.stringify((await plainServers())[kind]), SEALED_AS)
    await db().channel.create({ data: { kind, sealed } })
    const admin = await switchOn()
    expect(await tested(admin, kind)).toBe("")
  })

  it("on this machine serve the environment, with a warning if it has no sender", async () => {
    const { mail, signIns } = await plainServers()
    onTestFinished(() => void vi.unstubAllEnvs())
    vi.stubEnv("SMTP_URL", mail.url.replace("//", "//huiwu:open-sesame@"))
    vi.stubEnv("MAIL_FROM", "")
    const admin = await switchOn()
    expect([await tested(admin, "mail"), signIns()]).toEqual(["", 1])
    expect((await shown(admin, "mail"))?.lacksSender).toBe(true)
    expect(checkMailEnvironment().map(({ ok, en }) => [ok, /SMTP_URL|MAIL_FROM/.exec(en)?.[0]])).toEqual([
      ["warning", "MAIL_FROM"],
    ])
  })
})

import { expect, it } from "vitest"
import { faultySetting, isSameWay } from "@/lib/core/channels/rules"
import { arrangeChannels } from "@/lib/core/channels/rules/arrange"
import { withPreset } from "@/lib/core/channels/rules/mail"
import { limitsOf } from "@/lib/kernel/channel-limits"
import { CHANNEL_KINDS, type ChannelSettings, channelSettings } from "@/lib/kernel/channels"
import { requiresTls, tokenAddress, tokenForm } from "@/lib/kernel/mail-sign-in"
import { readEnv } from "@/lib/platform/env"

const CLIENT = { account: "events@example.org", clientId: "app", secret: "s", encryption: "required" }
const MICROSOFT = { ...CLIENT, signIn: "microsoft", tenant: "contoso.example" }
const GOOGLE = { ...CLIENT, signIn: "google", refreshToken: "r" }
const PASSWORD = { ...CLIENT, url: "smtp://mail.example.org", sign: "Events <events@example.org>" }
const OTHER = { ...PASSWORD, signIn: "oauth", tokenUrl: "https://id.example.org/token" }

const settingsOf = (given: object, kind: "mail" | "mailbox" = "mail"): ChannelSettings =>
  withPreset(kind, channelSettings.parse(given))

it("Microsoft 365 takes four fields, and is asked with client credentials", () => {
  const settings = settingsOf({ ...MICROSOFT, url: "smtp://elsewhere.example", refreshToken: "left over" })
  expect([faultySetting("mail", settings), settings.url, settings.sign, settingsOf(MICROSOFT, "mailbox").url]).toEqual([
    undefined,
    "smtp://smtp.office365.com:587",
    "events@example.org",
    "imaps://outlook.office365.com:993",
  ])
  expect([tokenAddress(settings), tokenForm(settings)]).toEqual([
    "https://login.microsoftonline.com/contoso.example/oauth2/v2.0/token",
    {
      grant_type: "client_credentials",
      client_id: "app",
      client_secret: "s",
      scope: "https://outlook.office365.com/.default",
    },
  ])
})

it("Google takes four fields, and is asked with the refresh token", () => {
  const settings = settingsOf(GOOGLE)
  expect([faultySetting("mail", settings), settings.url, settingsOf(GOOGLE, "mailbox").url]).toEqual([
    undefined,
    "smtps://smtp.gmail.com:465",
    "imaps://imap.gmail.com:993",
  ])
  expect([tokenAddress(settings), tokenForm(settings)]).toEqual([
    "https://oauth2.googleapis.com/token",
    { grant_type: "refresh_token", client_id: "app", client_secret: "s", refresh_token: "r" },
  ])
})

it.each([
  [{ ...MICROSOFT, tenant: "" }, "tenant"],
  [{ ...MICROSOFT, tenant: "../common" }, "tenant"],
  [{ ...MICROSOFT, secret: "" }, "clientSecret"],
  [{ ...GOOGLE, refreshToken: "" }, "refreshToken"],
  [{ ...GOOGLE, clientId: "" }, "clientId"],
  [OTHER, undefined],
  [{ ...OTHER, tokenUrl: "http://id.example.org/token" }, "tokenUrl"],
  [{ ...OTHER, tokenUrl: "http://id.example.org/token", encryption: "waived" }, undefined],
  [{ ...OTHER, tokenUrl: "https://[fe80::1]/token" }, "tokenUrl"],
  [{ ...OTHER, tokenUrl: "https://app:secret@id.example.org/token" }, "tokenUrl"],
  [{ ...PASSWORD, sign: "" }, "sender"],
  [{ ...PASSWORD, sign: "Events <huiwu@localhost>" }, "sender"],
  [{ ...PASSWORD, url: "smtp://mail.example.org?ignoreTLS=true" }, "tls"],
  [{ ...PASSWORD, url: "smtp://mail.example.org?requireTLS=0" }, "tls"],
  [{ ...PASSWORD, url: "smtp://mail.example.org?ignoreTLS=true", encryption: "waived" }, undefined],
  [{ ...PASSWORD, url: "smtp://mail.example.org?ignoreTLS=true", account: "" }, undefined],
])("the form judges %o: %s", (given, field) => {
  expect(faultySetting("mail", settingsOf(given))).toBe(field)
})

it("another tenant is another token address", () => {
  const before = settingsOf(MICROSOFT)
  expect(isSameWay(before, settingsOf({ ...MICROSOFT, sign: "office@example.org" }))).toBe(true)
  expect(isSameWay(before, settingsOf({ ...MICROSOFT, tenant: "other.example" }))).toBe(false)
})

it.each([
  [{ url: "smtp://user:password@mail.example.org" }, true],
  [{ url: "smtp://10.0.0.2" }, true],
  [{ url: "smtp://127.0.0.1.example.org" }, true],
  [{ url: "imap://mail.example.org?requireTLS=false" }, true],
  [{ url: "smtp://localhost", proxy: "http://10.0.0.3:3128" }, true],
  [{ url: "smtp://mail.example.org?requireTLS=false" }, false],
  [{ url: "smtp://mail.example.org", encryption: "waived" }, false],
  [{ url: "smtp://user:password@localhost:25" }, false],
  [{ url: "smtp://[::1]" }, false],
])("%o requires TLS: %s", (given, isRequired) => {
  expect(requiresTls(settingsOf(given))).toBe(isRequired)
})

it.each([
  [GOOGLE, 2000],
  [{ ...GOOGLE, account: "office@Gmail.com" }, 500],
  [{ ...GOOGLE, perDay: 500 }, 500],
  [{ url: "smtp://office%40gmail.com:password@smtp.gmail.com:587" }, 500],
  [{ url: "smtps://events%40example.org:password@smtp.gmail.com" }, 2000],
  [{ url: "smtps://smtp.gmail.com", account: "office" }, 500],
  [MICROSOFT, 10_000],
  [PASSWORD, Infinity],
])("%o may send %d mails a day", (given, perDay) => {
  expect(limitsOf("mail", settingsOf(given)).perDay).toBe(perDay)
})

it("a token address in the environment needs its client and a user", () => {
  const given = {
    DATABASE_URL: "postgresql://localhost/huiwu",
    NEXTAUTH_SECRET: "s".repeat(32),
    SMTP_URL: "smtps://events%40example.org@mail.example.org",
    SMTP_OAUTH_TOKEN_URL: OTHER.tokenUrl,
    SMTP_OAUTH_CLIENT_ID: "app",
    SMTP_OAUTH_CLIENT_SECRET: "s",
  }
  expect(readEnv(given).SMTP_OAUTH_CLIENT_ID).toBe("app")
  for (const wrong of [{ SMTP_URL: "smtps://mail.example.org" }, { SMTP_OAUTH_CLIENT_SECRET: "" }])
    expect(() => readEnv({ ...given, ...wrong })).toThrow(/SMTP_OAUTH_TOKEN_URL/)
})

it("outside China, email comes first and Chinese services are folded away unless they are set up", () => {
  const channels = CHANNEL_KINDS.map((kind) => ({ kind, hasSecret: kind === "feishu", unreadable: false }))
  const kindsIn = (inChina: boolean) =>
    Object.values(arrangeChannels(channels, inChina)).map((part) => part.map(({ kind }) => kind).join(" "))
  expect(kindsIn(false)).toEqual(["mail mailbox feishu folder", "wecom dingtalk sms robot"])
  expect(kindsIn(true)).toEqual([CHANNEL_KINDS.join(" "), ""])
})

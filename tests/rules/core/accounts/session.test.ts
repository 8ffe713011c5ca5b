import { NextRequest } from "next/server"
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest"
import { pathWithin } from "@/app/(auth)/sign-in-request"
import {
  ABSOLUTE_SECONDS,
  makeSessionToken,
  nowSeconds,
  readSessionToken,
  renewedSessionToken,
  SESSION_COOKIE,
} from "@/lib/platform/session-token"
import { proxy } from "@/proxy"

const MINUTE = 60_000

beforeEach(() => {
  process.env.NEXTAUTH_SECRET = "a-secret-for-tests-that-is-long-enough"
  vi.useFakeTimers({ now: Date.UTC(2027, 0, 12, 0, 0), toFake: ["Date"] })
})
afterEach(() => {
  vi.useRealTimers()
  delete process.env.HUIWU_IDLE_MINUTES
  delete process.env.HUIWU_URL
})

const later = (minutes: number) => vi.setSystemTime(Date.now() + minutes * MINUTE)
const fresh = () => makeSessionToken({ userId: "u", sessionId: "s", since: nowSeconds() })

describe("a session's token", () => {
  it("says who, and nothing to those who hold it", async () => {
    const token = await fresh()
    expect(await readSessionToken(token)).toMatchObject({ userId: "u", sessionId: "s" })
    expect(Buffer.from(token, "base64url").toString("latin1")).not.toContain('"u"')
  })

  it("is none when changed, foreign or missing", async () => {
    const token = await fresh()
    expect(await readSessionToken(undefined)).toBeNull()
    expect(await readSessionToken("a.b.c.d.e")).toBeNull()
    expect(await readSessionToken(`${token.slice(0, -4)}AAAA`)).toBeNull()
    process.env.NEXTAUTH_SECRET = "another-secret-that-is-long-enough-too"
    expect(await readSessionToken(token)).toBeNull()
  })

  it("ends after thirty idle minutes, or as many as are set", async () => {
    const token = await fresh()
    later(29)
    expect(await readSessionToken(token)).not.toBeNull()
    later(1)
    expect(await readSessionToken(token)).toBeNull()
    process.env.HUIWU_IDLE_MINUTES = "5"
    const short = await fresh()
    later(6)
    expect(await readSessionToken(short)).toBeNull()
  })

  it("is renewed by use, but not at every request, and never beyond twelve hours", async () => {
    let token = await fresh()
    const session = await readSessionToken(token)
    expect(session && (await renewedSessionToken(session))).toBeNull()
    const limit = ABSOLUTE_SECONDS / 60
    for (let minutes = 0; minutes < limit; minutes += 20) {
      const open = await readSessionToken(token)
      expect(open, `after ${minutes} minutes`).not.toBeNull()
      token = (open && (await renewedSessionToken(open))) ?? token
      later(20)
    }
    expect(await readSessionToken(token)).toBeNull()
  })
})

describe("the proxy", () => {
  const visit = (path: string, more: { token?: string; headers?: Record<string, string> } = {}) =>
    proxy(
      new NextRequest(`http://10.0.0.8:3000${path}`, {
        headers: { ...(more.token ? { cookie: `${SESSION_COOKIE}=${more.token}` } : {}), ...more.headers },
      }),
    )

  it("shows the way to the sign-in page, on the address the visitor typed", async () => {
    const response = await visit("/events/7?day=2")
    expect(response.status).toBe(307)
    expect(response.headers.get("location")).toBe("http://10.0.0.8:3000/sign-in?next=%2Fevents%2F7%3Fday%3D2")
  })

  it("lets actions answer for themselves", async () => {
    expect((await visit("/events", { headers: { "next-action": "x" } })).status).toBe(200)
  })

  it("keeps a session in use alive, in a cookie scripts cannot read", async () => {
    const token = await fresh()
    expect((await visit("/events", { token })).cookies.get(SESSION_COOKIE)).toBeUndefined()
    later(10)
    const renewing = await visit("/events", { token })
    expect([...renewing.headers.keys()].filter((name) => name.endsWith("set-cookie"))).toEqual(["set-cookie"])
    const kept = renewing.cookies.get(SESSION_COOKIE)
    expect(kept).toMatchObject({ httpOnly: true, sameSite: "lax", secure: false, path: "/" })
    later(25)
    expect(await readSessionToken(kept?.value)).toMatchObject({ userId: "u" })
    process.env.HUIWU_URL = "https://huiwu.example.cn"
    const behindTls = await visit("/events", { token: kept?.value })
    expect(behindTls.cookies.get(SESSION_COOKIE)).toMatchObject({ secure: true })
  })
})

describe("what the proxy says of every page", () => {
  const visit = (path: string, init: { method?: string; headers?: Record<string, string> } = {}) =>
    proxy(new NextRequest(`http://10.0.0.8:3000${path}`, init))
  const policyOf = (response: Response): string => response.headers.get("content-security-policy") ?? ""

  it.each(["/events", "/sign-in", "/p/x", "/door/x", "/claim", "/-"])(
    "%s has a policy for its scripts",
    async (path) => {
      const policy = policyOf(await visit(path))
      const other = policyOf(await visit(path))
      expect(policy).toMatch(/script-src 'self' 'nonce-[\w+/]{22}==' 'sha256-[\w+/]{43}=';/)
      expect(policy).not.toBe(other)
      expect(/script-src[^;]*/.exec(policy)?.[0]).not.toContain("unsafe")
      for (const rule of ["object-src 'none'", "base-uri 'self'", "frame-ancestors 'none'"])
        expect(policy).toContain(rule)
    },
  )

  it("asks for https only where the public address has it", async () => {
    expect((await visit("/sign-in")).headers.get("strict-transport-security")).toBeNull()
    process.env.HUIWU_URL = "https://huiwu.example.cn"
    expect((await visit("/sign-in")).headers.get("strict-transport-security")).toBe("max-age=31536000")
  })

  it("names the parameter that cannot be read, and finds nothing at a path that cannot", async () => {
    const refused = await visit("/people?find=%E7%8E%8B%00&page=2")
    expect([refused.status, await refused.json()]).toEqual([400, { code: "bad_input", fields: ["find"] }])
    const nowhere = await visit("/p/a%00b")
    expect(new URL(nowhere.headers.get("x-middleware-rewrite") ?? "").pathname).toBe("/-")
  })

  it("refuses large forms where nobody is signed in", async () => {
    const headers = { "content-length": "200000001" }
    expect((await visit("/p/x", { method: "POST", headers })).status).toBe(413)
  })
})

describe("where to go after signing in", () => {
  it.each([
    ["/events/7?day=2", "/events/7?day=2"],
    [undefined, "/today"],
    ["", "/today"],
    ["//evil.example", "/today"],
    ["/\\evil.example", "/today"],
    ["https://evil.example", "/today"],
    ["javascript:alert(1)", "/today"],
    ["/a\nb", "/today"],
  ])("%o → %s", (wanted, path) => expect(pathWithin(wanted)).toBe(path))
})

import { beforeEach, describe, expect, it } from "vitest"
import { type SignInRules, signInRules } from "@/lib/core/accounts/schema/sign-in-rules"
import type { Role } from "@/lib/kernel/actor"
import { currentActor, signedInUser } from "@/lib/platform/auth"
import { db } from "@/lib/platform/db"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { jar, sent } from "@/tests/support/framework/headers"

freshDatabase()
sent.set("x-forwarded-for", "10.0.0.9")

beforeEach(async () => {
  await emptyTables("User", "OfficeSettings")
  jar.clear()
})

type Given = { role?: Role; user?: object; session?: object }

async function signIn({ role = "CLERK", user = {}, session = {} }: Given = {}): Promise<string> {
  const common = { loginName: "zhou", displayName: "周", role, passwordHash: "-", mustChangePassword: false }
  const made = await db().session.create({ data: { ...session, user: { create: { ...common, ...user } } } })
  const token = { userId: made.userId, sessionId: made.id, since: nowSeconds() }
  jar.set(SESSION_COOKIE, await makeSessionToken(token))
  return made.id
}

const office = (rules: Partial<SignInRules>) =>
  db().officeSettings.create({ data: { id: "sign-in", settings: signInRules.parse(rules) } })

const daysAgo = (days: number): Date => new Date(Date.now() - days * 86_400_000)

describe("who is signed in", () => {
  it("is nobody once the session is gone, whatever the cookie says", async () => {
    const id = await signIn()
    expect(await currentActor()).toMatchObject({ name: "周", role: "CLERK" })
    await db().session.delete({ where: { id } })
    expect(await currentActor()).toBeNull()
  })

  it("leaves a trace once a minute, with the address", async () => {
    const old = await signIn({ session: { seenAt: new Date(Date.now() - 61_000) } })
    await signedInUser()
    const seen = await db().session.findUniqueOrThrow({ where: { id: old } })
    expect(seen.address).toBe("10.0.0.9")
    await signedInUser()
    expect(await db().session.findUniqueOrThrow({ where: { id: old } })).toEqual(seen)
  })

  const passwords: [string, Partial<SignInRules>, Given, boolean][] = [
    ["no limit of age", {}, { user: { passwordSetAt: daysAgo(900) } }, false],
    ["younger than the limit", { passwordDays: 90 }, { user: { passwordSetAt: daysAgo(89) } }, false],
    ["older than the limit", { passwordDays: 90 }, { user: { passwordSetAt: daysAgo(91) } }, true],
    ["the first one", {}, { user: { mustChangePassword: true } }, true],
    ["the provider's matter", {}, { user: { mustChangePassword: true }, session: { byProvider: true } }, false],
  ]
  it.each(passwords)("password: %s", async (_what, rules, given, must) => {
    await office(rules)
    await signIn(given)
    expect((await signedInUser())?.mustChangePassword).toBe(must)
    expect((await currentActor()) === null).toBe(must)
  })

  const factors: [string, SignInRules["secondFactorFor"], Given, boolean][] = [
    ["nobody must", "nobody", { role: "ADMINISTRATOR" }, false],
    ["administrators must", "administrators", { role: "ADMINISTRATOR" }, true],
    ["so must officers", "administrators", { role: "AUDITOR" }, true],
    ["others need not", "administrators", {}, false],
    ["everybody must", "everybody", {}, true],
    ["who has one is done", "everybody", { user: { secondFactor: "x" } }, false],
    ["the provider's matter", "everybody", { session: { byProvider: true } }, false],
  ]
  it.each(factors)("second factor: %s", async (_what, secondFactorFor, given, must) => {
    await office({ secondFactorFor })
    await signIn(given)
    expect((await signedInUser())?.mustAddSecondFactor).toBe(must)
    expect((await currentActor()) === null).toBe(must)
  })
})

import { beforeEach, describe, expect, it } from "vitest"
import { accountsFor } from "@/lib/core/accounts/queries/accounts"
import { LIMITS } from "@/lib/core/accounts/rules/throttle"
import { unlockAccount } from "@/lib/core/accounts/store/access"
import { db } from "@/lib/platform/db"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { auditActions, makeUser, PASSWORD, trySignIn } from "./office"

freshDatabase()

beforeEach(async () => {
  await emptyTables("User", "AuditEntry", "SignInAttempts")
})

describe("signing in", () => {
  it("accepts name and password, the name in any case and width, and forgets earlier slips", async () => {
    const { user } = await makeUser("zhou", "ORGANISER")
    expect(await trySignIn("zhou", "wrong")).toBeNull()
    expect(await trySignIn(" ＺＨＯＵ ", PASSWORD)).toMatchObject({ id: user.id })
    expect(await db().signInAttempts.count({ where: { account: { not: "" }, place: { not: "" } } })).toBe(0)
    expect(await auditActions()).toEqual(["account.sign_in_failed", "account.sign_in"])
  })

  it("answers an unknown name, a wrong password and a disabled account alike, and keeps no typed name", async () => {
    const { user } = await makeUser("chen", "CLERK")
    await db().user.update({ where: { id: user.id }, data: { disabledAt: new Date() } })
    expect(await trySignIn("chen", PASSWORD)).toBeNull()
    expect(await trySignIn("my-secret-password", "x")).toBeNull()
    const rows = await db().auditEntry.findMany({ orderBy: { id: "asc" } })
    expect(rows.map((row) => row.after)).toEqual([
      { why: "disabled", failedSignIns: 1 },
      { why: "unknown_name", failedSignIns: 1 },
    ])
    expect(JSON.stringify(rows, (_key, value) => (typeof value === "bigint" ? String(value) : value))).not.toContain(
      "my-secret",
    )
  })

  it("looks at no password after five wrong ones in a row, for fifteen minutes", async () => {
    const { user, actor } = await makeUser("zhou", "ADMINISTRATOR")
    for (let n = 0; n < 5; n++) expect(await trySignIn("zhou", "wrong")).toBeNull()
    const lockedUntil = async () => (await accountsFor(actor))?.find(({ id }) => id === user.id)?.lockedUntil
    const minutes = (Date.parse((await lockedUntil()) ?? "") - Date.now()) / 60_000
    expect(minutes).toBeGreaterThan(14)
    expect(minutes).toBeLessThanOrEqual(15)
    expect(await trySignIn("zhou", PASSWORD)).toBeNull()
    expect((await auditActions()).filter((action) => action === "account.locked")).toHaveLength(1)

    await db().signInAttempts.updateMany({ data: { until: new Date(Date.now() - 1000) } })
    expect(await trySignIn("zhou", "wrong")).toBeNull()
    expect(await lockedUntil()).toBeNull()
    expect(await trySignIn("zhou", PASSWORD)).not.toBeNull()

    for (let n = 0; n < 5; n++) await trySignIn("zhou", "wrong")
    expect(await unlockAccount(actor, user.id)).toMatchObject({ ok: true })
    expect(await trySignIn("zhou", PASSWORD)).not.toBeNull()
  })

  it("looks at five of twenty wrong passwords at once, and records no flood", async () => {
    await makeUser("zhou", "ORGANISER")
    const answers = await Promise.all(Array.from({ length: 20 }, (_, n) => trySignIn("zhou", `wrong-${n}`)))
    expect(answers.every((answer) => answer === null)).toBe(true)
    const failures = await db().auditEntry.findMany({ where: { action: "account.sign_in_failed" } })
    const told = failures.map((row) => row.after as { why: string; failedSignIns: number })
    expect(told.filter(({ why }) => why === "wrong_password")).toHaveLength(5)
    expect(told.filter(({ why }) => why !== "wrong_password")).toEqual([{ why: "too_many", failedSignIns: 10 }])
  })
})

describe("strangers", () => {
  const stranger = (n: number) => ({ address: `203.0.113.${n}` })

  it("keep nobody from signing in at another address", async () => {
    await makeUser("zhou", "ORGANISER")
    for (let n = 0; n < 12; n++) await trySignIn("zhou", "wrong", stranger(1))
    expect(await trySignIn("zhou", PASSWORD, stranger(1))).toBeNull()
    expect(await trySignIn("zhou", PASSWORD)).not.toBeNull()
  })

  it("from everywhere together are held up, but never a device the account has signed in with", async () => {
    await makeUser("zhou", "ORGANISER")
    await makeUser("chen", "ORGANISER")
    const own = (await trySignIn("zhou", PASSWORD))?.device ?? ""
    // As after so many wrong passwords: each would take a tenth of a second.
    await trySignIn("zhou", "wrong", stranger(1))
    await db().signInAttempts.updateMany({ where: { place: "" }, data: { failures: LIMITS.account } })
    expect(await trySignIn("zhou", PASSWORD, stranger(2))).toBeNull()
    expect(await trySignIn("zhou", PASSWORD, { ...stranger(2), device: own })).not.toBeNull()
    expect(await trySignIn("chen", PASSWORD, stranger(2))).not.toBeNull()
  })

  it("at one address are held up together, whatever names they try", async () => {
    await makeUser("zhou", "ORGANISER")
    const own = (await trySignIn("zhou", PASSWORD))?.device ?? ""
    await trySignIn("nobody", "wrong")
    await db().signInAttempts.updateMany({ where: { account: "" }, data: { failures: LIMITS.address } })
    expect(await trySignIn("zhou", PASSWORD)).toBeNull()
    expect(await trySignIn("zhou", PASSWORD, { device: own })).not.toBeNull()
  })
})

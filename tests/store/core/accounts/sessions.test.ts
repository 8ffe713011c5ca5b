import { beforeEach, describe, expect, it } from "vitest"
import { ownSessions } from "@/lib/core/accounts/queries/sessions"
import { updateAccount } from "@/lib/core/accounts/store/accounts"
import { endOtherSessions, endOwnSession, signOut } from "@/lib/core/accounts/store/sessions"
import { db } from "@/lib/platform/db"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { auditActions, makeUser, PASSWORD, trySignIn } from "./office"

freshDatabase()

beforeEach(async () => {
  await emptyTables("User", "AuditEntry", "SignInAttempts")
})

const WINDOWS_EDGE = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/120.0 Safari/537.36 Edg/120.0"
const idOf = async (signedIn: ReturnType<typeof trySignIn>): Promise<string> => (await signedIn)?.sessionId ?? ""

describe("sessions", () => {
  it("say from where; signing out ends one, the user the others", async () => {
    const { actor } = await makeUser("zhou", "ORGANISER")
    const first = await idOf(trySignIn("zhou", PASSWORD, { agent: WINDOWS_EDGE }))
    const second = await idOf(trySignIn("zhou", PASSWORD))
    const third = await idOf(trySignIn("zhou", PASSWORD))
    expect((await ownSessions(actor)).find(({ id }) => id === first)).toMatchObject({
      address: "10.0.0.9",
      device: "Edge · Windows",
    })
    await signOut(second)
    await signOut(second)
    expect((await ownSessions(actor)).map(({ id }) => id).sort()).toEqual([first, third].sort())
    await endOtherSessions(actor, first)
    expect((await ownSessions(actor)).map(({ id }) => id)).toEqual([first])
    expect((await auditActions()).filter((action) => action !== "account.sign_in")).toEqual([
      "account.sign_out",
      "account.end_own_sessions",
    ])
  })

  it("of others are not found", async () => {
    const { actor } = await makeUser("zhou", "ORGANISER")
    await makeUser("chen", "ORGANISER")
    const foreign = await idOf(trySignIn("chen", PASSWORD))
    expect(await endOwnSession(actor, foreign)).toMatchObject({ refusal: { code: "no_such_session" } })
    expect(await db().session.count()).toBe(1)
  })

  it("keep to the limit, also when many begin at once: the longest unused ends", async () => {
    const { user } = await makeUser("zhou", "ORGANISER")
    const minutesAgo = (n: number) => new Date(Date.now() - n * 60_000)
    const old = Array.from({ length: 10 - 1 }, (_, n) => ({
      id: `${n}`,
      userId: user.id,
      seenAt: minutesAgo(n + 1),
    }))
    await db().session.createMany({ data: old })
    const all = await Promise.all(Array.from({ length: 4 }, () => trySignIn("zhou", PASSWORD)))
    expect(all.every((one) => one !== null)).toBe(true)
    const left = (await db().session.findMany()).map(({ id }) => id)
    expect(left).toHaveLength(10)
    expect(left).toEqual(expect.arrayContaining(["0", "5"]))
  })

  it("that ran out are forgotten", async () => {
    const { user } = await makeUser("zhou", "ORGANISER")
    await db().session.create({ data: { userId: user.id, seenAt: new Date(Date.now() - 3_600_000) } })
    await trySignIn("zhou", PASSWORD)
    expect(await db().session.count()).toBe(1)
  })

  it("end with the role they began in", async () => {
    const { actor } = await makeUser("admin", "ADMINISTRATOR")
    const { user } = await makeUser("chen", "CLERK")
    await trySignIn("chen", PASSWORD)
    const input = { userId: user.id, displayName: "陈", role: "CLERK", personId: null } as const
    await updateAccount(actor, input)
    expect(await db().session.count()).toBe(1)
    await updateAccount(actor, { ...input, role: "DOOR" })
    expect(await db().session.count()).toBe(0)
  })
})

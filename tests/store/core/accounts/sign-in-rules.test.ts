import { beforeEach, describe, expect, it } from "vitest"
import { signInRulesOf } from "@/lib/core/accounts/queries/sign-in-rules"
import { signInRules } from "@/lib/core/accounts/schema/sign-in-rules"
import { changeOwnPassword } from "@/lib/core/accounts/store/own-password"
import { updateSignInRules } from "@/lib/core/accounts/store/sign-in-rules"
import { db } from "@/lib/platform/db"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { makeUser, OFFICE, PASSWORD, trySignIn } from "./office"

freshDatabase()

beforeEach(async () => {
  await emptyTables("User", "AuditEntry", "SignInAttempts", "OfficeSettings")
})

const asked = async (rules: Partial<ReturnType<typeof signInRules.parse>>) => {
  const { actor } = await makeUser("admin", "ADMINISTRATOR")
  expect(await updateSignInRules(actor, signInRules.parse(rules))).toMatchObject({ ok: true })
}

describe("what the office asks of those who sign in", () => {
  it("is set by administrators", async () => {
    const { actor } = await makeUser("zhou", "ORGANISER")
    expect(await updateSignInRules(actor, signInRules.parse({}))).toMatchObject({ refusal: { code: "not_allowed" } })
    await asked({ passwordLength: 12 })
    expect(await signInRulesOf()).toMatchObject({ passwordLength: 12, sessions: 10 })
  })

  it("holds for new passwords: length, and none of the last ones", async () => {
    await asked({ passwordLength: 12, passwordsRemembered: 2 })
    const { actor } = await makeUser("zhou", "ORGANISER")
    const session = { loginName: "zhou", sessionId: "" }
    const change = (current: string, next: string) => changeOwnPassword(actor, session, { current, next }, OFFICE)
    const [second, third, fourth] = ["wq4-9tmz-b7kd", "hv2-5xgn-r8cj", "pd6-3ykt-f9ws"] as const
    expect(await change(PASSWORD, "kp7-3mdx-q")).toMatchObject({ refusal: { code: "password_too_short", minimum: 12 } })
    expect(await change(PASSWORD, second)).toMatchObject({ ok: true })
    expect(await change(second, third)).toMatchObject({ ok: true })
    expect(await change(third, second)).toMatchObject({ refusal: { code: "password_used_before" } })
    expect(await change(third, fourth)).toMatchObject({ ok: true })
    expect(await change(fourth, third)).toMatchObject({ refusal: { code: "password_used_before" } })
    expect(await change(fourth, second)).toMatchObject({ ok: true })
  })

  it("limits the devices of one person", async () => {
    await asked({ sessions: 1 })
    const { user } = await makeUser("zhou", "ORGANISER")
    const [, last] = [await trySignIn("zhou", PASSWORD), await trySignIn("zhou", PASSWORD)]
    expect(await db().session.findMany({ where: { userId: user.id } })).toMatchObject([{ id: last?.sessionId }])
  })
})

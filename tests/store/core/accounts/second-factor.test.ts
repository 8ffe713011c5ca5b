import { Secret, TOTP } from "otpauth"
import { beforeEach, describe, expect, it } from "vitest"
import {
  disableSecondFactor,
  enableSecondFactor,
  type Holder,
  resetSecondFactor,
  secondFactorOffer,
} from "@/lib/core/accounts/store/second-factor"
import { signIn } from "@/lib/core/accounts/store/sign-in"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { auditActions, makeUser, OFFICE, PASSWORD, trySignIn } from "./office"

freshDatabase()

beforeEach(async () => {
  await emptyTables("User", "AuditEntry", "SignInAttempts")
})

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"

/** The code the app shows, so many half minutes from now. */
async function shown(holder: Holder, steps = 0): Promise<string> {
  const text = (await secondFactorOffer(holder, "会务")).secret.replaceAll(" ", "")
  const bits = [...text].map((letter) => ALPHABET.indexOf(letter).toString(2).padStart(5, "0")).join("")
  const secret = Buffer.from((bits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2)))
  return TOTP.generate({ secret: Secret.fromHex(secret.toString("hex")), timestamp: Date.now() + steps * 30_000 })
}

async function withFactor(): Promise<{ actor: UserActor; holder: Holder; recoveryCodes: string[]; used: string }> {
  const { actor, user } = await makeUser("zhou", "ORGANISER")
  const sessionId = (await trySignIn("zhou", PASSWORD))?.sessionId ?? ""
  const holder = { id: user.id, loginName: "zhou", sessionId }
  expect(await enableSecondFactor(actor, holder, "000000")).toMatchObject({ refusal: { code: "code_wrong" } })
  const used = await shown(holder, -1)
  const enabled = await enableSecondFactor(actor, holder, used)
  if (!enabled.ok) throw new Error(enabled.refusal.code)
  return { actor, holder, recoveryCodes: enabled.value.recoveryCodes, used }
}

const enter = (code: string, password = PASSWORD) => signIn({ loginName: "zhou", password, code }, OFFICE)

describe("a second factor", () => {
  it("asks for a code after the right password only, and takes each code once", async () => {
    const { holder, used } = await withFactor()
    expect(await enter("", "wrong")).toBeNull()
    expect(await enter("")).toBe("code_needed")
    expect(await enter("123")).toBe("code_wrong")
    // The one it was set up with, then one for two windows at once.
    expect(await enter(used)).toBe("code_wrong")
    const code = await shown(holder)
    const both = await Promise.all([enter(code), enter(code)])
    expect(both.filter((one) => one === "code_wrong")).toHaveLength(1)
    expect(both.filter((one) => typeof one === "object")).toHaveLength(1)
  })

  it("is stored so that the database alone is not enough", async () => {
    const { holder, recoveryCodes } = await withFactor()
    const { secret } = await secondFactorOffer(holder, "会务")
    const row = JSON.stringify(await db().user.findUniqueOrThrow({ where: { id: holder.id } }))
    expect(row).not.toContain(secret.replaceAll(" ", ""))
    expect(row).not.toContain(recoveryCodes[0])
  })

  it("gives ten recovery codes, each for one sign-in", async () => {
    const { recoveryCodes } = await withFactor()
    expect(new Set(recoveryCodes).size).toBe(10)
    const typed = (recoveryCodes[3] ?? "").toUpperCase().replaceAll("-", " ")
    expect(await enter(typed)).toMatchObject({ sessionId: expect.any(String) })
    expect(await enter(typed)).toBe("code_wrong")
  })

  it("cannot be guessed: asking for the form does not forget wrong codes", async () => {
    const { recoveryCodes } = await withFactor()
    for (let n = 0; n < 5; n++) {
      expect(await enter("")).toBe("code_needed")
      expect(await enter(`00000${n}`)).toBe("code_wrong")
    }
    expect(await enter(recoveryCodes[0] ?? "")).toBeNull()
  })

  it("is turned off with a code, or by an administrator", async () => {
    const { actor, holder, recoveryCodes } = await withFactor()
    expect(await disableSecondFactor(actor, holder, "1", OFFICE)).toMatchObject({ refusal: { code: "code_wrong" } })
    expect(await disableSecondFactor(actor, holder, recoveryCodes[0] ?? "", OFFICE)).toMatchObject({ ok: true })
    expect(await trySignIn("zhou", PASSWORD)).not.toBeNull()

    await enableSecondFactor(actor, holder, await shown(holder))
    expect(await resetSecondFactor(actor, holder.id)).toMatchObject({ refusal: { code: "not_allowed" } })
    const { actor: administrator } = await makeUser("admin", "ADMINISTRATOR")
    expect(await resetSecondFactor(administrator, holder.id)).toMatchObject({ ok: true })
    expect(await db().session.count()).toBe(0)
    expect(await trySignIn("zhou", PASSWORD)).not.toBeNull()
    expect(await auditActions()).toEqual(
      expect.arrayContaining(["account.second_factor_on", "account.second_factor_off", "account.reset_second_factor"]),
    )
  })
})

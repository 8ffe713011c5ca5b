import { describe, expect, it } from "vitest"
import { enrolment, plainRecoveryCode, stepOf } from "@/lib/core/accounts/rules/one-time-codes"

// The secret, a time and its code from RFC 6238, appendix B.
const SECRET = Buffer.from("12345678901234567890")
const SECONDS = 1_234_567_890
const STEP = SECONDS / 30

describe("codes of an authenticator app", () => {
  it("hold half a minute longer and before", () => {
    const after = (seconds: number) => stepOf("005924", SECRET, new Date((SECONDS + seconds) * 1000))
    expect([-60, -30, 0, 30, 60].map(after)).toEqual([null, STEP, STEP, STEP, null])
  })

  it.each([
    [" 005 924", STEP],
    ["００５９２４", STEP],
    ["", null],
    ["零零五九二四", null],
  ])("%j is step %s", (typed, step) => expect(stepOf(typed, SECRET, new Date(SECONDS * 1000))).toBe(step))

  it("come from a secret the app reads", () => {
    const { address, key } = enrolment(SECRET, "会务", "zhou@x")
    expect(key).toBe("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ")
    expect(decodeURIComponent(address)).toContain(`otpauth://totp/会务:zhou@x?issuer=会务&secret=${key}`)
  })

  it("may be replaced by a recovery code in any writing", () => {
    expect(plainRecoveryCode(" ABCD-efgh 2345")).toBe("abcdefgh2345")
  })
})

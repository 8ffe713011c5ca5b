import { describe, expect, it } from "vitest"
import {
  base32,
  codeAt,
  enrolAddress,
  plainRecoveryCode,
  stepAt,
  stepOf,
} from "@/lib/core/accounts/rules/one-time-codes"

const SECRET = Buffer.from("12345678901234567890")

describe("codes of an authenticator app", () => {
  // The last six digits of the table in RFC 6238, appendix B.
  it.each([
    [59, "287082"],
    [1_111_111_109, "081804"],
    [1_111_111_111, "050471"],
    [1_234_567_890, "005924"],
    [2_000_000_000, "279037"],
    [20_000_000_000, "353130"],
  ])("at %i s: %s", (seconds, code) => {
    expect(codeAt(SECRET, stepAt(new Date(seconds * 1000)))).toBe(code)
  })

  it("hold half a minute longer and before, however they are typed", () => {
    const now = new Date(1_234_567_890_000)
    const step = stepAt(now)
    const typed = (offset: number) => stepOf(codeAt(SECRET, step + offset), SECRET, now)
    expect([-2, -1, 0, 1, 2].map(typed)).toEqual([null, step - 1, step, step + 1, null])
    expect(stepOf(" 005 924", SECRET, now)).toBe(step)
    expect(stepOf("００５９２４", SECRET, now)).toBe(step)
    expect(stepOf("", SECRET, now)).toBeNull()
  })

  it("come from a secret the app reads", () => {
    expect(base32(SECRET)).toBe("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ")
    expect(base32(Buffer.from("foob"))).toBe("MZXW6YQ")
    const address = new URL(enrolAddress(SECRET, "会务", "zhou@x"))
    expect(address.protocol).toBe("otpauth:")
    expect(decodeURIComponent(address.pathname)).toContain("会务:zhou@x")
    expect(address.searchParams.get("issuer")).toBe("会务")
  })

  it("may be replaced by a recovery code in any writing", () => {
    expect(plainRecoveryCode(" ABCD-efgh 2345")).toBe("abcdefgh2345")
  })
})

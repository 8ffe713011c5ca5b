import { expect, it } from "vitest"
import { isMasked, maskedPhone } from "@/lib/core/people/rules/masked-phone"

it.each([
  ["13812345678", "138****5678"],
  ["8613812345678", "861******5678"],
  ["62281234", "****1234"],
  ["12345", "*2345"],
  ["110", "***"],
  ["", ""],
])("%s is shown as %s", (phone, masked) => {
  expect(maskedPhone(phone)).toBe(masked)
  expect(isMasked(masked)).toBe(phone !== "")
})

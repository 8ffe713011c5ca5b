import { type NormalisedPhone, normalisePhone } from "@/lib/core/names/rules/phone"

/**
 * Normalises a phone number as in lib/core/names. Also rejects local numbers that begin with 1, which are incomplete mobile
 * numbers.
 */
export function personPhone(raw: string | number | null | undefined): NormalisedPhone {
  const read = normalisePhone(raw)
  return "phone" in read && /^1\d{0,9}$/.test(read.phone) ? { problem: "phone_short" } : read
}

import { createHmac } from "node:crypto"

/** Seconds for which a code holds (RFC 6238, as all authenticator apps have it). */
const STEP_SECONDS = 30
const DIGITS = 6
const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"

/** Base32 (RFC 4648) without padding: what people type into an app that cannot read the picture. */
export function base32(bytes: Uint8Array): string {
  const bits = [...bytes].map((byte) => byte.toString(2).padStart(8, "0")).join("")
  return (bits.match(/.{1,5}/g) ?? []).map((five) => ALPHABET[Number.parseInt(five.padEnd(5, "0"), 2)]).join("")
}

export const stepAt = (now: Date): number => Math.floor(now.getTime() / 1000 / STEP_SECONDS)

/** The code of a secret in one half minute (RFC 4226). */
export function codeAt(secret: Buffer, step: number): string {
  const counter = Buffer.alloc(8)
  counter.writeBigUInt64BE(BigInt(step))
  const hash = createHmac("sha1", secret).update(counter).digest()
  const value = hash.readUInt32BE((hash.at(-1) ?? 0) & 15) & 0x7fffffff
  return String(value % 10 ** DIGITS).padStart(DIGITS, "0")
}

/** The half minute a typed code belongs to: this one, the one before or after. Null for a wrong code. */
export function stepOf(typed: string, secret: Buffer, now: Date): number | null {
  const code = typed.normalize("NFKC").replace(/\s/g, "")
  const step = stepAt(now)
  return [step, step - 1, step + 1].find((candidate) => codeAt(secret, candidate) === code) ?? null
}

/** The address in the QR code that authenticator apps read. */
export function enrolAddress(secret: Buffer, issuer: string, loginName: string): string {
  const label = `${encodeURIComponent(issuer)}:${encodeURIComponent(loginName)}`
  return `otpauth://totp/${label}?secret=${base32(secret)}&issuer=${encodeURIComponent(issuer)}`
}

/** A recovery code as typed, without case, spaces and dashes. */
export const plainRecoveryCode = (typed: string): string => typed.normalize("NFKC").toLowerCase().replace(/[\s-]/g, "")

import { Secret, TOTP } from "otpauth"

/** Six digits for half a minute, which are the library's defaults and those of all authenticator apps (RFC 6238). */
const codesOf = (secret: Buffer, names: { issuer?: string; label?: string } = {}): TOTP =>
  new TOTP({ ...names, secret: Secret.fromHex(secret.toString("hex")) })

/** The half minute a typed code belongs to: this one, the one before or after. Null for a wrong code. */
export function stepOf(typed: string, secret: Buffer, now: Date): number | null {
  const codes = codesOf(secret)
  const token = typed.normalize("NFKC").replace(/\s/g, "")
  // The library throws when a token has six characters and more bytes.
  if (!/^\d+$/.test(token)) return null
  const timestamp = now.getTime()
  const distance = codes.validate({ token, timestamp, window: 1 })
  return distance === null ? null : codes.counter({ timestamp }) + distance
}

/** What an authenticator app needs: the address in its QR code, and the key that people type when it cannot read that. */
export function enrolment(secret: Buffer, issuer: string, loginName: string): { address: string; key: string } {
  const codes = codesOf(secret, { issuer, label: loginName })
  return { address: codes.toString(), key: codes.secret.base32 }
}

/** A recovery code as typed, without case, spaces and dashes. */
export const plainRecoveryCode = (typed: string): string => typed.normalize("NFKC").toLowerCase().replace(/[\s-]/g, "")

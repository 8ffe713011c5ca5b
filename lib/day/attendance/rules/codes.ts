import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js"

// Not the platform's own hash: browsers have none on plain http.
const hashed = (text: string): string => bytesToHex(sha256(utf8ToBytes(text)))

/**
 * 签到码 of a personal link, from the stored hash of its token. Digits and capitals only, which hand scanners can type past
 * a Chinese input method. It does not open the person's page, and ends with the link.
 */
export const checkInCode = (tokenHash: string): string => hashed(`check-in ${tokenHash}`).slice(0, 14).toUpperCase()

/** A typed code without spaces and hyphens, in half-width capitals. */
export const plainCode = (typed: string): string => typed.normalize("NFKC").replace(/[\s-]/g, "").toUpperCase()

/** What a device knows of a code or a card. The address on a personal slip counts as its link's code. */
export function codeDigest(scanned: string): string {
  const token = /\/p\/([\w-]{43})(?![\w-])/.exec(scanned)?.[1]
  return hashed(token ? checkInCode(hashed(token)) : plainCode(scanned)).slice(0, 16)
}

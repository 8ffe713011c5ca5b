import { randomBytes, type ScryptOptions, scrypt, timingSafeEqual } from "node:crypto"
import { inTurn } from "./in-turn"

const COST = { N: 2 ** 15, r: 8, p: 1 }
const KEY_BYTES = 32

/** Only two at a time: Node has four threads for this, and also reads files and packs answers with them. */
const lanes = [inTurn(), inTurn()]
let count = 0

const derive = (password: string, salt: Buffer, options: ScryptOptions): Promise<Buffer> => {
  const work = () =>
    new Promise<Buffer>((resolve, reject) => {
      scrypt(password.normalize("NFKC"), salt, KEY_BYTES, { ...options, maxmem: 64 * 1024 * 1024 }, (error, key) =>
        error ? reject(error) : resolve(key),
      )
    })
  return (lanes[count++ % lanes.length] ?? inTurn())(work)
}

/**
 * Hashes a password as "scrypt$N$r$p$salt$hash" (base64url). Full-width characters from an input method count as their
 * plain forms.
 */
export async function hashPassword(password: string): Promise<string> {
  const salt = randomBytes(16)
  const key = await derive(password, salt, COST)
  return ["scrypt", COST.N, COST.r, COST.p, salt.toString("base64url"), key.toString("base64url")].join("$")
}

/** Whether any password could match this text. */
export const isPasswordHash = (stored: string): boolean => /^scrypt(?:\$\d+){3}(?:\$[\w-]+){2}$/.test(stored)

/** True when the password matches the hash. Compares in constant time. False for a malformed hash. */
export async function passwordMatches(password: string, stored: string): Promise<boolean> {
  const [scheme, N, r, p, salt, hash] = stored.split("$")
  if (scheme !== "scrypt" || !N || !r || !p || !salt || !hash) return false
  const key = await derive(password, Buffer.from(salt, "base64url"), { N: Number(N), r: Number(r), p: Number(p) })
  const expected = Buffer.from(hash, "base64url")
  return expected.length === key.length && timingSafeEqual(key, expected)
}

let dummy: Promise<string> | undefined

/** Takes as long as a real password check, so that the response time does not reveal whether an account exists. */
export async function wastePasswordCheck(password: string): Promise<false> {
  dummy ??= hashPassword(randomBytes(16).toString("hex"))
  await passwordMatches(password, await dummy)
  return false
}

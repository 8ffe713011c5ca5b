import { randomBytes } from "node:crypto"
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import path from "node:path"

export const hasSecret = (data: string): boolean =>
  Boolean(process.env.NEXTAUTH_SECRET) || existsSync(path.join(data, "secret"))

/** The session secret of a data directory. Created once (mode 0600), so that users stay signed in after a restart. */
export function sessionSecret(data: string): string {
  if (process.env.NEXTAUTH_SECRET) return process.env.NEXTAUTH_SECRET
  const file = path.join(data, "secret")
  mkdirSync(data, { recursive: true, mode: 0o711 })
  try {
    writeFileSync(file, randomBytes(48).toString("base64url"), { flag: "wx", mode: 0o600 })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error
  }
  return readFileSync(file, "utf8").trim()
}
